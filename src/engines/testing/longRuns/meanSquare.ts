/**
 * Screens long runs on tiny quadratics by their exact moments.
 *
 * The other searches rank a test case by a few sampled runs, which show the typical run and not the mean. SGD with a
 * slightly too large step size converges in almost every run, although its mean squared distance grows exponentially.
 */

import { abortingAfter, countWork, WORK_PER_TEST_CASE, workLeft } from '../../../common/work.js';
import { averagedIn, type Claim } from '../../../model/definitions/claim.js';
import { requirement } from '../../../model/problems/assumption.js';
import { ruledOut } from '../../../model/simulation/cases/userTestCase.js';
import { comparisonRecords } from '../../../model/simulation/compare/comparisonRecords.js';
import { TestRunner } from '../../../model/simulation/run/testRunner.js';
import { claimedHorizons } from '../../../model/simulation/setup/hypotheses.js';
import { scenarioLabel, type TestCase } from '../../../model/simulation/setup/testCase.js';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.js';
import { drawOne } from '../../../numerics/draws.js';
import { stream } from '../../../numerics/random.js';
import { attemptFarOut } from '../proposals/attempt.js';
import { Corners } from './corners.js';
import { itemAt, movePositions, type Positions, positionsArbitrary } from './source.js';
import type { RaceOptions } from './successiveHalving.js';

const HORIZONS = [16, 64, 256];
const SIZES = [1, 2, 2, 4];
const SCALES = {
  dimension: (u: number) => itemAt([1, ...SIZES], u),
  components: (u: number) => Math.max(2, itemAt(SIZES, u)),
  'condition number': (u: number) => itemAt([1, 1, 2, 10], u),
  distance: () => 1,
};
/** A method without moments is given up after this many test cases. */
const MAX_FAILURES = 48;
/** Smaller excesses are left to the other searches, since they may be rounding errors. */
const CLEAR_EXCESS = 1.01;

/** Returns a test case that exceeds the bound in float64, if the current budget finds one. */
export function findMeanSquareSuspect(
  underTest: TheoremUnderTest,
  claim: Claim,
  { seed, effort }: RaceOptions,
): TestCase | undefined {
  const { method, training } = underTest.theorem;
  if (!effort.isOfUser || !method || training || claim.quantifier.kind !== 'in-expectation') return undefined;
  const onQuadratics = { ...claim, assumes: [...claim.assumes, requirement('quadratic')] };
  const corners = attemptFarOut(() => new Corners(underTest, [onQuadratics], 'scalable'));
  if (!corners) return undefined;
  const arbitrary = positionsArbitrary({ names: [...corners.names, 'the horizon'] });
  const random = stream(seed, 'mean square');
  const [shortest, longest] = claimedHorizons(underTest.theorem);

  const measure = (positions: Positions, T: number) => {
    countWork(WORK_PER_TEST_CASE / 2);
    const testCase = T >= shortest ? corners.build(positions, T, undefined, SCALES) : undefined;
    if (!testCase || ruledOut(underTest, testCase)) return undefined;
    const runner = new TestRunner(underTest, seed, { ...effort, paths: 0 });
    if (runner.exact(testCase, averagedIn(claim), 'float64', [T]) instanceof Error) return undefined;
    const entry = { testCase, scenario: scenarioLabel(testCase.instance), origin: 'drawn' } as const;
    const [last] = comparisonRecords(runner, claim, entry, { mode: 'expectation', run: 0, step: T });
    return { positions, T, testCase, ratio: last?.comparison.ratio ?? 0 };
  };

  let best: ReturnType<typeof measure>;
  for (let i = 0; workLeft() > 0 && (best || i < MAX_FAILURES) && !(best && best.ratio > CLEAR_EXCESS); i++) {
    const positions =
      best && i % 2 === 1 ? movePositions(best.positions, random) : drawOne(arbitrary, random.index(2 ** 30));
    const T = Math.min(longest, Math.max(shortest, itemAt(HORIZONS, positions['the horizon'])));
    const next = abortingAfter(workLeft() / 2, () => attemptFarOut(() => measure(positions, T)))?.value;
    if (next && next.ratio >= (best?.ratio ?? 0)) best = next;
  }
  if (!best || !(best.ratio > CLEAR_EXCESS)) return undefined;
  // An iteration in high precision is hundreds of times slower.
  for (let shortened = best; ;) {
    const { positions, T, testCase } = shortened;
    const shorter = T > 1 ? attemptFarOut(() => measure(positions, Math.floor(0.75 * T))) : undefined;
    if (!shorter || !(shorter.ratio > CLEAR_EXCESS)) return testCase;
    shortened = shorter;
  }
}
