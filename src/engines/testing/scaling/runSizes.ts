/**
 * Predicts the size of a run before it is made, from the counted work of other runs.
 *
 * The size is the work of a run, in iterations of the same method on its smallest problem. Formulas would not get it
 * right: M workers with H inner steps cost M*H, but a batch of B samples costs nothing if its sum is drawn at once.
 *
 * So the work of one iteration is measured, once for each combination of the sizes, rounded to powers of two. That is
 * the difference between a run of 12 iterations and one of 4, divided by 8. Later iterations may cost more, as for a
 * batch that grows with T. So each long run corrects the estimate for its own horizon and for longer ones.
 */

import { minOf } from '../../../common/arrays.ts';
import { abortingAfter, WORK_PER_SECOND, workDone } from '../../../common/work.ts';
import { attempt } from '../proposals/attempt.ts';
import type { RatioMeter } from './ratio.ts';
import { HORIZON, type Point, type ScalingSpace } from './space.ts';

/** The work of one iteration of a method with one short vector. */
export const WORK_PER_ITERATION = 50;
/** Starting a run takes about as long as this many iterations. */
export const START = 32;
const PILOT = { horizons: [4, 12], work: 0.05 * WORK_PER_SECOND };
/**
 * An iteration up to this multiple of the cheapest one counts as equally cheap. The limits on sizes and the horizons
 * are both powers of two, so a measured factor of 1.002 would put a run of 2^18 iterations above the limit 2^18.
 */
const AS_CHEAP = 1.1;
/** The limit on the numbers that describe a problem. Allocating them is not counted as work. */
const MAX_ENTRIES = 2 ** 17;
/**
 * The work of the user's code is not measured, and that of a dense matrix grows like d^2 or d^3. SciPy's BFGS takes the
 * same time with the limits 64, 128 and 256, while at 2,048 its linear algebra dominates. A larger limit tests more.
 */
const SOLVER_DIMENSION = 256;

export class RunSizes {
  /** For each combination of sizes: the work of one iteration, indexed by the rounded logarithm of the horizon. */
  private readonly rates = new Map<string, number[]>();
  private cheapest?: number;
  private readonly space: ScalingSpace;
  private readonly meter: RatioMeter;

  constructor(space: ScalingSpace, meter: RatioMeter) {
    this.space = space;
    this.meter = meter;
  }

  /** The work of one iteration on the smallest problem. */
  get unit(): number {
    this.cheapest ??= minOf(this.space.families.map((family) => this.rateAt(this.space.unitPoint(family)) || Infinity));
    return Number.isFinite(this.cheapest) ? Math.max(WORK_PER_ITERATION, this.cheapest) : WORK_PER_ITERATION;
  }

  at(point: Point): number {
    const { space } = this;
    const T = space.horizonOf(point);
    const dimension = point.family.scales.has('step sizes') ? T : space.scaleAt(point, 'dimension');
    const components = space.scaleAt(point, 'components');
    const weights = point.family.parts.some(([axis]) => axis === 'network') ? components ** 2 : 0;
    if (dimension * components + weights > MAX_ENTRIES) return Infinity;
    if (!this.isOfCode()) {
      const factor = this.rateAt(point) / this.unit;
      return T * (factor > AS_CHEAP ? factor : 1);
    }
    const ofVector = Math.max(1, Math.min(dimension / 4, 16 + dimension / 64));
    return dimension > SOLVER_DIMENSION ? Infinity : T * ofVector * Math.max(1, components / 4);
  }

  /** Corrects the prediction by the work that one run has taken, or after which it was aborted. */
  record(point: Point, work: number): void {
    const T = this.space.horizonOf(point);
    if (T >= 4 * START) this.ratesOf(point)[Math.round(Math.log2(T))] = work / T;
  }

  private isOfCode(): boolean {
    return this.space.underTest.theorem.method?.external !== undefined;
  }

  private rateAt(point: Point): number {
    const longest = Math.round(Math.log2(this.space.horizonOf(point)));
    return this.ratesOf(point).findLast((rate, log) => rate !== undefined && log <= longest)!;
  }

  private ratesOf(point: Point): number[] {
    const { family, logs } = point;
    const sizes = family.coordinates.flatMap(({ key, isCount }) => (isCount ? Math.round(logs[key] / Math.LN2) : []));
    const key = [this.space.families.indexOf(family), ...sizes].join();
    return this.rates.getOrInsertComputed(key, () => [this.isOfCode() ? 0 : this.measureRate(point)]);
  }

  /** Returns 0 if the hypotheses do not admit such short runs. */
  private measureRate(point: Point): number {
    const works: number[] = [];
    for (const T of PILOT.horizons) {
      const testCase = this.space.testCase({ ...point, logs: { ...point.logs, [HORIZON]: Math.log(T) } });
      if (testCase?.parameters.T !== T) return 0;
      const start = workDone();
      const run = () => attempt(() => this.meter.measure(testCase, 'pilot', { target: 1, most: 1 }));
      if (!abortingAfter(PILOT.work, run)) return PILOT.work;
      works.push(workDone() - start);
    }
    return Math.max(0, works[1] - works[0]) / (PILOT.horizons[1] - PILOT.horizons[0]);
  }
}
