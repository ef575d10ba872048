/**
 * Tests claims with an unspecified constant. `left = O(right)` says that left/right is bounded over all problems and
 * parameters jointly. No finite experiment separates an unbounded ratio from a very large one, so growth is only
 * evidence.
 *
 * The ratio is maximized over larger and larger ranges: at level j, quantities such as T or L/mu go up to the scale
 * 4^j. A profile is the sequence of these maxima along one direction, such as T -> infinity (`profiles.ts`). The first
 * five levels, called the box, are searched globally. Beyond them, only the profiles that still rise are continued. A
 * family is one combination of scenarios whose problems can be scaled (`space.ts`).
 */

import { maxOf } from '../../../common/arrays.js';
import { isOutOfWork, noteCutShort, workLeft } from '../../../common/work.js';
import { UnitError } from '../../../language/check/units.js';
import { freeSymbols } from '../../../language/ir/formula.js';
import type { AsymptoticClaim, Claim } from '../../../model/definitions/claim.js';
import type { Scale } from '../../../model/problems/scenario.js';
import { withOnlyClaim } from '../../../model/simulation/applyMutant.js';
import { LEVELS } from '../../../model/simulation/effort.js';
import { claimedHorizons, withHypothesesAsRanges } from '../../../model/simulation/hypotheses.js';
import type { TestCase, TheoremUnderTest } from '../../../model/simulation/prepareTestCase.js';
import { TestRunner } from '../../../model/simulation/testRunner.js';
import { pow } from '../../../numerics/pow.js';
import { OUT_OF_WORK, type Violation } from '../claimResult.js';
import { attempt } from '../perturbTestCase.js';
import { checkDimensions } from '../units.js';
import type { OrderProfile, OrderResult } from '../verdict.js';
import { confirmExcess } from './confirmExcess.js';
import { largestNumber } from './largestNumber.js';
import {
  BOX_LEVELS,
  type LevelBudget,
  type Measurement,
  type Profile,
  ProfileSearch,
  WORK_PER_ITERATION,
} from './profiles.js';
import { RatioMeter } from './ratio.js';
import { HORIZON, ScalingSpace } from './space.js';
import { growthFactors, sizeAt, type Trend, trendOf, UNBOUNDED } from './trend.js';

export interface AsymptoticOptions {
  /** The largest constant that the claim may hide. A larger ratio is then a counterexample. */
  readonly maxConstant?: number;
  readonly onProgress?: (message: string) => void;
}

export interface AsymptoticFinding {
  readonly order: OrderResult;
  readonly reason?: string;
  /** For `violated`: a counterexample to the claim with this constant, and the theorem with only that claim. */
  readonly violation?: {
    readonly violation: Violation;
    readonly constant: number;
    readonly underTest: TheoremUnderTest;
  };
}

/** A rising profile is continued up to this level, which is the scale 4^10. */
const LAST_LEVEL = 10;
/** The number of test cases for each profile at the levels 1 to 5. */
const BOX_EVALUATIONS = [150, 150, 120, 90, 60];
/** The largest size of one run, in iterations of a method with one short vector. */
const LONGEST_RUN = 5e6;
/** The other limits for one profile at each of these levels. */
const IN_BOX = { work: 6e5, longestRun: LONGEST_RUN, remeasuring: 2 ** 18 };
/**
 * The fraction of the budget that is planned for the search in the box. The rest is for remeasuring and the later
 * levels.
 */
const BOX_FRACTION = 0.5;
/** The limits for one profile at each later level. {@link LevelBudget} describes the fields. */
const BEYOND_BOX: LevelBudget = { evaluations: 24, work: 1.5e6, longestRun: LONGEST_RUN, remeasuring: 2 ** 20 };
/**
 * Growth counts only once the scale is this many times the largest number in the theorem (`largestNumber.ts`). A step
 * size of 1e-6/L, for example, looks too slow up to T = 500,000.
 */
const BEYOND_NUMBERS = 64;

/** Returns the theorem reduced to one explicit claim, with its hypotheses in place of its test ranges. */
export function withExplicitConstant(underTest: TheoremUnderTest, claim: Claim): TheoremUnderTest {
  return withOnlyClaim(withHypothesesAsRanges(underTest), claim);
}

/** Tests one asymptotic claim, and returns whether its constant levels off or grows. */
export function testAsymptoticClaim(
  runner: TestRunner,
  claim: AsymptoticClaim,
  options: AsymptoticOptions = {},
): AsymptoticFinding {
  return new AsymptoticTest(runner, claim, options).run();
}

