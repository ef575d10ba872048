/** Tests which excesses are confirmed as counterexamples, with the example in the header of confirm.ts. */
import { expect, it } from 'vitest';
import { decide } from '../../../../src/engines/testing/confirm/confirm.ts';
import { on } from '../../../../src/model/definitions/caseSpec.ts';
import type { Precision } from '../../../../src/model/simulation/arithmetics.ts';
import { caseEntries } from '../../../../src/model/simulation/cases/testCasePool.ts';
import { comparisonRecords } from '../../../../src/model/simulation/compare/comparisonRecords.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { quadratic } from '../../../../src/scenarios.ts';
import { stated } from '../../../support/stated.ts';

it.each([
  ['1 - h', 0, { outcome: 'holds' }],
  ['1 - h - 1e-20', 3e-20, { outcome: 'violated', violation: { digits: 60 } }],
  // In float64 this numeral is 1.
  ['0.99999999999999999999 - h', 3e-20, { outcome: 'violated', violation: { digits: 60 } }],
])('gives the values of the worked example for the factor %s', (factor, excess, decision) => {
  const underTest = stated({
    assumes: ['smooth(L)', 'minimizer'],
    method: 'x+ = x - h*∇f(x)',
    parameters: { h: '(0, 1)' },
    claim: `dist <= (${factor})^k*D`,
  });
  const { theorem } = underTest;
  const [claim] = theorem.claims;
  const input = on(quadratic({ spectrum: [1], start: [3] }), { T: 1, h: 0.3 });
  const [entry] = caseEntries(underTest, [theorem.readCase(input, 'test')]);
  const runner = new TestRunner(underTest, 1, effortOf({}));
  const recordsIn = (precision: Precision) =>
    comparisonRecords(runner, claim, entry, { run: 0, mode: 'every-run', step: 1, precision });

  expect(recordsIn('float64')[0].comparison).toMatchObject({ left: 2.1, right: 2.0999999999999996 });
  for (const precision of ['60 digits, snapped', '90 digits, rounded up', '120 digits, rounded down'] as const)
    expect(Number(String(recordsIn(precision)[0].comparison.excess))).toBe(excess);
  expect(decide(runner, claim, recordsIn('float64'), 'every-run')).toMatchObject(decision);
});

// A constant that is not a count may have been rounded, also to an integer.
it.each([
  [0.3, '1e-15', 'holds'],
  [0.3, '1e-12', 'violated'],
  [3, '1e-15', 'holds'],
  [3, '1e-12', 'violated'],
])('decides whether the rounding of L = %d explains a relative excess of %s', (L, excess, outcome) => {
  const underTest = stated({
    assumes: ['smooth(L)', 'minimizer'],
    method: 'x+ = x - ∇f(x)/10',
    claim: `|∇f(x)| <= (1 - ${excess})*L*dist`,
  });
  const { theorem } = underTest;
  const [claim] = theorem.claims;
  const input = on(quadratic({ spectrum: [L], start: [3] }), { T: 1 });
  const [entry] = caseEntries(underTest, [theorem.readCase(input, 'test')]);
  const runner = new TestRunner(underTest, 1, effortOf({}));
  const records = comparisonRecords(runner, claim, entry, { run: 0, mode: 'every-run', step: 1 });
  expect(decide(runner, claim, records, 'every-run').outcome).toBe(outcome);
});

it('never passes an excess that high precision has repeated, wherever the budget ends', () => {
  const underTest = stated({
    assumes: ['smooth(L)', 'minimizer'],
    method: 'x+ = x - ∇f(x)/L',
    claim: 'gap <= 0.9*Delta',
  });
  const [claim] = underTest.theorem.claims;
  // The excess is 10%, but next to L*D^2 it looks like a rounding error.
  const instance = { spectrum: [1, 1e-9], start: [0, 1] };
  const objective = { scenario: 'strongly-convex/quadratic', instance, beyond: true } as const;
  const testCase = { instance: { objective }, parameters: { T: 20 } };
  const entry = { testCase, scenario: objective.scenario, origin: 'drawn' } as const;
  const outcomes = Array.from({ length: 60 }, (_, i) => {
    const runner = new TestRunner(underTest, 1, { ...effortOf({}), work: 1e5 * 1.15 ** i });
    const records = comparisonRecords(runner, claim, entry, { run: 0, mode: 'every-run', step: 20 });
    return decide(runner, claim, records, 'every-run').outcome;
  });
  // The smallest budgets end within the first run in high precision.
  const changes = outcomes.filter((outcome, i) => outcome !== outcomes[i - 1]);
  expect(changes.slice(-2)).toEqual(['unknown', 'violated']);
});
