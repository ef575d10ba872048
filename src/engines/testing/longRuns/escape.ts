/**
 * Starts a run so near an unstable stationary point that it leaves that point just at its horizon.
 *
 * Take gradient descent with eta = 1/(L*sqrt(T)) on a double well. Near the maximum, a step multiplies the distance by
 * 1 + 1/sqrt(T). From the distance exp(-sqrt(T)), the gradient is therefore largest at k = T, and no bound that falls
 * with T holds for the last iterate. For T = 1,024, that distance is 2e-14, and must be right within a factor of 2.
 * Random draws would rarely find it, but one run from a much smaller distance measures the factor of growth.
 */

import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { firstCoordinates } from '../scaling/stepSizes.ts';

/** The largest value of the scale `escape time`. The distance exp(-600) is still a normal float64 number. */
export const LONGEST_ESCAPE = 600;

/**
 * Returns the test case whose last iterate is at about the given distance from the stationary point.
 *
 * @param testCase - Its objective has the scale `escape time`, with the value {@link LONGEST_ESCAPE}.
 */
export function escapingAtHorizon(underTest: TheoremUnderTest, testCase: TestCase, distance: number): TestCase {
  const objective = testCase.instance.objective!;
  const { scaling = {} } = underTest.library.scenarios[objective.scenario];
  const field = Object.keys(scaling).find((name) => scaling[name] === 'escape time')!;
  const reached = Math.abs(firstCoordinates(underTest, testCase).at(-1)!);
  const time = Math.min(LONGEST_ESCAPE, Math.max(0, LONGEST_ESCAPE + Math.log(reached / distance))) || 0;
  const instance = { ...Object(objective.instance), [field]: Number(time.toFixed(2)) };
  return { ...testCase, instance: { ...testCase.instance, objective: { ...objective, instance } } };
}
