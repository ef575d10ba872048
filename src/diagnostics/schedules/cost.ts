/** Compares the worst case of a learning-rate schedule with the optimum, and finds the parts that could be improved. */

import { InstanceError } from '../../common/errors.js';
import { goldenSection } from '../../numerics/goldenSection.js';
import { bestScale, scheduleSums } from './worst.js';

/**
 * The exact worst case of a learning-rate schedule, for the last iterate of the (stochastic) subgradient method on convex
 * G-Lipschitz functions with the initial distance D.
 */
export interface ScheduleCost {
  /** The number of learning rates. */
  readonly steps: number;
  /**
   * The worst case at the best overall scale, divided by the optimum D G/sqrt(steps + 1) of linear decay. It is at
   * least 1.
   */
  readonly factor: number;
  /** The peak learning rate at the best overall scale, divided by that of linear decay. */
  readonly bestPeak: number;
  /** The possible improvement in each tenth of the run. */
  readonly parts: readonly SchedulePart[];
}

/** A range of iterations of a schedule, with the best multiplier for its learning rates. */
export interface SchedulePart {
  readonly from: number;
  /** One past the last step. */
  readonly to: number;
  /** The best factor for the learning rates of this part, if the others stay unchanged. */
  readonly scale: number;
  /** The value of {@link ScheduleCost.factor} after that change. */
  readonly factor: number;
}

const PARTS = 10;
/** The factor for a part is searched between 1/MAX_SCALE and MAX_SCALE. */
const MAX_SCALE = 1000;
/** A longer schedule is subsampled to this length for the search. The reported factor uses all rates. */
const SAMPLED_STEPS = 1000;
/** This resolution of the search finds the scale to about 0.1%. */
const RESOLUTION = 5e-4;

/**
 * Computes the exact worst case of a schedule relative to linear decay, in time linear in its length.
 *
 * @param rates - One nonnegative learning rate for each iteration, in any unit.
 * @throws {@link InstanceError} if the list is empty, or its rates are negative, not finite or all 0.
 * @example
 * scheduleCost(learningRates('cosine', 1000)).factor;
 * @see docs/explanation/derivations.md, and the theorem schedule/any-schedule-last-iterate-exact.
 */
export function scheduleCost(rates: ArrayLike<number>): ScheduleCost {
  const peak = validatedPeak(rates);
  const steps = rates.length;
  const factor = ratioToOptimum(rates);
  const count = Math.min(PARTS, steps);
  const shape =
    steps <= SAMPLED_STEPS
      ? rates
      : Array.from({ length: SAMPLED_STEPS }, (_, i) => rates[Math.floor(((i + 0.5) / SAMPLED_STEPS) * steps)]);
  const end = (part: number, length: number): number => Math.round((part * length) / count);
  return {
    steps,
    factor,
    bestPeak: (peak * bestScale(rates) * (steps + 1) ** 1.5) / steps,
    parts: Array.from({ length: count }, (_, i) => {
      const [from, to] = [end(i, steps), end(i + 1, steps)];
      const scale = bestScaleOfPart(shape, end(i, shape.length), end(i + 1, shape.length));
      const changed = ratioToOptimum(rates, from, to, scale);
      return changed < factor ? { from, to, scale, factor: changed } : { from, to, scale: 1, factor };
    }),
  };
}

/**
 * Computes `(by + 1/by)/2`: the factor by which the worst case of a schedule grows at most if all its learning rates are `by`
 * times the best ones. It is exact if they are too large.
 *
 * @example
 * mistuningCost(2); // 1.25
 */
export function mistuningCost(by: number): number {
  return (by + 1 / by) / 2;
}

function validatedPeak(rates: ArrayLike<number>): number {
  const reject = (problem: string): never => {
    throw new InstanceError({ where: 'schedule', problem });
  };
  if (rates.length === 0) reject('the schedule has no learning rates');
  let peak = 0;
  for (let k = 0; k < rates.length; k++) {
    const rate = rates[k];
    if (!(rate >= 0 && rate < Number.POSITIVE_INFINITY))
      reject(`learning rates must be finite and nonnegative, but step ${k} has ${rate}`);
    peak = Math.max(peak, rate);
  }
  if (peak === 0) reject(`all ${rates.length} learning rates are 0`);
  return peak;
}

/** Computes {@link ScheduleCost.factor} after multiplying the rates in [from, to) by `scale`. */
function ratioToOptimum(rates: ArrayLike<number>, from = 0, to = 0, scale = 1): number {
  const { M, Q } = scheduleSums(rates.length, (k) => (k >= from && k < to ? scale * rates[k] : rates[k]));
  return Math.sqrt(((rates.length + 1) * Q) / M);
}

/** Finds the best factor for the rates in [from, to), by a logarithmic grid and then golden-section search. */
function bestScaleOfPart(rates: ArrayLike<number>, from: number, to: number): number {
  const cost = (log: number): number => ratioToOptimum(rates, from, to, Math.exp(log));
  const logRange = Math.log(MAX_SCALE);
  const scan = Array.from({ length: 9 }, (_, i) => logRange * (i / 4 - 1));
  const costs = scan.map(cost);
  const best = costs.indexOf(Math.min(...costs));
  const low = scan[Math.max(0, best - 1)];
  const high = scan[Math.min(scan.length - 1, best + 1)];
  return Math.exp(goldenSection(cost, low, high, RESOLUTION));
}
