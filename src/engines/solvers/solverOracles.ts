/** Presents the oracles of a run to a solver, as functions of plain arrays. */

import { DefinitionError, formatValue } from '../../common/errors.ts';
import { countWork, WORK_PER_SECOND } from '../../common/work.ts';
import type { MethodContext } from '../../model/definitions/methodContext.ts';
import type { Oracle } from '../../model/problems/oracle.ts';
import { type Stream, watchedStreams } from '../../numerics/random.ts';
import { floatField, floatsOf } from '../../numerics/spaces/float64.ts';
import type { Vector } from '../../numerics/spaces/space.ts';
import { expectDimension } from '../reproduce/problem/penalty.ts';
import { oraclesOf } from './plainOracles.ts';
import type { CallOracles } from './solver.ts';
import { areEqual, entriesOf } from './userSolver.ts';

type Point = ArrayLike<number>;

/**
 * The work of the user's code between two calls of an oracle. A plain loop is a hundred times faster, and a library
 * of tensors is several times slower. Budgets are not timed, so this one number has to serve both.
 */
export const WORK_PER_CALL = 5e-5 * WORK_PER_SECOND;

/** A solver may draw a number for each coordinate. */
const WORK_PER_DRAW = WORK_PER_CALL / 100;

/** A question that was put to an oracle, with its random answer. A number is a list of one entry. */
interface Draw {
  readonly oracle: string;
  readonly argument: readonly number[];
  readonly answer: readonly number[];
}

export class SolverOracles {
  /** Whether a random number has been drawn, by the noise or by the solver. */
  isRandom = false;
  /** Whether the gradient at a finite point was NaN, for which the solver is not to blame. */
  hasFailed = false;
  /** The number of gradients that count as the cost of the method. */
  charged = 0;
  /** The point of the latest gradient. */
  lastQuery: readonly number[];
  private readonly concrete;
  private readonly stream: Stream;
  /** The stream of the solver's own random numbers. */
  private readonly own: Stream;
  private readonly point: Vector;
  private readonly out: Vector;
  private readonly draws: Draw[] = [];
  private interruption?: { readonly error: unknown };
  private readonly context: MethodContext;

  constructor(context: MethodContext) {
    this.context = context;
    this.concrete = context.concrete!;
    const streams = watchedStreams(context.streams, () => (this.isRandom = true));
    this.stream = streams.of('sample');
    this.own = streams.of('solver');
    this.point = context.space.zeros();
    this.out = context.space.zeros();
    this.lastQuery = entriesOf(floatsOf(context.start));
  }

  readonly value = (x: Point): number => this.answer(() => floatField.toNumber(this.context.oracle.value(this.put(x))));

  readonly prox = (x: Point, step: number): number[] => this.answer(() => this.proxOf(this.context.oracle, x, step));

  readonly hessianProduct = (x: Point, v: Point): number[] =>
    this.answer(() => oraclesOf(this.concrete.setup.problem!).hessianProduct(x, v));

