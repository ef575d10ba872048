/**
 * Runs a few steps from the minimizer, and computes expectations and probabilities exactly, over all sample paths.
 *
 * At x_0 = x*, only the noise term of a bound remains. Take SGD with eta = 1/L, whose gap after one step from there can
 * be sigma2/(2L) = eta*sigma2/2. The false floor eta*L*sigma2/2 is smaller only if L < 1. The long runs miss that,
 * since their L is near 1, and from a random start the term of the initial gap hides it.
 *
 * All sample paths also show two errors that a few sampled runs do not:
 *
 * - A bound on the conditional expectation E_k[...] that fails after one unlucky history only.
 * - A factor log(1/delta) from a bounded variance, which fails for a spike whose probability is just above delta.
 */

import { abortingAfter, countWork, mapWithinBudget, WORK_PER_TEST_CASE, workLeft } from '../../../common/work.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import { type ComparisonMode, comparisonRecords } from '../../../model/simulation/compare/comparisonRecords.ts';
import { TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { scenarioLabel, type TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { drawOne } from '../../../numerics/draws.ts';
import { stream } from '../../../numerics/random.ts';
import { attemptFarOut } from '../proposals/attempt.ts';
import type { Approach } from './limits.ts';
import { movePositions, type Positions, positionsArbitrary } from './source.ts';
import type { RaceOptions } from './successiveHalving.ts';
import { TinyProblems } from './tinyProblems.ts';

/** All sample paths of this many iterations can be enumerated. */
const STEPS = { ordinary: 4, nearLimit: 2 };
/** The number of independent draws before the local search. */
const DRAWS = 48;
/** Near a limit, this many neighbors of the best test case follow the draws. */
const NEIGHBORS = 200;
/** How near to a limit a thorough search goes, as in 1/(1 - beta) = 2048. */
const DEPTH = 2048;
const MODES: Partial<Record<string, ComparisonMode>> = {
  'in-expectation': 'expectation',
  'with-probability': 'probability',
};

/** Returns a test case that exceeds the bound in float64, if the current budget finds one. */
export function findShortSuspect(
  underTest: TheoremUnderTest,
  claim: Claim,
  { seed, effort }: RaceOptions,
): TestCase | undefined {
  const { method, training, horizon } = underTest.theorem;
  const mode = MODES[claim.quantifier.kind];
  if (!effort.isOfUser || !method || training || !mode || horizon[0] > STEPS.ordinary) return undefined;
  const tinyProblems = new TinyProblems(underTest, [claim], 'limits');
  const arbitrary = positionsArbitrary(tinyProblems);
  const draw = (): Positions => drawOne(arbitrary, random.index(2 ** 30));
  const random = stream(seed, 'short runs');

  const compareLast = (positions: Positions, approach?: Approach) => {
    countWork(WORK_PER_TEST_CASE);
    const T = Math.min(Math.max(horizon[0], approach ? STEPS.nearLimit : STEPS.ordinary), horizon[1]);
    const testCase = tinyProblems.buildAtMinimizer(positions, T, approach);
    if (!testCase) return [];
    const entry = { testCase, scenario: scenarioLabel(testCase.instance), origin: 'short' } as const;
    const step = mode === 'expectation' ? T : undefined;
    return comparisonRecords(new TestRunner(underTest, seed, effort), claim, entry, { mode, run: 0, step });
  };
  const climb = (approach?: Approach): TestCase | undefined => {
    let best = { positions: draw(), ratio: 0 };
    // On most test cases the probability of failure is exactly 0, which gives a local search no direction. So it takes
    // many independent draws.
    const neighbors = mode === 'probability' ? Infinity : NEIGHBORS;
    for (let i = 0; i < DRAWS + (approach ? neighbors : 0); i++) {
      const positions = i < DRAWS || best.ratio === 0 ? draw() : movePositions(best.positions, random);
      for (const { comparison, entry } of attemptFarOut(() => compareLast(positions, approach)) ?? []) {
        if (comparison.outcome === 'violated') return entry.testCase;
        if (comparison.ratio >= best.ratio && comparison.right !== 0) best = { positions, ratio: comparison.ratio };
      }
    }
    return undefined;
  };

  const limits = tinyProblems.limits();
  // Two workers or local steps are the fewest that can disagree, and more have too many sample paths.
  const sizes = limits.filter(({ isSize, parameter }) => isSize && parameter).map((size) => ({ ...size, depth: 2 }));
  const deep = effort.isThorough ? limits.map((limit) => ({ ...limit, depth: DEPTH })) : [];
  let suspect: TestCase | undefined;
  mapWithinBudget([undefined, ...sizes, ...deep], (approach) => {
    suspect ??= abortingAfter(workLeft(), () => climb(approach))?.value;
  });
  return suspect;
}
