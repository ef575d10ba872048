/** Executes the example in the header of search.ts. Its results depend on the random numbers of seed 1. */
import { expect, it } from 'vitest';
import { search, targets } from '../../../../src/engines/testing/search/search.ts';
import { on } from '../../../../src/model/definitions/caseSpec.ts';
import { caseEntries } from '../../../../src/model/simulation/cases/testCasePool.ts';
import { comparisonRecords } from '../../../../src/model/simulation/compare/comparisonRecords.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { huber } from '../../../../src/scenarios.ts';
import { stated } from '../../../support/stated.ts';

it.each([
  // The bound is attained at every k, and the last bit of Math.exp decides which one the search finds.
  { c: 4, first: 0.51, isRefuted: false, ratio: expect.closeTo(1, 3), k: expect.any(Number), kink: expect.any(Number) },
  { c: 5, first: 0.595, isRefuted: true, ratio: expect.closeTo(1.146, 3), k: 1, kink: expect.closeTo(0.378, 3) },
])('gives the values of the worked example for c = $c', ({ c, first, isRefuted, ...expected }) => {
  const underTest = stated({
    assumes: ['convex', 'smooth(L)', 'minimizer'],
    method: 'x+ = x - ∇f(x)/L',
    claim: `gap <= L*D^2/(${c}*k + 2)`,
  });
  const { theorem } = underTest;
  const seen = caseEntries(underTest, [theorem.readCase(on(huber({ L: 1, kink: 0.1, start: 1 }), { T: 1 }), 'test')]);
  const runner = new TestRunner(underTest, 1, effortOf({}));

  const { highest, refuted, families } = search(runner, targets(theorem.claims), { work: 40, seen });
  expect(refuted.has(0)).toBe(isRefuted);
  expect([...families]).toEqual(['convex/huber']);
  const { comparison, at, entry } = refuted.get(0)?.record ?? highest.get(0)!;
  const { kink, start } = entry.testCase.instance.objective!.instance as { kink: number; start: number };
  expect({ ratio: comparison.ratio, k: at.k, kink: kink / Math.abs(start) }).toEqual(expected);

  const [atStart] = comparisonRecords(runner, theorem.claims[0], seen[0], { run: 0, mode: 'every-run', step: 1 });
  expect(atStart.comparison.ratio).toBeCloseTo(first, 12);
});
