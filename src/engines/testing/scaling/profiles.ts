/**
 * Maximizes the ratio measured/bound of a claim over larger and larger problems.
 *
 * A point describes a test case by coordinates such as T, n and L/mu, and by its family, which is a combination of
 * scenarios (`space.ts`). At level j the coordinates range over a box whose sides reach up to about 4^j. A direction
 * drives one coordinate to infinity or to 0. Its profile has the largest ratio at each level, with that coordinate at
 * the end of its range and all others free. Fixing the others would confuse n + kappa with n*kappa.
 */

import { append, maxOf } from '../../../common/arrays.ts';
import { abortingAfter, countWork, isOutOfWork, WORK_PER_SECOND, workDone, workLeft } from '../../../common/work.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import { type Stream, stream } from '../../../numerics/random.ts';
import { attemptFarOut } from '../proposals/attempt.ts';
import type { Coordinate, Direction } from './coordinates.ts';
import type { Ratio, RatioMeter, Runs } from './ratio.ts';
import { RunSizes, START, WORK_PER_ITERATION } from './runSizes.ts';
import { type Family, HORIZON, type Point, type ScalingSpace } from './space.ts';

/**
 * The last level at which random points are drawn from the whole box, so the levels up to it are "in the box". Beyond
 * it, a search only continues the maxima that it has found.
 */
export const BOX_LEVELS = 5;

/** The ratio on one test case. */
export interface Measurement extends Ratio {
  readonly point: Point;
  readonly testCase: TestCase;
  /** The predicted size of one run (`runSizes.ts`), and its counted work. */
  readonly size: number;
  readonly work: number;
  readonly term?: number;
}

/** The largest ratios along one direction. */
export interface Profile {
  readonly direction: Direction;
  /** Whether the theorem does not mention its coordinate, which then varies in this profile only. */
  readonly isOptional: boolean;
  /** If the bound is a sum: the index of the term that is made to dominate in this profile. */
  readonly term?: number;
  /** The largest ratio at each level that has a test case. */
  readonly maxima: Measurement[];
  /** The best point of each family at the latest level. */
  runnersUp: readonly Measurement[];
}

/** The budget of the search at one level, in iterations of a method with one short vector (`WORK_PER_ITERATION`). */
export interface LevelBudget {
  readonly evaluations: number;
  readonly work: number;
  /** The largest size of one run. */
  readonly longestRun: number;
  /** The total size of the runs of a random method at one point. Default 2^12. */
  readonly sampling?: number;
  /** The total size of the runs that measure a sampled maximum again. */
  readonly remeasuring: number;
  /** A sampled maximum below this ratio is not measured again. Default 0. */
  readonly remeasuredFrom?: number;
  /** Whether random points of all families are tried. Default: up to `BOX_LEVELS`. */
  readonly isGlobal?: boolean;
}

/** The work that is counted for a point without an admissible test case. */
const REJECTED_WORK = 500 * WORK_PER_ITERATION;

/** A measurement is aborted if it takes this many times the work that its size predicts. */
const SLACK = 16;

const clamp = (x: number, low: number, high: number): number => Math.min(high, Math.max(low, x));

/** The numbers of runs of a random method at one point of the search. */
const searchRuns = (size: number, { work, sampling = 2 ** 12 }: Pick<LevelBudget, 'work' | 'sampling'>): Runs => ({
  target: clamp(Math.round(sampling / size), 4, 12),
  most: Math.min(work / 4, 40 * sampling) / (size + START),
});

/** Returns the logarithm of a coordinate from the ends of its range. */
type LogChoice = (key: string, low: number, high: number) => number;

export class ProfileSearch {
  readonly profiles: readonly Profile[];
  /**
   * All measurements that count as evidence. For a random method, these are only the maxima, measured again on new
   * runs.
   */
  readonly measurements: Measurement[] = [];
  evaluations = 0;
  /** The number of random points and neighbors that were proposed, including the inadmissible ones. */
  protected triedPoints = 0;
  /**
   * The families take turns across levels and profiles, since one level may explore fewer points than there are
   * families.
   */
  private explorations = 0;
  private readonly random: Stream;
  readonly space: ScalingSpace;
  readonly meter: RatioMeter;
  readonly sizes: RunSizes;

