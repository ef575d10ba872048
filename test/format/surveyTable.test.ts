/** Tests that a cell of the survey hides nothing that weakens its result. */

import { expect, it } from 'vitest';
import type { Reproduction } from '../../src/api/reproduce.js';
import { type SurveyEntry, surveyOutcome } from '../../src/api/survey.js';
import { cellHtml } from '../../src/format/surveyHtml.js';
import { surveyTable } from '../../src/format/surveyTable.js';
import { formatSurveyRows } from '../../src/format/surveyText.js';

const rate = { variable: 'k', fitted: -0.98, boundSlope: -1, status: 'same rate' } as Reproduction;
const entry: SurveyEntry = {
  ...{
    schema: 'boundlab/survey@1',
    method: 'sam',
    setting: 'convex',
    order: '1/k',
    id: 'a',
    title: 'A',
    statement: '',
  },
  ...{
    standing: 'published',
    origin: 'paper',
    seed: 1,
    verdict: 'holds',
    proved: true,
    vacuous: false,
    rate,
    furtherRates: [],
  },
};
const tableWith = (changes: object) => surveyTable(['sam'], [{ ...entry, ...changes }]);

it.each([
  ['†', { rate: { ...rate, caveat: 'the step size dictates the slope' } }],
  ['faster', { rate: { ...rate, status: 'faster' } }],
  ['EXCEEDED', { rate: { ...rate, status: 'bound exceeded' } }],
  ['INCONCLUSIVE', { rate: { ...rate, status: 'inconclusive' } }],
  ['observation', { rate: { ...rate, status: 'measured', boundSlope: null } }],
  ['FAILED', { verdict: 'violated' }],
  ['not run', { verdict: undefined }],
  ['tested', { proved: false }],
  ['T=4096', { proved: false, maxIterations: 4096 }],
  ['workers', { proved: false, maxIterations: 4096, maxWorkers: 8 }],
  ['conjecture', { origin: 'conjecture' }],
  ['penalty', { baseline: 'SGD’s bound + penalty' }],
  ['†', { rateCaveat: 'a transient' }],
  ['†', { rate: { ...rate, status: 'measured' } }],
  ['vacuous', { vacuous: true }],
  ['special case', { partial: true }],
  ['stored', { stored: true }],
])('shows "%s" only where it applies', (mark, changes) => {
  const shows = (some: object): boolean[] => {
    const table = tableWith(some);
    const texts = [formatSurveyRows(table)[0], cellHtml(table.methods[0].cells[1], () => undefined)];
    return texts.map((text) => text.includes(mark));
  };
  expect(shows(changes)).toEqual([true, true]);
  expect(shows({})).toEqual([false, false]);
});

it('fails if any rate exceeds its bound, and is inconclusive if one is', () => {
  expect(surveyOutcome(entry)).toBe('holds');
  expect(surveyOutcome({ ...entry, furtherRates: [{ ...rate, status: 'bound exceeded' }] })).toBe('violated');
  expect(surveyOutcome({ ...entry, rate: { ...rate, status: 'inconclusive' } })).toBe('inconclusive');
});
