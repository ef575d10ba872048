/** Tests that measuring only the iterations in which a claim applies changes no comparison. */
import { expect, it } from 'vitest';
import { library } from '../../../../src/api/handbook.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { drawTestCase } from '../../../../src/model/simulation/cases/generateTestCase.ts';
import { scenarioCombinations } from '../../../../src/model/simulation/cases/scenarioCombinations.ts';
import { applicableSteps, comparisonRecords } from '../../../../src/model/simulation/compare/comparisonRecords.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { theoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';

it.each([
  ['gap <= L*D^2/T when k = T', [20]],
  ['f((sum_{j<=k} x_j)/(k + 1)) - f* <= L*D^2/k when k >= T - 1', [19, 20]],
  ['gap <= gap_{k-1} when k <= 2', [0, 1, 2]],
  ['gap <= L*D^2 when k > T', []],
  ['gap <= L*D^2/k when k >= 1', undefined],
  ['gap <= L*D^2 when k = T and distSquared <= D^2', undefined],
  ['gap <= L*D^2', undefined],
])('selects the iterations of %s', (claim, expected) => {
  const assumes = ['convex', 'smooth(L)', 'minimizer'] as const;
  const underTest = theoremUnderTest('steps', theorem({ assumes, method: 'x+ = x - ∇f(x)/(2*L)', claim }), library);
  const { claims } = underTest.theorem;
  const runner = new TestRunner(underTest, 1, effortOf({}));
  const testCase = drawTestCase(underTest, scenarioCombinations(underTest)[0], 1, 0, [20, 20]);
  const compare = (within?: readonly number[]) =>
    comparisonRecords(
      runner,
      claims[0],
      { testCase, scenario: '', origin: 'drawn' },
      { run: 0, mode: 'every-run', within },
    ).map(({ at, comparison }) => ({ at, comparison }));

  const steps = applicableSteps(runner, claims, testCase);
  expect(steps).toEqual(expected);
  expect(compare(steps)).toEqual(compare());
});
