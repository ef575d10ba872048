/**
 * The sample of a random variable, with the sequential test of a claim about its mean. The evidence against the claim
 * is an e-value from betting (`betting.ts`), averaged over the claim's sides: upper bound, lower bound and declared
 * moments.
 */

import { maxOf } from '../../../common/arrays.ts';
import { BoundlabError } from '../../../common/errors.ts';
import { ALPHA_LIMIT, MARGIN_EQUALITY } from '../../../model/simulation/samplingSchedule.ts';
import { type Assessment, assessMean, type SampledClaim } from './assessment.ts';
import { averageLogE, LARGEST } from './betting.ts';
import { type MeanClaim, type MeanScale, type OneSidedTest, oneSidedTests, relativeExcess, scaleOf } from './claim.ts';
import { provenLower } from './limits.ts';

/** A value lies outside the declared range of its measure, so the test says nothing about the claim. */
export class BrokenMeasurement extends BoundlabError {}

/**
 * The values of one measure for one test case and iteration. The evidence depends only on their sequence, and not on
 * batches or on when it is read.
 */
export class SampledMean implements SampledClaim {
  readonly claim: MeanClaim;
  readonly scale: MeanScale;
  private readonly tests: readonly OneSidedTest[];
  private stored = new Float64Array(64);
  private count = 0;

  /** By default the claim is E[X] <= 1 for X >= 0. Equalities have a margin of 2 %. */
  constructor({
    is = '<=',
    bound = 1,
    margin = is === '=' ? MARGIN_EQUALITY : 0,
    floor = 0,
    samplingBound = { range: [0, Infinity] },
  }: Partial<MeanClaim> = {}) {
    this.claim = { is, bound, margin, floor, samplingBound };
    this.scale = scaleOf(this.claim);
    this.tests = oneSidedTests(this.claim, this.scale);
  }

  /**
   * Takes the value of the next run. A diverged run is a value, Infinity; it is evidence like any other.
   *
   * @throws BrokenMeasurement if x is NaN or leaves its range by more than the floor
   */
  add(x: number): void {
    const { least, most } = this.scale;
    if (!(x >= least - this.claim.floor && x <= most + this.claim.floor)) {
      throw new BrokenMeasurement({
        where: 'measured value',
        problem: `the value ${x} is outside the declared range [${least}, ${most}]`,
        advice:
          "Testing an expectation requires the range of the random quantity. Declare it next to the claim, as in samplingBound: '0 <= loss <= B'.",
      });
    }
    const value = Math.min(Math.max(x, least), most);
    if (this.count === this.stored.length) {
      const longer = new Float64Array(2 * this.count);
      longer.set(this.stored);
      this.stored = longer;
    }
    this.stored[this.count++] = value;
    for (const side of this.tests) side.evidence.add(side.observation(value));
  }

  /** The values so far. This view is valid until the next `add`. */
  get values(): Float64Array {
    return this.stored.subarray(0, this.count);
  }

  /** Converts a value of `ratios` into measured/bound. A bound of 0, up to rounding, has no such ratio. */
  overBound(ratio: number): number {
    const size = Math.abs(this.claim.bound);
    return size <= this.claim.floor || size === this.scale.unit ? ratio : 1 + ((ratio - 1) * this.scale.unit) / size;
  }

  /**
   * The values, clipped at 1e30. The bound is 1, and the unit is its distance from the least value, or the declared
   * deviation.
   */
  ratios(): Float64Array {
    const { least, unit } = this.scale;
    const { bound, samplingBound } = this.claim;
    const ratios = this.values.slice();
    for (let i = 0; i < ratios.length; i++) {
      const x = ratios[i]!;
      const ratio = 'variance' in samplingBound ? 1 + (x - bound) / unit : relativeExcess(x - least, unit);
      ratios[i] = Math.max(-LARGEST, Math.min(ratio, LARGEST));
    }
    return ratios;
  }

  logE(): number {
    return this.tests.length === 0 ? 0 : averageLogE(this.tests.map((side) => side.evidence.logE()));
  }

  get alternative(): string {
    const logs = this.tests.map((side) => side.evidence.logE());
    return this.tests[logs.indexOf(maxOf(logs))]?.alternative ?? 'nothing';
  }

  /**
   * Returns distribution-free confidence limits in units of the bound: the bounds that betting rejects at level 1e-3.
   * An unbounded measure has no such upper limit, and a signed one has neither limit.
   */
  provenLimits(): { lower: number; upper: number } {
    const { least, most, unit } = this.scale;
    const lower = least > -Infinity ? provenLower(this.ratios(), ALPHA_LIMIT) : -Infinity;
    if (most === Infinity) return { lower, upper: Infinity };
    const distanceToMost = provenLower(
      this.values.map((x) => most - x),
      ALPHA_LIMIT,
    );
    return { lower, upper: (most - distanceToMost - least) / unit };
  }

  assess(rho: number): Assessment {
    return assessMean(this.ratios(), this.claim, this.scale, rho);
  }
}
