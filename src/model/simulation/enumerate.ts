/** Enumerates all sample paths of a run with finitely many random choices, for exact expectations. */

import { MissingOracleError, UnsupportedError, withoutStackTrace } from '../../common/errors.ts';
import type { Stream, Streams } from '../../numerics/random.ts';
import type { Field, Scalar } from '../../numerics/spaces/space.ts';

/** The probability of a sample path is 1/`outcomes` for its uniform choices, times a factor for each weighted one. */
export interface PathProbability {
  readonly outcomes: number;
  /** Exact numbers, or scalars in the arithmetic of the run. */
  readonly factors: readonly (Scalar | number)[];
}

/** The streams of one sample path. */
export interface PathStreams extends Streams {
  /** Returns a text that two paths share if they have made the same choices so far. */
  history(): string;
}

/** A run has more sample paths than a limit allows. */
export class TooManyPaths extends UnsupportedError {}

/** The probability of a path without choices. */
export const CERTAIN: PathProbability = { outcomes: 1, factors: [] };

/** Computes the probability of a path in the arithmetic of its run, without the rounding error of float64. */
export const pathWeight = (A: Field, { outcomes, factors }: PathProbability): Scalar =>
  factors
    .map((factor) => (typeof factor === 'number' ? A.of(factor) : factor))
    .reduce((weight, factor) => A.mul(weight, factor), A.div(A.of(1), A.of(outcomes)));

/** The number of random paths from which the number of paths is estimated. */
const PROBES = 64;
/** The enumeration is abandoned if the estimate exceeds the limit by this factor. */
const SAFETY_FACTOR = 4;

/**
 * Visits every path of a run whose randomness consists of finite choices, with its probability.
 *
 * The state of a run cannot be cloned, so each path is replayed from the start. The choices are counted through like an
 * odometer, which gets a new wheel whenever the run makes a further choice.
 *
 * @param random - If given, it is used to estimate the number of paths once the tree proves uneven. `run` must then
 * have no side effects other than what `visit` reads.
 * @throws {@link MissingOracleError} if the run samples a continuous variable.
 * @throws {@link TooManyPaths} if it has more than `limit` paths.
 */
export function enumeratePaths(
  limit: number,
  run: (streams: PathStreams) => void,
  visit: (probability: PathProbability) => void,
  random?: Stream,
): void {
  const wheels: Wheel[] = [];
  let firstEstimate: number | undefined;
  for (let paths = 0; ; paths++) {
    if (paths >= limit) throw tooMany(limit);
    // The estimate from the first path must already be within the limit.
    const odometer = new Odometer(wheels, undefined, firstEstimate === undefined ? limit : undefined);
    run(odometer);
    wheels.length = odometer.used;
    const estimate = estimatePathCount(wheels);
    firstEstimate ??= estimate;
    visit({ outcomes: odometer.outcomes, factors: odometer.factors });
    // Advance the odometer: drop the trailing wheels that are at their last choice, and turn the one before them.
    while (wheels.length > 0 && wheels.at(-1)!.choice === wheels.at(-1)!.arity - 1) wheels.pop();
    if (wheels.length === 0) return;
    wheels.at(-1)!.choice++;
    if (random && estimate !== firstEstimate) {
      expectFewer(limit, run, random);
      random = undefined;
    }
  }
}

/** One random choice on a path, among `arity` alternatives. */
interface Wheel {
  readonly arity: number;
  choice: number;
  probabilities?: readonly Scalar[];
}

/** Returns the number of paths if all of them branch like this one. */
function estimatePathCount(wheels: readonly Wheel[]): number {
  return wheels.reduce((all, { arity }) => all * arity, 1);
}

function tooMany(limit: number): TooManyPaths {
  return withoutStackTrace(() => new TooManyPaths(`there are more than ${limit} sample paths`));
}

/**
 * Throws if there appear to be far more paths than the limit. The mean inverse probability of random paths is an
 * unbiased estimate of their number.
 *
 * Source: Knuth, Estimating the efficiency of backtrack programs, 1975.
 */
function expectFewer(limit: number, run: (streams: PathStreams) => void, random: Stream): void {
  let budget = PROBES * SAFETY_FACTOR * limit;
  for (let i = 0; i < PROBES; i++) {
    const wheels: Wheel[] = [];
    run(new Odometer(wheels, (arity) => random.index(arity), budget, limit));
    budget -= estimatePathCount(wheels);
  }
}

/** Random streams that replay given choices, and then make new ones. Opening a stream again repeats its numbers. */
class Odometer implements PathStreams {
  /** The number of wheels that the run has read. */
  used = 0;
  outcomes = 1;
  readonly factors: Scalar[] = [];
  private estimate = 1;
  private readonly wheelsByStream = new Map<string, number[]>();
  private readonly wheels: Wheel[];
  private readonly chooseNew: (arity: number) => number;
  private readonly maxEstimate;
  private readonly limit;

  /** @param maxEstimate - The largest product of a path's arities. Beyond it, more than `limit` paths are reported. */
  constructor(
    wheels: Wheel[],
    chooseNew: (arity: number) => number = () => 0,
    maxEstimate = Number.POSITIVE_INFINITY,
    limit = maxEstimate,
  ) {
    this.wheels = wheels;
    this.chooseNew = chooseNew;
    this.maxEstimate = maxEstimate;
    this.limit = limit;
  }

  of(name: string, index = 0): Stream {
    const key = `${name}#${index}`;
    let positions = this.wheelsByStream.get(key);
    if (!positions) {
      positions = [];
      this.wheelsByStream.set(key, positions);
    }
    let drawCount = 0;
    const choose = (arity: number, probabilities?: readonly Scalar[]): number => {
      const draw = drawCount++;
      const isNew = draw === positions.length;
      if (isNew) positions.push(this.next(arity, probabilities));
      const wheel = this.wheels[positions[draw]];
      if (isNew) wheel.probabilities = probabilities;
      // Coupled runs share their random numbers, which give the same choice only under the same distribution.
      else if (wheel.arity !== arity || String(wheel.probabilities) !== String(probabilities))
        unsupported('one number with two distributions')();
      return wheel.choice;
    };
    const unsupported = (what: string) => (): never => {
      throw withoutStackTrace(() => new MissingOracleError(`sample paths can't be enumerated: ${what} is drawn`));
    };
    return {
      index: (arity) => choose(arity),
      weighted: (probabilities) => choose(probabilities.length, probabilities as Scalar[]),
      sign: () => (choose(2) === 0 ? 1 : -1),
      uniform: unsupported('a uniform number'),
      normal: unsupported('a normal number'),
    };
  }

  history(): string {
    return this.wheels
      .slice(0, this.used)
      .map(({ choice }) => choice)
      .join();
  }

  private next(arity: number, probabilities?: readonly Scalar[]): number {
    const position = this.used++;
    if (position === this.wheels.length) this.wheels.push({ arity, choice: this.chooseNew(arity) });
    this.estimate *= arity;
    if (probabilities) this.factors.push(probabilities[this.wheels[position].choice]);
    else this.outcomes *= arity;
    if (this.estimate > this.maxEstimate) throw tooMany(this.limit);
    return position;
  }
}
