/**
 * Gets x_1, x_2, ... one at a time from a solver, which owns its loop. For the horizon T = 3, these calls are made:
 *
 *     the solver       x_1                   x_2                   x_3
 *     yields           solver(3).next()      next()                next()
 *     returns a list   solver(3)[0]          [1]                   [2]
 *     returns x_T      solver(3), solver(1)  solver(2)             the result of solver(3)
 *
 * The shorter runs get the random numbers of the first. Together they take quadratic time, so a test avoids them. If
 * the solver asks for the gradient at its iterates, as most do, it reads them there. Otherwise it compares only some.
 * An excess is always confirmed with the point that the solver returns.
 */

import { UnsupportedError } from '../../common/errors.ts';
import type { MethodContext } from '../../model/definitions/methodContext.ts';
import { expectDimension } from '../reproduce/problem/penalty.ts';
import type { CallOracles, Iterates } from './solver.ts';
import type { SolverForm } from './solverForm.ts';
import type { SolverOracles } from './solverOracles.ts';
import { areEqual, copyIterates, entriesOf, padIterates } from './userSolver.ts';

type Point = readonly number[];

export interface IterateSource {
  /** Returns x_k, for k = 1, 2, ... in turn, or undefined if it is not known. */
  next(k: number): Point | undefined;
  /** The fraction of the gradients so far that the first k iterations have cost, if the solver runs ahead. */
  readonly share?: (k: number) => number;
}

/** One run of a method, as far as its iterates depend on it. */
export interface SolverCall extends Pick<NonNullable<MethodContext['concrete']>, 'need' | 'usesHorizon'> {
  readonly form: SolverForm;
  readonly oracles: SolverOracles;
  readonly start: Point;
  readonly horizon: number;
  solve(oracles: CallOracles, steps: number): Iterates;
}

export const iterateSource = (call: SolverCall): IterateSource =>
  call.form.returns === 'generator' ? fromGenerator(call) : fromRuns(call);

function fromGenerator({ form, oracles, start, horizon, solve }: SolverCall): IterateSource {
  let iterator: Iterator<ArrayLike<number>>;
  let latest = start;
  function pull(k: number): Point {
    if (k === 1) iterator = (solve(oracles.ofCall(), horizon) as Iterable<ArrayLike<number>>)[Symbol.iterator]();
    if (k === 1 && form.hasStart) iterator.next();
    const { done, value } = iterator.next();
    if (!done) latest = entriesOf(expectDimension(value, start.length, 'iterate'));
    // The generator may release its resources in a `finally` block.
    if (k === horizon) iterator.return?.();
    return latest;
  }
  return { next: (k) => oracles.guarded(() => pull(k)) };
}

/** A longer horizon is mostly a limit that the run does not reach. It is approached by doubling, from `first` on. */
const LONG_RUN = { horizon: 2 ** 17, first: 1024 };

/** Where any iterations will do, shorter runs give all of the first `count`, and then one for each factor `growth`. */
const SHORTER_RUNS = { count: 12, growth: 1.25 };

/**
 * The iterations of all shorter runs together. After `agreeing` of them have ended at the points of the gradients,
 * those points are used. Otherwise the solver is refused after `most`.
 */
const REPEATED = { agreeing: 1e5, most: 2e7 };

/** The points of the gradients are kept up to this number of entries. */
const MAX_ENTRIES = 2e7;

function fromRuns(call: SolverCall): IterateSource {
  const { form, oracles, start, horizon, need } = call;
  const isLong = horizon > LONG_RUN.horizon;
  const isLastOnly = form.returns === 'last iterate';
  const repeats = isLong || isLastOnly;
  const longest = { steps: 0, gradients: 0, iterates: [] as Point[], queries: [] as Point[], lastQuery: start };
  const shorter = { latest: 0, total: 0 };

  function iteratesOf(ofCall: CallOracles, steps: number): Point[] {
    const returned = oracles.guarded(() => call.solve(ofCall, steps));
    const points = copyIterates(returned, start.length, steps);
    if (isLastOnly) return [points.at(-1) ?? start];
    return padIterates(points.slice(Number(form.hasStart && points.length > 1)), start, steps);
  }

  function lengthen(): void {
    const steps = isLong ? Math.min(horizon, Math.max(LONG_RUN.first, 2 * longest.steps)) : horizon;
    const keepsQueries = isLastOnly && form.queriesIterates && steps * start.length <= MAX_ENTRIES;
    const ofCall = oracles.ofCall({ repeats });
    const queries: Point[] = [];
    longest.gradients = 0;
    function gradient(x: ArrayLike<number>): number[] {
      longest.gradients++;
      if (keepsQueries) queries.push(entriesOf(x));
      return ofCall.gradient(x);
    }
    longest.iterates = iteratesOf({ ...ofCall, gradient }, steps);
    longest.steps = steps;
    longest.lastQuery = oracles.lastQuery;
    // An early stop or a line search changes their number.
    longest.queries = [steps, steps + 1].includes(queries.length) ? queries : [];
  }

  function earlierIterate(k: number): Point | undefined {
    const purpose = need(k);
    if (purpose === 'none') return undefined;
    if (longest.queries[k] && (purpose !== 'row' || shorter.total > REPEATED.agreeing)) return longest.queries[k];
    if (purpose === 'history' && form.dependsOnSteps) refuse('the claim is about all iterates of one run');
    // The parameters and the bound belong to the horizon T, and a shorter run to another one.
    if (form.dependsOnSteps && call.usesHorizon) return undefined;
    if (purpose === 'sample' && k > SHORTER_RUNS.count && k < SHORTER_RUNS.growth * shorter.latest) return undefined;
    return runShorter(k);
  }

  function runShorter(k: number): Point {
    shorter.latest = k;
    shorter.total += k;
    if (shorter.total > REPEATED.most) refuse('it would have to be run too often');
    const [point] = iteratesOf(oracles.ofCall({ repeats, isCharged: false }), k);
    if (!areEqual(longest.queries[k] ?? [], point)) longest.queries = [];
    return point;
  }

  return {
    next(k) {
      if (k > longest.steps) lengthen();
      if (!isLastOnly) return longest.iterates[k - 1];
      if (k < longest.steps) return earlierIterate(k);
      oracles.lastQuery = longest.lastQuery;
      return longest.iterates[0];
    },
    share: (k) => (oracles.charged === 0 ? 1 : (longest.gradients * k) / longest.steps / oracles.charged),
  };
}

function refuse(reason: string): never {
  throw new UnsupportedError(
    `the solver returns only its last iterate, but ${reason}`,
    'Make it a generator with function*, and yield each iterate',
  );
}
