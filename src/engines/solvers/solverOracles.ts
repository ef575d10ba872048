/** Presents the oracles of a run to a solver, as functions of plain arrays. */

import { countWork, WORK_PER_SECOND } from '../../common/work.ts';
import type { MethodContext } from '../../model/definitions/methodContext.ts';
import type { Oracle } from '../../model/problems/oracle.ts';
import { type Stream, watchedStreams } from '../../numerics/random.ts';
import { floatField, floatsOf } from '../../numerics/spaces/float64.ts';
import type { Vector } from '../../numerics/spaces/space.ts';
import { expectDimension } from '../reproduce/problem/penalty.ts';
import { oraclesOf } from './plainOracles.ts';
import { areEqual, entriesOf } from './userSolver.ts';

type Point = ArrayLike<number>;

/**
 * The work of the user's code between two calls of an oracle. A plain loop is a hundred times faster, and a library
 * of tensors is several times slower. Budgets are not timed, so this one number has to serve both.
 */
export const WORK_PER_CALL = 5e-5 * WORK_PER_SECOND;

export class SolverOracles {
  /** Whether a gradient has had noise. */
  isRandom = false;
  /** Whether the gradient at a finite point was NaN, for which the solver is not to blame. */
  hasFailed = false;
  /** The number of gradients that count as the cost of the method. */
  charged = 0;
  /** The point of the latest gradient. */
  lastQuery: readonly number[];
  private readonly concrete;
  private readonly stream: Stream;
  private readonly point: Vector;
  private readonly out: Vector;
  private readonly samples: { readonly x: readonly number[]; readonly gradient: readonly number[] }[] = [];
  private interruption?: { readonly error: unknown };
  private readonly context: MethodContext;

  constructor(context: MethodContext) {
    this.context = context;
    this.concrete = context.concrete!;
    this.stream = watchedStreams(context.streams, () => (this.isRandom = true)).of('sample');
    this.point = context.space.zeros();
    this.out = context.space.zeros();
    this.lastQuery = entriesOf(floatsOf(context.start));
  }

  readonly value = (x: Point): number => this.answer(() => floatField.toNumber(this.context.oracle.value(this.put(x))));

  readonly prox = (x: Point, step: number): number[] => this.answer(() => this.proxOf(this.context.oracle, x, step));

  readonly hessianProduct = (x: Point, v: Point): number[] =>
    this.answer(() => oraclesOf(this.concrete.setup.problem!).hessianProduct(x, v));

  /**
   * Returns the gradient for one call of the solver.
   *
   * @param repeats - Whether it gets the noise of the earlier calls, as long as it asks at the same points.
   * @param isCharged - Whether its gradients count as the cost of the method.
   */
  gradient({ repeats = false, isCharged = true } = {}): (x: Point) => number[] {
    const { samples, concrete } = this;
    const oracle = isCharged ? this.context.oracle : concrete.freeOracle;
    const isStochastic = concrete.setup.noise !== undefined && !concrete.hasExactGradients;
    let isOnPath = repeats && isStochastic;
    let index = 0;
    return (x) =>
      this.answer(() => {
        const earlier = isOnPath ? samples.at(index++) : undefined;
        isOnPath &&= !earlier || areEqual(x, earlier.x);
        if (earlier && isOnPath) return [...earlier.gradient];
        if (isCharged) this.charged++;
        if (isStochastic) oracle.sample(this.put(x), this.out, this.stream);
        else oracle.gradient(this.put(x), this.out);
        this.lastQuery = entriesOf(x);
        const gradient = this.result();
        this.hasFailed ||= gradient.some(Number.isNaN) && this.lastQuery.every(Number.isFinite);
        if (isOnPath) samples.push({ x: this.lastQuery, gradient: [...gradient] });
        return gradient;
      });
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

  private answer<Result>(compute: () => Result): Result {
    try {
      countWork(WORK_PER_CALL);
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
