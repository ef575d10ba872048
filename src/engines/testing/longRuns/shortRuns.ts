/**
 * Screens a few steps from the minimizer, where only the noise term of a bound remains, over all sample paths.
 *
 * The floor eta*L*sigma2/2 in place of eta*sigma2/2 fails only for a small L, and a bound on E_k[...] may fail only
 * after one unlucky history. The long runs have L near 1 and average over histories, and random starts hide the floor.
 * A factor log(1/delta) from a bounded variance fails only for a spike whose probability is just above a small delta,
 * which a few sampled runs never see.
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
const DRAWS = 48;
/** Near a limit, this many neighbors of the best test case follow the draws. */
const NEIGHBORS = 200;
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