class AsymptoticTest {
  private readonly search: ProfileSearch;
  private readonly trends = new Map<Profile, Trend>();
  private caveat?: string;
  /** The factor by which the limits are scaled, so that the search fits into the budget. */
  private readonly scale: number;

  constructor(
    private readonly runner: TestRunner,
    private readonly claim: AsymptoticClaim,
    private readonly options: AsymptoticOptions,
  ) {
    const underTest = withExplicitConstant(runner.underTest, claim.claim);
    const named = this.hasMatchingUnits() ? undefined : new Set(freeSymbols(claim.claim.right));
    const space = new ScalingSpace(underTest, { horizons: claimedHorizons(underTest.theorem), named });
    this.search = new ProfileSearch(
      space,
      new RatioMeter(underTest, claim, runner.seed),
      runner.seed,
      claim.terms.length,
    );
    const planned = BOX_EVALUATIONS.length * this.search.profiles.length * IN_BOX.work * WORK_PER_ITERATION;
    this.scale = Math.min(runner.effort.work / LEVELS.default.work, (BOX_FRACTION * workLeft()) / planned);
  }

  run(): AsymptoticFinding {
    const zero = this.zeroBoundViolation();
    if (zero) return { order: this.describe(zero.violation ? 'violated' : 'inconclusive'), ...zero };
    if (this.scale < 1) noteCutShort();
    this.searchBox();
    this.followRisingProfiles();
    const excess = this.excessOverMaxConstant();
    if (excess?.violation) return { order: this.describe('violated'), ...excess };
    if (this.profileWith('grows')) return { order: this.describe('grows'), reason: excess?.reason };
    const reason = excess?.reason ?? this.whyUndecided();
    return { order: this.describe(reason ? 'inconclusive' : 'bounded'), reason };
  }

  /**
   * Tests whether the bound has the unit of the left side. The claim is then read as having one constant for all
   * problems. Otherwise, and in a theorem about one explicit function (`problem`), the constant may depend on every
   * symbol that the bound does not name.
   */
  private hasMatchingUnits(): boolean {
    if (this.runner.underTest.theorem.problem) return false;
    try {
      checkDimensions(withExplicitConstant(this.runner.underTest, this.claim.withConstant(1)));
      return true;
    } catch (error) {
      if (error instanceof UnitError) return false;
      throw error;
    }
  }

  private confirm(constant: number, testCase: TestCase): Omit<AsymptoticFinding, 'order'> & { unaudited?: Violation } {
    const { underTest: original, seed, effort } = this.runner;
    const underTest = withExplicitConstant(original, this.claim.withConstant(constant));
    const decision = confirmExcess(new TestRunner(underTest, seed, effort), underTest.theorem.claims[0], testCase);
    if (decision.outcome === 'violated') return { violation: { violation: decision.violation, constant, underTest } };
    return decision.outcome === 'unknown' ? decision : {};
  }

  /** Looks for a test case whose bound is 0 but whose left side is positive, which refutes every constant. */
  private zeroBoundViolation(): Omit<AsymptoticFinding, 'order'> | undefined {
    const { space, meter } = this.search;
    const cases: readonly [Scale, string][] = [
      ['distance', 'if the run starts at the minimizer'],
      ['variance', 'without noise'],
    ];
    let undecided: { reason?: string } | undefined;
    // A claim with an `accuracy` bounds a number of iterations, and is not tested in this way.
    for (const family of this.claim.accuracy ? [] : space.families)
      for (const [scale, when] of cases.filter(([name]) => family.scales.has(name))) {
        const point = this.search.unitPoint(family);
        const twoSteps = { ...point, logs: { ...point.logs, [HORIZON]: Math.LN2, 'condition number': Math.LN2 } };
        const testCase = space.testCase(twoSteps, { [scale]: 0 });
        const ratio = testCase && attempt(() => meter.measure(testCase, 'zero', { target: 16, most: 16 }));
        if (!(ratio?.isBoundZero && ratio.low > 0)) continue;
        const { violation, unaudited, reason } = this.confirm(1, testCase!);
        if (unaudited) undecided ??= { reason };
        if (violation)
          return { violation, reason: `no constant works: the bound is 0 ${when}, but the left side is not` };
      }
    return undecided;
  }

