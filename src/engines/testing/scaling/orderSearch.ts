/**
 * The search for a ray (`rays.ts`) on which the ratio left/right of an O(...) claim grows without limit.
 *
 * It maximizes the ratio level by level (`profiles.ts`), and after each level aims rays from the most promising maxima.
 * The maxima themselves are no evidence of growth, since they also rise when the search merely gets better. The claim
 * grows only if a ray keeps its slope to the end (`growth.ts`), and exceeds the record: the largest ratio of the
 * maxima, and of the rays that have leveled off. Below the record, the bound may just be getting less loose.
 *
 * All ratios here are taken to the largest term of the bound, which is a power of s along a ray. The ratio to a sum
 * approaches its limit so slowly that it seems to grow.
 */

import { append, maxOf } from '../../../common/arrays.ts';
import {
  countWork,
  isOutOfWork,
  WORK_PER_TEST_CASE,
  withExtraBudget,
  workDone,
  workLeft,
} from '../../../common/work.ts';
import type { AsymptoticClaim } from '../../../model/definitions/claim.ts';
import { LEVELS } from '../../../model/simulation/effort.ts';
import type { TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { pow } from '../../../numerics/pow.ts';
import type { Coordinate, Direction } from './coordinates.ts';
import { judgeGrowth, UNBOUNDED } from './growth.ts';
import { BEYOND_NUMBERS, largestNumber } from './largestNumber.ts';
import { type Measurement, type Profile, ProfileSearch } from './profiles.ts';
import { RatioMeter, type Runs, reweighted } from './ratio.ts';
import { AIMING_MEASUREMENTS, type AimedRay, aim, type Exponents, type Sampler, tabulate, walk } from './rays.ts';
import { START, WORK_PER_ITERATION } from './runSizes.ts';
import { HORIZON, type Point, type ScalingSpace } from './space.ts';
import { sizeAt } from './trend.ts';

/** A ray on which the ratio has risen to the end. */
export interface RisingRay {
  readonly ray: AimedRay;
  readonly table: readonly Measurement[];
  readonly trend: 'grows' | 'rising';
  /** Set if the ratio grows, but the ray has not left this number of the theorem behind (`largestNumber.ts`). */
  readonly delayingNumber?: number;
}

/** The planned number of points at the levels 1 to 5, for all profiles together and for one. */
const POINTS = { total: [250, 700, 800, 600, 300], least: 8, most: 150 };
/** For a pass, each level but the last must try this fraction of its points. */
const LEAST_DONE = 0.5;
/** The fraction of the remaining work that the points of one level may use. */
const SHARE_OF_LEVEL = 0.4;
/** The fractions of the work of a check for aiming one ray, and for following all of them. */
const OF_CHECK = { aiming: 0.002, following: 0.2 };
/** The fraction of the work for following rays that one run may use. */
const LONGEST_RUN = { deterministic: 1 / 8, random: 1 / 160 };
/**
 * A bound a + b gets one profile for each term. That of a maximizes left/max(a, 8*b), so its maximum moves to the
 * problems on which a dominates. With the weight 1, both profiles would find the same points.
 */
const OTHER_TERMS = 8;
/**
 * The record is the largest ratio that is established so far. A ray counts as growing only if it ends above `least`
 * times the record, since a ratio below it may just be rising toward the true constant. At `enough` times the record,
 * the ray is not followed further.
 */
const ABOVE_RECORD = { least: 1.5, enough: 1000 };
/** A true bound is nearly at its constant after this many iterations, times the largest number in the theorem. */
const SHORT_RUN = 32;
/** Building a test case, which counts no work by itself, takes longer than the short runs of the first levels. */
const WORK_OF_BUILDING = WORK_PER_TEST_CASE / 4;

export class OrderSearch extends ProfileSearch implements Sampler {
  rising?: RisingRay;
  /** Whether the iterations are so costly that the search has left out too many points for a claim to pass. */
  isUnfinished = false;
  private record = 0;
  /** The record after each level. */
  private readonly records: number[] = [];
  /** The latest measurement of each point, by its coordinates. */
  private readonly seen = new Map<Point['logs'], Measurement>();
  private level = 1;
  private reserve: number;
  private readonly workOfCheck: number;
  private readonly hidesLogarithms: boolean;

  constructor(space: ScalingSpace, claim: AsymptoticClaim, { seed, effort }: TestRunner) {
    const definition = { ...claim, otherTerms: OTHER_TERMS };
    super(space, new RatioMeter(space.underTest, definition, seed, true), seed, claim.terms.length);
    this.workOfCheck = effort.work;
    this.reserve = Math.min(OF_CHECK.following * effort.work, workLeft());
    this.hidesLogarithms = claim.notation === 'Õ';
  }

  run(onLevel: (scale: number) => void): void {
    for (const [i, total] of POINTS.total.entries()) {
      this.level = i + 1;
      onLevel(pow(4, this.level));
      this.explore(total);
      // Without the small problems there is no record, so the approach to the true constant could pass for growth.
      if (this.isUnfinished && this.level <= 2) return;
      for (const profile of i > 0 ? this.candidates() : []) {
        this.pursue(profile);
        if (this.rising?.trend === 'grows') return;
      }
      this.records.push(this.record);
    }
    if (this.rising && this.rising.table.at(-1)!.value < this.record) this.rising = undefined;
  }

  /** Whether the last two levels, or the long runs, have a much larger ratio than what came before. */
  isStillRising(): boolean {
    const longest = SHORT_RUN * Math.max(2, largestNumber(this.space.underTest.theorem));
    const short = this.measurements.filter(({ testCase }) => testCase.parameters.T <= longest);
    const ofShort = short.reduce((most, measurement) => Math.max(most, this.toLargestTerm(measurement).high), 0);
    return this.record > 2 * this.records.at(-3)! || (short.length > 0 && this.record > ABOVE_RECORD.least * ofShort);
  }

  /** The largest value that each quantity has had in a measurement, by its name. */
  largestSizes(): Record<string, number> {
    const all = [...this.seen.values()];
    const largest = (direction: Direction): number => Math.round(maxOf(all.map((known) => sizeAt(direction, known))));
    return Object.fromEntries(this.space.directions.map((direction) => [direction.label(), largest(direction)]));
  }

  isRandom(): boolean {
    return this.meter.isRandom;
  }

  size(point: Point): number {
    return this.sizes.at(point);
  }

  sample(point: Point, purpose: string, target: number): Measurement | undefined {
    const size = this.size(point);
    if (size === Infinity || isOutOfWork()) return undefined;
    // A quantile needs more runs than a mean.
    const measurement = this.measure(point, undefined, purpose, {
      target,
      most: 4 * Math.max(target, 2 ** 12 / (size + START)),
    });
    return measurement && this.toLargestTerm(measurement);
  }

  override measure(point: Point, term: number | undefined, purpose: string, runs: Runs): Measurement | undefined {
    countWork(WORK_OF_BUILDING);
    const measurement = super.measure(point, term, purpose, { ...runs, rounding: roundingFactor(point) });
    if (measurement) this.seen.set(measurement.point.logs, measurement);
    return measurement;
  }

  /**
   * A quantity that costs nothing, such as a step size or a variance, may go as far as 16^level while T goes to
   * 4^level. Otherwise a true bound would reach its constant only at a late level. The coordinate of the profile must
   * get to 2^level only, since the effect of a small step size shows in a run that is much longer than its inverse.
   */
  protected override rangeOf({ direction }: Profile, { key, range }: Coordinate, level: number): [number, number] {
    const [low, high] = range(key === HORIZON ? level : 2 * level);
    if (key !== direction.key) return [low, high];
    if (key === HORIZON) return [high, high];
    const reach = level * Math.LN2;
    return direction.sign > 0 ? [Math.min(reach, high), high] : [low, Math.max(-reach, low)];
  }

  /**
   * Returns the points that other profiles have measured, and that lie within the ranges of this one. A point with both
   * a large T and a large L/mu serves the profiles of both, and the few draws of one profile would rarely find it.
   */
  protected override knownPoints(profile: Profile, level: number): Measurement[] {
    const isInRegion = ({ point: { family, logs }, size }: Measurement): boolean =>
      profile.direction.key in logs &&
      size <= this.largestSize(level) &&
      family.coordinates.every((coordinate) => {
        const [low, high] = this.rangeOf(profile, coordinate, level);
        return logs[coordinate.key] > low - 1e-9 && logs[coordinate.key] < high + 1e-9;
      });
    return [...this.seen.values().filter(isInRegion)].map((known) => ({
      ...reweighted(known, OTHER_TERMS, profile.term),
      point: { ...known.point, level },
      term: profile.term,
    }));
  }

  private toLargestTerm(measurement: Measurement): Measurement {
    return reweighted(measurement, 1, 0);
  }

  private largestSize(level: number): number {
    return (this.isRandom() ? 4 : 32) * pow(4, level);
  }

  private explore(total: number): void {
    const { level, profiles } = this;
    const scale = this.workOfCheck / LEVELS.default.work;
    const evaluations = Math.ceil(Math.max(POINTS.least, scale * Math.min(POINTS.most, total / profiles.length)));
    const end = workDone() + (level < POINTS.total.length ? 1 : 0.5) * SHARE_OF_LEVEL * workLeft();
    const triedBefore = this.triedPoints;
    for (const [i, profile] of profiles.entries()) {
      const work = (end - workDone()) / (profiles.length - i) / WORK_PER_ITERATION;
      // The base class gives a random method a quarter of the longest run.
      const longestRun = (this.isRandom() ? 4 : 1) * this.largestSize(level);
      this.extend(profile, level, { evaluations, work, longestRun, sampling: 2 ** 9, remeasuring: 2 ** 12 });
    }
    const isShort = this.triedPoints - triedBefore < LEAST_DONE * evaluations * profiles.length;
    if (isShort && level < POINTS.total.length) this.isUnfinished = true;
    const latest = profiles.flatMap(({ maxima }) => maxima.slice(-1));
    this.raiseRecord(latest);
  }

  private raiseRecord(measurements: readonly Measurement[]): void {
    this.record = Math.max(this.record, maxOf(measurements.map((measured) => this.toLargestTerm(measured).low)));
  }

  /**
   * Selects up to four profiles from which a ray is aimed. They are ranked by the ratio that they would reach if the
   * last rise happened twice more: the maxima 2 and 3 predict 3*1.5^2. All but the first must still be rising.
   */
  private candidates(): Profile[] {
    const ratio = ({ maxima }: Profile, index: number): number => {
      const maximum = maxima.at(index);
      return maximum ? this.toLargestTerm(maximum).value : 0;
    };
    const rise = (profile: Profile): number => Math.min(3, Math.max(1, ratio(profile, -1) / ratio(profile, -2)));
    const predicted = (profile: Profile): number => ratio(profile, -1) * rise(profile) ** 2;
    const ranked = this.profiles
      .filter((profile) => ratio(profile, -1) > 0)
      .sort((a, b) => predicted(b) - predicted(a));
    const baseOf = ({ maxima }: Profile): Point['logs'] => maxima.at(-1)!.point.logs;
    const isNew = (profile: Profile, i: number): boolean => ranked.map(baseOf).indexOf(baseOf(profile)) === i;
    const isRising = (profile: Profile): boolean => rise(profile) > (this.isRandom() ? 1.2 : 1.03);
    return ranked.filter((profile, i) => i === 0 || (isNew(profile, i) && isRising(profile))).slice(0, 4);
  }

  /** The exponents from which aiming starts: the direction alone, with T, and the path of the maxima so far. */
  private guesses({ direction: { key, sign }, maxima }: Profile): Exponents[] {
    const { logs, family } = maxima.at(-1)!.point;
    const before = maxima.findLast(({ point }) => point.family === family && point.logs !== logs)?.point.logs;
    const change = before && Object.fromEntries(Object.entries(logs).map(([name, log]) => [name, log - before[name]]));
    return [
      { [key]: sign },
      { [key]: sign, [HORIZON]: 1 },
      exponentsOf(logs, logs[key]),
      exponentsOf(logs, this.level * Math.log(4)),
      ...(change ? [exponentsOf(change, Math.log(4))] : []),
    ];
  }

  /**
   * Aims and follows rays from the maximum of a profile. A ray that only leads to a higher plateau gives the base of
   * the next one. The first rays keep the size of the runs. They use up the slack of the base, which a later ray would
   * otherwise show as a rise up to its aim.
   */
  private pursue(profile: Profile): void {
    const work = OF_CHECK.aiming * this.workOfCheck;
    const best = this.toLargestTerm(profile.maxima.at(-1)!);
    const guesses = this.guesses(profile);
    const affordable = ((work / AIMING_MEASUREMENTS) * best.size) / best.work / (this.isRandom() ? 4 : 1);
    const largest = Math.min(this.largestSize(this.level + 2), Math.max(4 * best.size, affordable));
    // A run that has diverged cannot rise further, so its ray starts at the first iteration.
    const atStart = { ...best.point, logs: { ...best.point.logs, [HORIZON]: 0 } };
    let base = (best.low > UNBOUNDED && this.sample(atStart, 'first', 16)) || best;
    for (const isFree of [true, false])
      for (let i = 0; i < 2 && (isFree || 4 * base.size <= largest) && this.rising?.trend !== 'grows'; i++) {
        const ray = aim(this, base, guesses, isFree ? { size: base.size, work: work / 4 } : { size: largest, work });
        if (!(ray.gain > (this.isRandom() ? 0.25 : 0.05))) break;
        const start = workDone();
        const samples = withExtraBudget(this.reserve, () => this.follow(ray));
        this.reserve -= workDone() - start;
        const cheap = samples.filter(({ size }) => size <= Math.max(2 * base.size, largest / 8));
        const [peak] = cheap.sort((a, b) => b.low - a.low);
        if (!(peak?.low > 1.2 * base.value)) break;
        guesses.push(ray.exponents, exponentsOf(peak.point.logs, peak.point.logs[HORIZON]));
        base = peak;
      }
  }

  /** Returns the ratios along a ray, and records what they show. */
  private follow(ray: AimedRay): readonly Measurement[] {
    const { record } = this;
    const number = largestNumber(this.space.underTest.theorem);
    const longest = workLeft() * LONGEST_RUN[this.isRandom() ? 'random' : 'deterministic'];
    const isEnough = ({ low }: Measurement, factor: number): boolean =>
      low > ABOVE_RECORD.enough * record && factor >= BEYOND_NUMBERS * number;
    const path = walk(this, ray, longest, isEnough);
    const { samples, hasLeveledOff } = path;
    append(this.measurements, samples);
    const last = samples.at(-1);
    if (hasLeveledOff) this.raiseRecord(samples);
    if (!last || hasLeveledOff || last.value < 1.1 * record) return samples;

    const table = tabulate(this, ray, path, 32 * longest);
    append(this.measurements, table);
    const seen = judgeGrowth(table, this.hidesLogarithms);
    if (seen === 'flat') this.raiseRecord(table);
    if (seen === 'flat' || table.length === 0) return samples;
    const grows = seen === 'grows' && table.at(-1)!.low > Math.min(UNBOUNDED, ABOVE_RECORD.least * record);
    const moved = Object.keys(ray.exponents).filter((key) => ray.exponents[key] !== 0);
    const farthest = Math.exp(maxOf(moved.map((key) => Math.abs(last.point.logs[key]))));
    const isPremature = number > 16 && farthest < BEYOND_NUMBERS * number && last.low < UNBOUNDED;
    if (grows && !isPremature) this.rising = { ray, table, trend: 'grows' };
    else if (!(this.rising && this.rising.table.at(-1)!.value > last.value))
      this.rising = { ray, table, trend: 'rising', ...(grows && { delayingNumber: number }) };
    return samples;
  }
}

/** The exponents of the ray that leads from 1 to given coordinates, while log(s) goes from 0 to `logOfScale`. */
const exponentsOf = (logs: Point['logs'], logOfScale: number): Exponents =>
  Object.fromEntries(Object.entries(logs).map(([key, log]) => [key, log / Math.max(Math.LN2, Math.abs(logOfScale))]));

/**
 * The factor by which the rounding errors of a left side may exceed those on a problem with numbers near 1. They grow
 * with the size of f and of x, and with any free number of the objective, such as a tilt that cancels in a sum.
 */
function roundingFactor({ logs }: Point): number {
  const ofShape = Object.entries(logs).flatMap(([key, log]) => (key.startsWith('objective.') ? log : []));
  const factors = [logs.magnitude ?? 0, logs.distance ?? 0, maxOf(ofShape)];
  return Math.exp(2 * factors.reduce((sum, log) => sum + Math.max(0, log), 0));
}