  /**
   * Returns the gradients and the random numbers for one call of the solver.
   *
   * @param repeats - Whether it gets the draws of the earlier calls, as long as it asks the same questions.
   * @param isCharged - Whether its gradients count as the cost of the method.
   */
  ofCall({ repeats = false, isCharged = true } = {}): CallOracles {
    const { concrete, own, out, stream } = this;
    const oracle = isCharged ? this.context.oracle : concrete.freeOracle;
    const isStochastic = concrete.setup.noise !== undefined && !concrete.hasExactGradients;
    const replayed = this.replay(repeats);
    const queried = (x: Point, write: (point: Vector) => void): number[] => {
      write(this.put(x));
      this.lastQuery = entriesOf(x);
      const gradient = this.result();
      this.hasFailed ||= gradient.some(Number.isNaN) && this.lastQuery.every(Number.isFinite);
      return gradient;
    };
    const charged = (x: Point, write: (point: Vector) => void): number[] => {
      if (isCharged) this.charged++;
      return queried(x, write);
    };
    const exact = (x: Point): number[] => charged(x, (point) => oracle.gradient(point, out));
    const sampled = (x: Point): number[] =>
      replayed('gradient', x, () => charged(x, (point) => oracle.sample(point, out, stream)));
    const drawn = (name: string, draw: () => number, argument: number[] = []): number =>
      this.answer(() => replayed(name, argument, () => [draw()])[0], WORK_PER_DRAW);
    return {
      gradient: (x) => this.answer(() => (isStochastic ? sampled(x) : exact(x))),
      componentGradient: (i, x) =>
        this.answer(() => queried(x, (point) => oracle.component(componentAt(oracle, i), point, out))),
      componentSample: (i, x) =>
        this.answer(() =>
          replayed(`component ${i}`, x, () =>
            queried(x, (point) => oracle.componentSample(componentAt(oracle, i), point, out, stream)),
          ),
        ),
      random: {
        index: (n) => drawn('index', () => own.index(n), [n]),
        sign: () => drawn('sign', () => own.sign()),
        uniform: () => drawn('uniform', () => own.uniform()),
        normal: () => drawn('normal', () => own.normal()),
      },
    };
  }

  /** After the first question that differs from the recorded one, a call gets new draws, which are not recorded. */
  private replay(repeats: boolean): (oracle: string, argument: Point, draw: () => number[]) => number[] {
    const { draws } = this;
    let isOnPath = repeats;
    let index = 0;
    return (oracle, argument, draw) => {
      const earlier = isOnPath ? draws.at(index++) : undefined;
      isOnPath &&= !earlier || (earlier.oracle === oracle && areEqual(argument, earlier.argument));
      if (earlier && isOnPath) return [...earlier.answer];
      const answer = draw();
      if (isOnPath) draws.push({ oracle, argument: entriesOf(argument), answer: [...answer] });
      return answer;
    };
  }

  /** Returns the largest entry of the gradient. With a penalty, it is that of x - prox(x - gradient). */
  stationarity(x: readonly number[]): number {
    const { freeOracle } = this.concrete;
    freeOracle.gradient(this.put(x), this.out);
    const gradient = this.result();
    const moved = gradient.map((entry, j) => x[j] - entry);
    // Where the proximal map does nothing, x - (x - gradient) would only add a rounding error of the size of x.
    const residual = this.proxOf(freeOracle, moved, 1).map((u, j) => (u === moved[j] ? gradient[j] : x[j] - u));
    return residual.reduce((largest, entry) => Math.max(largest, Math.abs(entry)), 0);
  }

  /** Calls the user's code. The engines end a run by an exception, which that code must not swallow or replace. */
  guarded<Result>(call: () => Result): Result {
    let result: Result;
    try {
      result = call();
    } catch (error) {
      throw this.interruption ? this.interruption.error : error;
    }
    if (this.interruption) throw this.interruption.error;
    return result;
  }

  private answer<Result>(compute: () => Result, work = WORK_PER_CALL): Result {
    try {
      countWork(work);
      return compute();
    } catch (error) {
      this.interruption ??= { error };
      throw error;
    }
  }

  private proxOf(oracle: Oracle, x: Point, step: number): number[] {
    if (!this.concrete.setup.problem!.proximal) return entriesOf(x);
    oracle.prox(this.put(x), floatField.of(step), this.out);
    return this.result();
  }

  private put(x: Point): Vector {
    const entries = floatsOf(this.point);
    entries.set(expectDimension(x, entries.length));
    return this.point;
  }

  private result(): number[] {
    return entriesOf(floatsOf(this.out));
  }
}

/** @throws {@link DefinitionError} unless i is the index of a component. */
function componentAt({ components }: Oracle, i: number): number {
  if (Number.isInteger(i) && i >= 0 && i < components) return i;
  throw new DefinitionError({
    where: 'solver',
    expected: `the index of a component, from 0 to n - 1 = ${components - 1}`,
    received: formatValue(i),
  });
}
