/** Moves the initial point of a test case away from the minimizer, so that a figure shows convergence. */

import { maxOf } from '../../common/arrays.ts';
import { freeSymbols } from '../../language/ir/formula.ts';
import { scenarioNamed } from '../../model/simulation/setup/registry.ts';
import type { TestCase } from '../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { attempt, simulate } from './simulate.ts';

/** The ratio of the initial distance to the final one. */
const DISTANCE_FACTOR = 10;

/**
 * Returns the test case with a distant initial point, if it starts at the minimizer and the bound depends on the
 * initial point. Such a test case attains the noise floor of a bound, but does not show its rate.
 */
export function withDistantStart(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  claim: number,
  seed: number,
): TestCase {
  const { id, theorem, library } = underTest;
  const data = testCase.instance.objective?.instance as { readonly start?: unknown } | undefined;
  const start = Array.isArray(data?.start) ? (data.start as readonly number[]) : [];
  const dependsOnStart = freeSymbols(theorem.claims[claim].right).some((name) => name === 'D' || name === 'Delta');
  if (!dependsOnStart || start.length === 0 || start.some((xi) => xi !== 0)) return testCase;
  const options = { claim, seed, runs: 20 };
  const { measured } = simulate(underTest, testCase, options);
  const end = maxOf(measured.values);
  if (measured.values[0] !== 0 || !(end > 0)) return testCase;
  const objective = {
    ...testCase.instance.objective!,
    instance: { ...data, start: start.map((_, i) => (i === 0 ? DISTANCE_FACTOR * Math.sqrt(end) : 0)) },
  };
  const moved = { ...testCase, instance: { ...testCase.instance, objective } };
  // Some scenarios do not allow such a distant initial point.
  const series = attempt(() => {
    scenarioNamed(library, objective.scenario, `theorem ${id}`).instance.check(objective.instance, 'start', {});
    return simulate(underTest, moved, options);
  });
  return series && !series.violated.includes(true) ? moved : testCase;
}
