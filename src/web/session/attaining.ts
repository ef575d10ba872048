/** Finds a Huber function that attains a tight bound, for the figure next to an answer. */

import type { TestCase } from '../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { type Curve, pictureOf } from './picture.ts';
import { attempt, simulate } from './simulate.ts';

/** A function of one variable that attains the worst case after k iterations, with the run on it. */
export interface AttainingCurve {
  readonly k: number;
  readonly picture: Curve;
}

/** The relative distance from the bound that still counts as attaining it. */
const TOLERANCE = 1e-4;
/** The iterations of the ternary search for the Huber threshold. */
const ROUNDS = 30;

/** Returns the Huber function or quadratic that attains a bound after k iterations, if there is one. */
export function attainingCurve(underTest: TheoremUnderTest, k: number): AttainingCurve | undefined {
  const testCaseAt = (kink: number): TestCase => ({
    instance: { objective: { scenario: 'convex/huber', instance: { L: 1, kink, start: 1 } } },
    parameters: { T: k },
  });
  const ratioAt = (kink: number): number => {
    const { at, ratio, outside } = simulate(underTest, testCaseAt(kink));
    return outside === undefined ? ratio[at.indexOf(k)] : Number.NaN;
  };
  return attempt(() => {
    let low = 1e-3;
    let high = 1;
    for (let i = 0; i < ROUNDS; i++) {
      const third = (high - low) / 3;
      if (ratioAt(low + third) < ratioAt(high - third)) low += third;
      else high -= third;
    }
    // With its threshold beyond the initial point, the Huber function is a quadratic.
    const kink = [low, 2].find((candidate) => Math.abs(ratioAt(candidate) - 1) < TOLERANCE);
    const picture = kink === undefined ? undefined : pictureOf(underTest, testCaseAt(kink), 1, false);
    return picture?.kind === 'curve' ? { k, picture } : undefined;
  });
}
