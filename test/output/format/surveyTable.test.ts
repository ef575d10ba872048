/** Tests that the survey's outputs hide nothing that weakens a result. */

import { expect, it } from 'vitest';
import { surveyOutcome } from '../../../src/api/survey/survey.ts';
import { cellVerdict, type SurveyEntry } from '../../../src/api/survey/theorems.ts';
import type { Reproduction } from '../../../src/engines/reproduce/result/reproduction.ts';
import type { Verdict } from '../../../src/engines/testing/verdict/verdict.ts';
import { cellHtml } from '../../../src/output/format/surveyHtml.ts';
import { surveyTable } from '../../../src/output/format/surveyTable.ts';

const rate = { id: 'a', variable: 'k', fitted: -0.98, boundSlope: -1, status: 'same rate' } as Reproduction;
const entry: SurveyEntry = {
  schema: 'boundlab/survey@3',
  method: 'sam',
  setting: 'convex',
  order: '1/k',
  id: 'a',
  title: 'A',
  statement: '',
  standing: 'published',
  origin: 'published',
  credit: 'Doe 2020, Theorem 1',
  seed: 1,
  verdict: 'holds',
  proved: true,
  vacuous: false,
  tightness: 1,
};
const tableWith = (changes: object) => surveyTable(['sam'], [{ ...entry, ...changes }]);

it.each([
  ['EXCEEDED', { rate: { ...rate, status: 'bound exceeded' } }],
  ['INCONCLUSIVE', { rate: { ...rate, status: 'inconclusive' } }],
  ['FAILED', { verdict: 'violated' }],
  ['not run', { verdict: undefined }],
  ['tested', { proved: false }],
  ['T=4096', { proved: false, maxIterations: 4096 }],
  ['workers', { proved: false, maxIterations: 4096, maxWorkers: 8 }],
  ['conjecture', { credit: 'conjecture' }],
  ['stability proved', { statement: 'E[genGap] <= 2*G^2*eta*k/n' }],
  [
    'vacuous in this run',
    { rate: { ...rate, loose: 'the bound ends at 2 times the initial error', vacuousInRun: true } },
  ],
  ['loose', { rate: { ...rate, loose: 'the bound ends 300 times above the curve' } }],
  ['vacuous in the tested range', { vacuous: true }],
  ['1/k (no noise)', { restriction: 'no noise' }],
  ['quadratics', { variant: 'quadratics' }],
  ['full run only', { fullRunOnly: true }],
  ['ours, after', { origin: 'ours', credit: 'after Doe 2020' }],
  ['stored', { stored: true }],
])('shows "%s" in a cell only where it applies', (text, changes) => {
  const html = (some: object): string => cellHtml(tableWith(some).methods[0].cells[1], () => undefined);
  expect(html(changes)).toContain(text);
  expect(html({})).not.toContain(text);
});

it('fails if a rate is slower than its bound, and is inconclusive if the rate is', () => {
  expect(surveyOutcome({ ...entry, rate })).toBe('holds');
  expect(surveyOutcome({ ...entry, rate: { ...rate, status: 'slower' } })).toBe('violated');
  expect(surveyOutcome({ ...entry, rate: { ...rate, status: 'inconclusive' } })).toBe('inconclusive');
});

it('fails for a rejected proof, and says violated only if a claim is', () => {
  const withBadProof = (verdict: string) =>
    cellVerdict({ claims: [{ verdict, expected: 'holds' }], stages: { proof: 'violated' } } as unknown as Verdict);
  expect(withBadProof('violated')).toBe('violated');
  expect(withBadProof('holds')).toBe('proof rejected');
});