  /** @param termCount - The number of terms of the bound that are searched separately. */
  constructor(space: ScalingSpace, meter: RatioMeter, seed: number, termCount = 1) {
    this.space = space;
    this.meter = meter;
    this.sizes = new RunSizes(space, meter);
    this.random = stream(seed, space.underTest.seedName, 'profiles');
    this.profiles = space.directions.flatMap((direction) => {
      const isOptional = space.families.some(({ coordinates }) =>
        coordinates.some(({ key, isOptional }) => key === direction.key && isOptional),
      );
      const terms = termCount > 1 && !isOptional ? Array.from({ length: termCount }, (_, i) => i) : [undefined];
      return terms.map((term) => ({ direction, isOptional, term, maxima: [], runnersUp: [] }));
    });
  }

  /** Adds the maximum at a level to a profile. Returns false if no point there is admissible and affordable. */
  extend(profile: Profile, level: number, budget: LevelBudget): boolean {
    const { isGlobal = level <= BOX_LEVELS } = budget;
    const families = this.space.families.filter(({ coordinates }) =>
      coordinates.some(({ key }) => key === profile.direction.key),
    );
    const found = this.bestOfEach(families, this.knownPoints(profile, level));
    const visited = new Set<string>();
    const end = workDone() + budget.work * WORK_PER_ITERATION;
    const evaluate = (point: Point): void => {
      const key = JSON.stringify([families.indexOf(point.family), point.logs, point.data]);
      // The prediction of a size may need runs of its own, so it comes last.
      if (visited.has(key) || !families.includes(point.family) || isOutOfWork()) return;
      const size = this.sizes.at(point);
      if (size > budget.longestRun / (this.meter.isRandom ? 4 : 1)) return;
      visited.add(key);
      const measured = this.measure(point, profile.term, 'search', searchRuns(size, budget));
      if (measured) found.push(measured);
    };
    for (const point of this.continuations(profile, level)) evaluate(point);
    // If the point that continues the profile is too expensive, a cheaper one would look like a collapse of the ratio.
    if (!isGlobal && found.length === 0) return false;
    const evaluateIfAffordable = (point: Point): void => {
      if (found.length === 0 || workDone() < end) evaluate(point);
    };
    this.warmStarts(profile, level, isGlobal).forEach(evaluateIfAffordable);
    // Among many coordinates, a few random points rarely include the problem that is extreme in this direction only.
    if (isGlobal && level > BOX_LEVELS)
      for (const family of families)
        evaluate(this.stretched(profile, this.space.unitPoint(family, this.random), level));
    for (let i = 0; i < budget.evaluations && workDone() < end; i++) {
      const isExploring = isGlobal && i < budget.evaluations / 2;
      const family = families[(isExploring ? this.explorations++ : i) % families.length];
      const best = this.best(isExploring ? found.filter(({ point }) => point.family === family) : found);
      const isNew = !best || (isExploring && this.random.uniform() < (profile.maxima.length > 0 ? 0.25 : 0.6));
      const point = isNew ? this.randomPoint(profile, family, level) : this.neighbor(profile, best.point, isGlobal);
      evaluate(point);
      this.triedPoints++;
    }
    if (found.length === 0) return false;
    const maximum = this.unbiasedMaximum(found, budget, isGlobal);
    append(this.measurements, this.meter.isRandom ? [maximum] : found);
    profile.runnersUp = this.bestOfEach(families, found);
    profile.maxima.push(maximum);
    return true;
  }

  /** Measures one point that belongs to no profile. */
  probe(point: Point, budget: Omit<LevelBudget, 'evaluations'>): Measurement | undefined {
    const measured = this.measure(point, undefined, 'search', searchRuns(this.sizes.at(point), budget));
    if (!measured) return undefined;
    const unbiased = this.unbiasedMaximum([measured], budget, false);
    this.measurements.push(unbiased);
    return unbiased;
  }

