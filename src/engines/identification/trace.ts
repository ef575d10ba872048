/** Runs an optimizer in code with made-up answers of its oracles, and records the points at which it asks. */

import { UnsupportedError } from '../../common/errors.ts';
import { countWork } from '../../common/work.ts';
import type { BlackBox } from '../../model/definitions/methodContext.ts';
import type { Stream } from '../../numerics/random.ts';

export type Point = readonly number[];

/** A call without a step size asks for a gradient, and one with a step size for a proximal step. */
export interface Call {
  readonly at: Point;
  readonly answer: Point;
  readonly step?: number;
}

export interface Trace {
  readonly start: Point;
  readonly calls: readonly Call[];
  /** x_1, ..., x_T, or only x_T. */
  readonly iterates: readonly Point[];
}

/** Answers the call with a given number, from 1. */
export type Answers = (at: Point, number: number, isProx: boolean) => Point;

/** More calls belong to a search, which made-up answers may never end. */
const MAX_CALLS_PER_STEP = 8;
/** The work of the user's code and of the analysis, for each coordinate of a call. */
const WORK_PER_ENTRY = 10;

export function refuse(reason: string): never {
  throw new UnsupportedError(`the method is code, and ${reason}`);
}

/** The points of the calls, and then the iterates. */
export const pointsOf = ({ calls, iterates }: Trace): Point[] => [...calls.map(({ at }) => at), ...iterates];

/** The runs of some code with fixed parameters and a fixed horizon. */
export class Tracer {
  private readonly code: BlackBox;
  readonly horizon: number;
  readonly random: Stream;

  constructor(code: BlackBox, horizon: number, random: Stream) {
    this.code = code;
    this.horizon = horizon;
    this.random = random;
  }

  /** Makes a run whose initial point and answers are independent Gaussian vectors, each times a `size`. */
  onRandom(dimension: number, size = () => 1): Trace {
    const draw = (): Point => this.draw(dimension, size());
    return this.trace(draw(), draw);
  }

  draw(dimension: number, size = 1): Point {
    return Array.from({ length: dimension }, () => size * this.random.normal());
  }

  /**
   * The answers belong to no function, so the code may rightly reject them. It then does so again, unlike after an
   * interruption such as a timeout, whose error is passed on.
   *
   * @throws {@link UnsupportedError} if the code rejects the answers.
   */
  trace(start: Point, answers: Answers): Trace {
    const given: Point[] = [];
    const values: number[] = [];
    const run = (): Trace =>
      this.run(
        start,
        (at, number, isProx) => (given[number] ??= answers(at, number, isProx)),
        (number) => (values[number] ??= this.random.normal()),
      );
    try {
      return run();
    } catch (error) {
      if (error instanceof UnsupportedError) throw error;
      try {
        run();
      } catch {
        refuse('it fails on random gradients');
      }
      throw error;
    }
  }

  private run(start: Point, answers: Answers, values: (number: number) => number): Trace {
    const calls: Call[] = [];
    let count = 0;
    const countCall = (): number =>
      ++count > MAX_CALLS_PER_STEP * (this.horizon + 1) ? refuse('it calls its oracles too often') : count;
    function ask(x: ArrayLike<number>, step?: number): number[] {
      countCall();
      countWork(WORK_PER_ENTRY * start.length);
      const at = Array.prototype.slice.call(x);
      const answer = answers(at, calls.length + 1, step !== undefined);
      calls.push({ at, answer, step });
      return answer.slice();
    }
    const iterates = this.code(start, { gradient: (x) => ask(x), prox: ask, value: () => values(countCall()) });
    return { start, calls, iterates };
  }
}
