/** Rounds constants in the safe direction, and selects those that hold for every component. */

import type { Facts } from '../facts.ts';
import type { Problem } from '../problem.ts';

/**
 * Increases an upper bound by more than the rounding error of a few operations.
 *
 * @example
 * roundedUp(1 / 3) > 1 / 3; // true
 */
export function roundedUp(x: number): number {
  return x * (1 + 4 * Number.EPSILON);
}

/**
 * Decreases a positive lower bound by the same relative amount as {@link roundedUp}.
 *
 * @example
 * roundedDown(1 / 3) < 1 / 3; // true
 */
export function roundedDown(x: number): number {
  return x * (1 - 4 * Number.EPSILON);
}

/**
 * Removes the bounds that hold for f but perhaps not for its components. The constants that a noise computes from the
 * result are valid for the stochastic gradient of every component.
 */
export function eachComponent(problem: Problem): Problem {
  const { lipschitz: _everywhere, 'lipschitz@set': _onSet, smooth: _smooth, ...facts } = problem.facts;
  const { largestPartial: _partial, ...extraConstants } = problem.extraConstants ?? {};
  // The gap of a component bounds its gradient only if the minimum of that component is known.
  const { 'smooth@each': _each, ...withoutSmoothness } = facts as Facts;
  return { ...problem, extraConstants, facts: problem.componentMinimum ? facts : withoutSmoothness };
}