  /**
   * Tests whether a profile varies a coordinate that the theorem does not mention, and finds nothing larger than the
   * others.
   */
  isRedundant({ isOptional, maxima }: Profile): boolean {
    const others = this.profiles.flatMap((other) => (other.isOptional ? [] : other.maxima));
    const inBox = ({ point }: Measurement): boolean => point.level <= BOX_LEVELS;
    const largest = Math.max(0, maxOf(others.filter(inBox).map(({ high }) => high)));
    return isOptional && (maxima.findLast(inBox)?.low ?? 0) <= 1.2 * largest;
  }

  /**
   * Returns the ratio at a point, or undefined if it violates a hypothesis or is far more costly than predicted.
   *
   * @param purpose - Names the random numbers. Measurements with the same purpose share them.
   */
  measure(point: Point, term: number | undefined, purpose: string, runs: Runs): Measurement | undefined {
    const size = this.sizes.at(point);
    const testCase = this.space.testCase(point);
    if (!testCase) {
      countWork(REJECTED_WORK);
      return undefined;
    }
    const count = Math.max(runs.target, runs.most);
    const maxWork = Math.min(workLeft() + WORK_PER_SECOND, SLACK * count * (size + START) * this.sizes.unit);
    const start = workDone();
    const finished = abortingAfter(maxWork, () =>
      attemptFarOut(() => this.meter.measure(testCase, purpose, runs, term)),
    );
    const ratio = finished?.value;
    const work = (workDone() - start) / (ratio?.runs ?? runs.target);
    if (ratio || !finished) this.sizes.record(point, work);
    if (ratio) this.evaluations++;
    return ratio && { ...ratio, point, testCase, term, size, work };
  }

  /** The logarithms between which a coordinate stays at a level. That of the profile is at the end of its range. */
  protected rangeOf({ direction }: Profile, { key, range }: Coordinate, level: number): readonly [number, number] {
    const [low, high] = range(level);
    if (key !== direction.key) return [low, high];
    return direction.sign > 0 ? [high, high] : [low, low];
  }

  /** The earlier measurements from which a level of a profile starts, besides the maxima that it continues. */
  protected knownPoints(_profile: Profile, _level: number): Measurement[] {
    return [];
  }

  private bestOfEach(families: readonly Family[], measurements: readonly Measurement[]): Measurement[] {
    return families.flatMap((family) => this.best(measurements.filter(({ point }) => point.family === family)) ?? []);
  }

  /** Of two points with about the same ratio, the cheaper one is better. */
  private fitness({ value, size }: Measurement): number {
    return Math.log(value + 1e-300) - (this.meter.isRandom ? 0.03 : 0.003) * Math.log(size);
  }

  private best(measurements: readonly Measurement[]): Measurement | undefined {
    return measurements.reduce<Measurement | undefined>(
      (a, b) => (a && this.fitness(a) >= this.fitness(b) ? a : b),
      undefined,
    );
  }

  /** The winner of a noisy search is biased upward, so the best few compete again, and the winner gets new runs. */
  private unbiasedMaximum(
    found: readonly Measurement[],
    { remeasuring, remeasuredFrom = 0, work }: Omit<LevelBudget, 'evaluations'>,
    isGlobal: boolean,
  ): Measurement {
    const best = this.best(found)!;
    if (!(this.meter.isRandom && best.value >= remeasuredFrom)) return best;
    const again = (old: Measurement, purpose: string, target: number): Measurement =>
      this.measure(old.point, old.term, purpose, { target: Math.round(target), most: work }) ?? old;
    const ranked = found.toSorted((a, b) => this.fitness(b) - this.fitness(a));
    const finalists = isGlobal
      ? ranked
          .slice(0, 3)
          .map((measurement) => again(measurement, 'final', clamp(remeasuring / 8 / measurement.size, 8, 48)))
      : [ranked[0]];
    const winner = finalists.reduce((a, b) => (b.value > a.value ? b : a));
    return again(winner, `level ${winner.point.level}`, clamp(remeasuring / winner.size, 16, 256));
  }

