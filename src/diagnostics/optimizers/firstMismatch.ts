import { type OpenRun, type OptimizerText, openRun, type RunWeights } from './openRun.js';

/** Where two runs part: after step k, by so many lengths of the longest step so far. */
export interface Parting {
  readonly k: number;
  readonly off: number;
}

/** What two programs may differ by that do the same in another order, in lengths of a step. */
export const ROUNDING = 1e-9;
/** The same with numbers of seven digits in between. */
export const SINGLE = 1e-5;

/**
 * Compares weights with those that were seen, one step after the other; the answer is where they part, if they do.
 *
 * @param spacing  of the weights that were seen, if they are no doubles
 */
export function comparison(
  seen: RunWeights,
  { start }: OpenRun,
  tolerance = ROUNDING,
  spacing = 0,
): (x: readonly number[], k: number) => Parting | undefined {
  let before = start;
  let longest = 0;
  return (x, k) => {
    // A text may have become a number, and may speak of what nobody has set.
    if (!Array.isArray(x)) return { k, off: Infinity };
    let [off, size] = [0, 0];
    for (let i = 0; i < x.length; i++) {
      const apart = Math.abs(x[i] - seen[k][i]);
      // Not a number is as far as can be.
      if (!(apart <= off)) off = apart;
      longest = Math.max(longest, Math.abs(x[i] - before[i]));
      size = Math.max(size, Math.abs(x[i]));
    }
    before = x;
    const isNear = off <= tolerance * longest + (1e-15 + spacing) * (k + 2) * size && Number.isFinite(size);
    return isNear ? undefined : { k, off: off / longest };
  };
}

/** What an optimizer was seen to do. */
export interface ObservedRun {
  readonly run: OpenRun;
  readonly weights: RunWeights;
  /** Relative spacing of weights that are no doubles. */
  readonly spacing?: number;
}

/** Where a text parts from what was seen; nowhere if it makes the same steps. */
export function partingFrom(
  text: OptimizerText,
  { run, weights, spacing }: ObservedRun,
  tolerance: number,
): Parting | undefined {
  const compare = comparison(weights, run, tolerance, tolerance > ROUNDING ? spacing : 0);
  let parted: Parting | undefined;
  openRun(text, run, (x, k) => (parted = compare(x, k)) !== undefined);
  return parted;
}

export const makesSteps = (text: OptimizerText, seen: readonly ObservedRun[], tolerance: number): boolean =>
  seen.every((one) => !partingFrom(text, one, tolerance));
