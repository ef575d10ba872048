/** Calls the user's solver, and stops it if it keeps asking its oracles without producing an iterate. */

import { BoundlabError, DefinitionError, formatValue } from '../../common/errors.ts';
import { formatCount, formatNumber, formatValues } from '../../common/layout.ts';
import { MATRIX_PROBLEMS } from '../../model/problems/oracles/matrixShapes.ts';
import type { CallOracles, Iterates, Solver, SolverProblem } from './solver.ts';

/**
 * The calls of the oracles that a solver may make before its next iterate. One that returns its iterates at the end
 * gets `perStep` more for each step, which is enough to halve a step size down to the smallest float64 in each.
 */
const MAX_CALLS = { first: 2e5, perStep: 2500 };

const ORACLES: readonly (string | symbol)[] = [
  'value',
  'prox',
  'hessianProduct',
  'componentGradient',
  'componentSample',
];

/** The number of coordinates of a point that an error message lists. */
const LISTED = 6;

/** Tests for iterates that are computed on demand. */
export const isLazy = (returned: Iterates): returned is Iterable<ArrayLike<number>> =>
  Symbol.iterator in Object(returned) && !('length' in Object(returned));

/** A solver does not return. No search skips this error, unlike that of a formula which overflows. */
class EndlessSolverError extends BoundlabError {}

/**
 * @param start - The solver may overwrite it.
 * @param describe - Names the problem for an error message.
 * @throws {@link BoundlabError} if the solver is asynchronous, or exceeds the limit on calls.
 */
export function callSolver(
  solver: Solver,
  { gradient, ...draws }: CallOracles,
  start: number[],
  steps: number,
  symbols: object,
  describe: () => string = () => 'a quadratic that shows the form of its result',
): Iterates {
  const initial = start.slice(0, LISTED + 1);
  let limit = MAX_CALLS.first + MAX_CALLS.perStep * steps;
  let calls = 0;
  const counted =
    (oracle: (...args: never[]) => unknown) =>
    (...args: never[]): never => {
      if (++calls <= limit) return oracle(...args) as never;
      throw new EndlessSolverError({
        where: 'solver',
        problem:
          `it has called its oracles ${formatCount(limit)} times without an iterate, on ${describe()}, ` +
          `with x_0 = ${formatPoint(initial)} and steps = ${steps}. The last call was at ${formatPoint(args[Number(typeof args[0] === 'number')])}`,
        advice: 'Limit its inner loops. At a minimizer, for example, a line search finds no decrease.',
      });
    };
  let lacksShapes = false;
  function get(target: object, name: string | symbol): unknown {
    lacksShapes ||= name === 'shapes' && !(name in target);
    const owner = Object.hasOwn(draws, name) ? draws : target;
    return ORACLES.includes(name) && name in owner ? counted(Reflect.get(owner, name)) : Reflect.get(owner, name);
  }
  /** A solver may have a default for the shapes, so only its failure shows that it needs them. */
  function explained<T>(action: () => T): T {
    try {
      return action();
    } catch (error) {
      if (!(lacksShapes && error instanceof TypeError)) throw error;
      const advice = `Declare x_0 ∈ ℝ^(m x n) in the theorem. For run: ${MATRIX_PROBLEMS}`;
      throw new DefinitionError({ where: 'solver', problem: 'it reads shapes, but the points are vectors', advice });
    }
  }
  const problem = new Proxy(symbols, { get }) as SolverProblem;
  const returned = explained(() => solver(counted(gradient), start, steps, problem));
  expectSynchronous(returned);
  if (!isLazy(returned)) return returned;
  limit = MAX_CALLS.first;
  const iterator = returned[Symbol.iterator]();
  function next(): IteratorResult<ArrayLike<number>> {
    calls = 0;
    return explained(() => iterator.next());
  }
  return { [Symbol.iterator]: () => ({ next, return: iterator.return?.bind(iterator) }) };
}

/** Describes a test case by the symbols that are numbers. */
export const describeSymbols = (symbols: object): string =>
  formatValues(Object.fromEntries(Object.entries(symbols).filter(([, value]) => typeof value === 'number')));

function formatPoint(x: ArrayLike<number>): string {
  if (!(x?.length >= 0)) return formatValue(x);
  const entries = Array.from(x).slice(0, LISTED);
  return `[${entries.map((entry) => formatNumber(entry)).join(', ')}${x.length > LISTED ? ', ...' : ''}]`;
}

/** @throws {@link DefinitionError} if the result of a solver has to be awaited. */
function expectSynchronous(returned: unknown): void {
  if (!(returned instanceof Promise || Symbol.asyncIterator in Object(returned))) return;
  // Nobody waits for the rest of that run.
  if (returned instanceof Promise) returned.catch(() => {});
  throw new DefinitionError({
    where: 'solver',
    problem: 'it returned a promise, but it must be synchronous',
    advice: 'Remove async and await. In TensorFlow.js, write x.arraySync() for await x.array().',
  });
}