  /** Builds a point within the ranges of a level. */
  private pointInBox(profile: Profile, from: Pick<Point, 'family' | 'data'>, level: number, choice: LogChoice): Point {
    const logOf = (coordinate: Coordinate): number => {
      const [low, high] = this.rangeOf(profile, coordinate, level);
      const isOwn = coordinate.key === profile.direction.key;
      if (isOwn && low === high) return low;
      return coordinate.isOptional && !isOwn ? 0 : clamp(choice(coordinate.key, ...coordinate.range(level)), low, high);
    };
    const logs = Object.fromEntries(from.family.coordinates.map((coordinate) => [coordinate.key, logOf(coordinate)]));
    return { family: from.family, data: from.data, level, logs };
  }

  private stretched(profile: Profile, point: Point, level: number): Point {
    return this.pointInBox(profile, point, level, (key) => (point.logs[key] * level) / point.level);
  }

  /**
   * Predicts the maximizer at the next level. Maximizers tend to follow power laws, so their logarithms are
   * extrapolated linearly.
   */
  private continuations(profile: Profile, level: number): Point[] {
    const [last, ...earlier] = profile.maxima
      .slice(-3)
      .map(({ point }) => point)
      .reverse();
    if (!last) return [];
    const extrapolated = earlier
      .filter(({ family }) => family === last.family)
      .map((before) => {
        const factor = (level - last.level) / (last.level - before.level);
        return this.pointInBox(
          profile,
          last,
          level,
          (key) => last.logs[key] + factor * (last.logs[key] - before.logs[key]),
        );
      });
    return [...extrapolated, this.stretched(profile, last, level)];
  }

  private warmStarts(profile: Profile, level: number, isGlobal: boolean): Point[] {
    const last = profile.maxima.at(-1)?.point;
    if (!last) return [];
    const others = this.profiles.flatMap(({ term, maxima }) => (term === profile.term && maxima.at(-1)) || []);
    return [
      this.pointInBox(profile, last, level, (key) => last.logs[key]),
      ...(isGlobal ? [...profile.runnersUp, ...others].map(({ point }) => this.stretched(profile, point, level)) : []),
    ];
  }

  private pick<T>(options: readonly T[]): T {
    return options[this.random.index(options.length)];
  }

  private randomPoint(profile: Profile, family: Family, level: number): Point {
    const data = this.space.randomData(family, this.random);
    return this.pointInBox(profile, { family, data }, level, (key, low, high) => {
      // Beyond the levels of the global search, most horizons are too expensive.
      const top = key === HORIZON && level > BOX_LEVELS ? (high * BOX_LEVELS) / level : high;
      return this.random.index(5) < 3 ? this.pick([low, top, 0]) : low + (top - low) * this.random.uniform();
    });
  }

  /** Moves one or two coordinates: by a random step, to an end of their range, or to a power of a growing quantity. */
  private neighbor(profile: Profile, point: Point, isGlobal: boolean): Point {
    const { random, space } = this;
    const { family, logs, level } = point;
    const free = family.coordinates.filter((coordinate) => {
      const [low, high] = this.rangeOf(profile, coordinate, level);
      return coordinate.key === profile.direction.key ? low < high : !coordinate.isOptional;
    });
    // A scenario that does not scale changes its instance only in the global search, since the constant may depend on
    // it.
    if (Object.keys(point.data).length > 0 && isGlobal && (free.length === 0 || random.index(2) === 0))
      return { ...point, data: space.randomData(family, random, point.data) };
    if (free.length === 0) return point;
    const moved = Array.from({ length: this.pick([1, 1, 2]) }, () => this.pick(free).key);
    const kind = random.uniform();
    const step = random.normal() * this.pick([0.15, 0.5, 1.5]);
    return this.pointInBox(profile, point, level, (key, low, high) => {
      if (!moved.includes(key)) return logs[key];
      if (kind < 0.12) return this.pick([low, high]);
      if (kind < 0.24) return (logs[this.pick(space.directions).key] ?? 0) * this.pick([1, -1, -0.5, 0.5, -2]);
      return logs[key] + step * (key === moved[0] ? 1 : random.sign());
    });
  }
}