  /**
   * A smaller budget has fewer and smaller test cases. A random method needs a minimum number of runs, so they shrink
   * faster.
   */
  private scaled({ evaluations, work, longestRun, remeasuring }: LevelBudget): LevelBudget {
    const { scale } = this;
    return {
      evaluations: Math.ceil(Math.sqrt(scale) * evaluations),
      work: scale * work,
      longestRun: Math.min(1, pow(scale, this.search.meter.isRandom ? 2 : 1)) * longestRun,
      remeasuring: scale * remeasuring,
    };
  }

  private searchBox(): void {
    for (const [i, evaluations] of BOX_EVALUATIONS.entries()) {
      this.options.onProgress?.(`constant of O(...), up to the scale ${pow(4, i + 1)}`);
      for (const profile of this.search.profiles)
        this.search.extend(profile, i + 1, this.scaled({ ...IN_BOX, evaluations }));
    }
  }

  /** Continues the rising profiles beyond the box, and records the trend of each. It stops at the first that grows. */
  private followRisingProfiles(): void {
    const size = largestNumber(this.search.space.underTest.theorem);
    // The last maximum times its growth over two levels predicts the maximum two levels later.
    const extrapolated = ({ maxima }: Profile): number =>
      (maxima.at(-1)?.value ?? 0) ** 2 / ((maxima.at(-3)?.value ?? 0) + 1e-300);
    for (const profile of this.search.profiles
      .filter((profile) => !this.search.isRedundant(profile))
      .sort((a, b) => extrapolated(b) - extrapolated(a) || 0)) {
      const record = this.recordFor(profile);
      const options = { hidesLogarithms: this.claim.notation === 'Õ', isSampled: this.search.meter.isRandom, record };
      const level = (): number => profile.maxima.at(-1)?.point.level ?? 0;
      const isFarEnough = (): boolean => level() >= BOX_LEVELS + 2 && pow(4, level()) >= BEYOND_NUMBERS * size;
      const isSettled = (): boolean =>
        options.isSampled && isFarEnough() && trendOf(profile.maxima, options) === 'grows';
      while (!this.profileWith('grows') && level() < LAST_LEVEL && this.isRising(profile) && !isSettled()) {
        this.options.onProgress?.(
          `constant of O(...), along ${profile.direction.label()} at the scale ${pow(4, level() + 1)}`,
        );
        if (!this.search.extend(profile, level() + 1, this.scaled(BEYOND_BOX))) break;
      }
      const trend = trendOf(profile.maxima, options);
      const isPremature = trend === 'grows' && !isFarEnough() && !(profile.maxima.at(-1)!.low > UNBOUNDED);
      if (isPremature && level() >= BOX_LEVELS + 2)
        this.caveat = `the theorem contains a number of size ${size.toPrecision(1)}, which may delay the bound`;
      // A slow rise is harmless far below `record`, the largest constant seen elsewhere: the bound is merely loose
      // there.
      const isHarmless = !this.isRising(profile) && profile.maxima.every(({ high }) => high < record / 2);
      this.trends.set(profile, isHarmless ? 'flat' : isPremature ? 'rising' : trend);
    }
  }

  private isRising({ maxima }: Profile): boolean {
    const last = maxima.at(-1);
    const earlier = maxima.at(-3) ?? maxima[0];
    return (
      last !== undefined &&
      last.value > (this.search.meter.isRandom ? 1.25 : 1.04) * earlier.value &&
      last.low < UNBOUNDED
    );
  }

  /**
   * Returns the constant that a profile must exceed to count as growing. It is a margin above every ratio in the box,
   * and above those of the profiles that have leveled off.
   */
  private recordFor({ maxima }: Profile): number {
    const settled = this.search.profiles.flatMap((other) =>
      other.maxima.filter(({ point }) => point.level <= BOX_LEVELS || this.trends.get(other) === 'flat'),
    );
    return Math.max(1.2 * Math.max(0, maxOf(settled.map(({ low }) => low))), 1.5 * (maxima[1]?.value ?? 0));
  }

  private profileWith(trend: Trend): Profile | undefined {
    return [...this.trends].find(([, candidate]) => candidate === trend)?.[0];
  }

