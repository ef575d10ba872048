/** The weights that an external optimizer returns, and their comparison. */

import { maxOf } from '../../common/arrays.ts';

/** Initial weights and a sequence of gradients that does not depend on the weights. */
export interface OpenRun {
  readonly start: readonly number[];
  readonly gradients: readonly (readonly number[])[];
}

/** The weights after each step. */
export type RunWeights = readonly (readonly number[])[];

/**
 * Returns a function that must be called with the weights of each step in turn, and tests whether they differ from
 * the observed ones.
 *
 * @param tolerance - The allowed distance, in units of the longest step so far.
 */
export function differsFrom(observed: RunWeights, start: readonly number[], tolerance: number) {
  const maxNorm = (x: readonly number[]): number => maxOf(x.map(Math.abs));
  let previous = start;
  let longestStep = 0;
  return (x: readonly number[], k: number): boolean => {
    longestStep = Math.max(longestStep, maxNorm(x.map((xi, i) => xi - previous[i])));
    previous = x;
    const distance = maxNorm(x.map((xi, i) => xi - observed[k][i]));
    const allowed = tolerance * longestStep + 1e-15 * (k + 2) * maxNorm(x);
    return !(distance <= allowed && Number.isFinite(allowed));
  };
}