  private excessOverMaxConstant(): Omit<AsymptoticFinding, 'order'> | undefined {
    const { maxConstant } = this.options;
    if (maxConstant === undefined) return undefined;
    const exceeding = this.search.measurements.filter(({ overall }) => overall > maxConstant * (1 + 1e-6));
    if (exceeding.length === 0) return undefined;
    const unconfirmed = (why: string) => ({ reason: `the constant exceeds ${maxConstant}, but ${why}` });
    const { notation, accuracy, claim } = this.claim;
    if (notation === 'Õ') return unconfirmed('Õ(...) also hides logarithms');
    if (accuracy && claim.quantifier.kind === 'in-expectation')
      return unconfirmed('a complexity in expectation cannot be confirmed');
    const isClear = ({ overall }: Measurement): number => Number(overall > 1.05 * maxConstant);
    const [cheapest] = exceeding.sort((a, b) => isClear(b) - isClear(a) || a.size - b.size);
    const { violation, reason = 'a new run does not confirm it' } = this.confirm(maxConstant, cheapest.testCase);
    return violation ? { violation, reason: `the constant must be larger than ${maxConstant}` } : unconfirmed(reason);
  }

  private whyUndecided(): string | undefined {
    const { space, profiles } = this.search;
    // Profiles that end early would look flat.
    if (isOutOfWork()) return `the search for growth is unfinished: ${OUT_OF_WORK}`;
    const rising = this.profileWith('rising');
    if (rising) {
      const end = Math.round(sizeAt(rising.direction, rising.maxima.at(-1)!));
      return `the constant has not leveled off at ${rising.direction.label()} = ${end}${this.caveat ? `; ${this.caveat}` : ''}`;
    }
    if (!(this.smallestConstant() > 0)) return 'nothing was tested: no admissible problem gave a positive left side';
    if (!space.isScalable && !space.underTest.theorem.problem)
      return 'the constant levels off on small problems, but no scenario with these assumptions scales to hard ones';
    if (profiles.every(({ direction, maxima }) => direction.key !== HORIZON || maxima.length < 3))
      return 'the conditions of the claim leave too few horizons to show a trend';
    if (this.claim.notation === 'Θ' && !this.isAttained())
      return 'the upper bound levels off, but no problem was found that attains it up to a constant';
    return undefined;
  }

  /** Returns the smallest constant that all measurements allow, which is their largest ratio. */
  private smallestConstant(): number {
    return this.search.measurements.reduce((most, { overall }) => Math.max(most, overall), 0);
  }

  /** Whether some problem stays within a constant of the bound as T grows. */
  private isAttained(): boolean {
    const hasHorizon = this.search.profiles.filter(
      ({ direction, maxima }) => direction.key === HORIZON && maxima.length >= 3,
    );
    return hasHorizon.some(
      ({ maxima }) => maxima.at(-1)!.value > 0 && maxima.at(-1)!.value >= 0.75 * maxima.at(-3)!.value,
    );
  }

  private describe(status: OrderResult['status']): OrderResult {
    const { space, profiles, measurements, evaluations } = this.search;
    const growing = this.profileWith('grows');
    return {
      status,
      constant: this.smallestConstant(),
      dependsOn: space.underTest.theorem.problem ? ['the function', ...space.hidden] : space.hidden,
      ...(status === 'bounded' && { attained: this.isAttained() }),
      ...(growing && { growth: this.describeGrowth(growing, measurements) }),
      evaluations,
      profiles: profiles.filter(({ maxima }) => maxima.length > 0).map((profile) => this.describeProfile(profile)),
    };
  }

  private describeGrowth(profile: Profile, measurements: readonly Measurement[]): OrderResult['growth'] {
    // In a complexity, T is the quantity that is bounded, so it cannot be the missing factor.
    const directions = this.search.space.directions.filter(({ key }) => !(this.claim.accuracy && key === HORIZON));
    const sameTerm = measurements.filter(({ term }) => term === profile.term);
    return {
      direction: profile.direction.label(),
      missingFactors: growthFactors(profile, directions, sameTerm),
      problem: profile.maxima
        .at(-1)!
        .point.family.parts.map(([, , { title }]) => title)
        .join(', '),
    };
  }

  private describeProfile(profile: Profile): OrderProfile {
    const { direction, term, maxima } = profile;
    return {
      variable: direction.label(),
      ...(term !== undefined && { term }),
      trend: this.trends.get(profile) ?? 'flat',
      points: maxima.map((maximum) => ({
        size: Math.round(sizeAt(direction, maximum)),
        constant: maximum.value,
        low: maximum.low,
        high: maximum.high,
        isBeyondBox: maximum.point.level > BOX_LEVELS,
      })),
    };
  }
}
