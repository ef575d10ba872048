/** The arguments of the user's solver, and the validation of its results. */

import {
  DefinitionError,
  type ErrorFacts,
  formatValue,
  InstanceError,
  unsupportedOperation,
} from '../../common/errors.ts';
import { ownValue } from '../../common/records.ts';
import { shownShapes } from '../../model/problems/oracles/matrixShapes.ts';
import type { Problem } from '../../model/problems/problem.ts';
import { stream } from '../../numerics/random.ts';
import { unlessRejected } from '../reproduce/experiment/experiment.ts';
import { expectDimension } from '../reproduce/problem/penalty.ts';
import { callSolver, isLazy } from './callSolver.ts';
import type { Oracles } from './plainOracles.ts';
import type { Iterates, Solver, SolverDraws, SolverFunctions } from './solver.ts';

/** The default of `stopsAt`, as in SciPy. */
const STOPS_AT = 1e-5;

/**
 * Returns the largest entry of a gradient at which a solver may stop. The solver rounds that entry in its own way,
 * perhaps to float32, so an entry that equals `stopsAt` up to rounding must count as small.
 *
 * @throws {@link DefinitionError} if `stopsAt` is negative, or not a finite number.
 */
export function stoppingLimit(solver: Solver): number {
  const stopsAt = solver.stopsAt ?? STOPS_AT;
  if (Number.isFinite(stopsAt) && stopsAt >= 0) return (1 + 1e-6) * stopsAt;
  throw new DefinitionError({
    where: 'solver.stopsAt (stops_at in Python)',
    expected: 'a finite number >= 0, such as 1e-5',
    received: formatValue(stopsAt),
  });
}

/** Methods of the library are callable too, but have `init`. */
export const isSolver = (value: unknown): value is Solver => typeof value === 'function' && !('init' in value);

/** One run, which returns x_1, ..., x_T or only x_T. */
export type SolverRun = (gradient: Oracles['gradient'], random?: SolverDraws['random']) => number[][];

const lackingComponent = unsupportedOperation('the solver asks for a component of a finite sum');

/**
 * Fixes all arguments of a solver but the gradient. By default, all runs get the same random numbers. A run throws an
 * {@link InstanceError} if its result has a wrong shape.
 */
export function bindSolver(
  solver: Solver,
  start: readonly number[],
  steps: number,
  known: object,
  title: string,
): SolverRun {
  return (gradient, random = stream('solver')) => {
    const reader = new SymbolReader(known);
    const oracles = { gradient, random, componentGradient: lackingComponent, componentSample: lackingComponent };
    const returned = callSolver(solver, oracles, [...start], steps, reader.symbols, () => title);
    const points = copyIterates(returned, start.length, steps);
    if (points.some((x) => x.some(Number.isNaN))) reader.expectNoneMissing();
    if (points.length === 1) return points;
    return padIterates(points.slice(Number(hasStart(points, start, steps, !isLazy(returned)))), start, steps);
  };
}

/** `Array.from` is several times slower. */
export function entriesOf(x: ArrayLike<number>): number[] {
  const entries: number[] = [];
  for (let j = 0; j < x.length; j++) entries.push(x[j]);
  return entries;
}

export const areEqual = (x: ArrayLike<number>, y: readonly number[]): boolean => y.every((entry, j) => entry === x[j]);

/**
 * Copies the points that a solver has returned, which are at most x_0, ..., x_T.
 *
 * @throws {@link InstanceError} if they have a wrong shape.
 */
export function copyIterates(returned: Iterates, dimension: number, steps: number): number[][] {
  const copy = (x: ArrayLike<number>): number[] => entriesOf(expectDimension(x, dimension, 'iterate'));
  if (isLazy(returned)) {
    // A generator need not end, and may go on to change the array that it has yielded.
    const taken: number[][] = [];
    const iterator = returned[Symbol.iterator]();
    let next = iterator.next();
    while (!next.done && taken.push(copy(next.value)) <= steps) next = iterator.next();
    iterator.return?.();
    if (next.done && next.value?.length === dimension && !areEqual(next.value, taken.at(-1) ?? [Number.NaN]))
      rejectShape('it returns a point that it has not yielded', 'Yield the points that the claim is about.');
    return taken;
  }
  const expected = `the last iterate, or a list of up to ${steps} iterates`;
  if (!(returned?.length >= 0)) throw new InstanceError({ where: 'solver', expected, received: formatValue(returned) });
  if (typeof returned[0] === 'number') return [copy(returned)];
  const list = Array.from(returned as unknown as ArrayLike<ArrayLike<number>>);
  if (list.length > steps + 1)
    throw new InstanceError({ where: 'solver', expected, received: `${list.length} iterates` });
  // A solver that works in place and lists its array in every iteration has kept only the last iterate.
  const isOneArray = list.slice(list.length > 2 ? 1 : 0).every((x) => x === list.at(-1));
  return (isOneArray ? list.slice(-1) : list).map(copy);
}

export function rejectShape(problem: string, advice: string): never {
  throw new DefinitionError({ where: 'solver', problem, advice });
}

/** Tests whether the first of some points is x_0, and not an x_1 that has failed to move. */
export function hasStart(points: readonly number[][], start: readonly number[], steps: number, isList: boolean) {
  // A solver that works in place may have overwritten the first entry of its list.
  if (isList && points.length > steps) return true;
  return points.length !== steps && areEqual(points[0]?.map(Math.fround) ?? [], start.map(Math.fround));
}

/** Returns x_1, ..., x_T from the points after x_0. A solver that has stopped early stays at its last point. */
export const padIterates = (moved: readonly number[][], start: readonly number[], steps: number): number[][] =>
  Array.from({ length: steps }, (_, i) => moved[i] ?? moved.at(-1) ?? [...start]);

/**
 * Returns what a solver can read of a theorem, apart from the oracles.
 *
 * @param scope - The constants and the parameters of the theorem. Those that only the tests use are left out.
 * @param parameters - Those of its method. A schedule is a function of k, or without an argument if it is constant.
 */
export function solverSymbols(scope: object, parameters: Readonly<Record<string, unknown>>, problem?: Problem): object {
  function schedule(name: string, k: number): unknown {
    const value = ownValue(parameters, name) ?? Reflect.get(scope, name);
    if (value !== undefined) return typeof value === 'function' ? value(k) : value;
    throw new DefinitionError({
      where: 'schedule',
      problem: `the method has no parameter ${formatValue(name)}`,
      advice: `Its parameters are: ${Object.keys(parameters).join(', ') || 'none'}.`,
    });
  }
  const isConstant = (name: string): boolean => !(Object(parameters[name]).length > 0);
  const constants = Object.keys(parameters).filter(isConstant);
  const stated = Object.entries(scope).filter(([name]) => /^[^@#.]*$/.test(name));
  const shapes = problem && shownShapes(problem);
  const symbols = Object.fromEntries([...constants.map((name) => [name, schedule(name, 0)]), ...stated]);
  return { ...symbols, ...(shapes && { shapes }), schedule };
}

/** Hands symbols to a solver, and notes which of them it reads. It may have defaults for missing ones. */
export class SymbolReader {
  readonly symbols: object;
  private readonly missing = new Set<string>();
  private readonly known: object;

  /** @param read - Receives the name of each symbol that is read. */
  constructor(known: object, read?: Set<string>) {
    this.known = known;
    const get = (target: object, name: string | symbol): unknown => {
      if (typeof name === 'string' && name !== 'toJSON') (name in target ? read : this.missing)?.add(name);
      return Reflect.get(target, name);
    };
    const { schedule } = known as SolverFunctions;
    const noting: typeof schedule = (name, k) => {
      read?.add(name);
      return schedule(name, k);
    };
    this.symbols = new Proxy({ ...known, schedule: noting }, { get });
  }

  /** @throws {@link DefinitionError} if the code has read a missing symbol, which explains a NaN. */
  expectNoneMissing(): void {
    if (this.missing.size === 0) return;
    const [first] = this.missing;
    const changes = unlessRejected(() => (this.known as SolverFunctions).schedule(first, 0)) !== undefined;
    throw new MissingSymbolError(first, {
      where: 'solver',
      problem: `it returned NaN, and there is no value for ${[...this.missing].join(' and ')}`,
      advice: changes
        ? `The method's ${first} changes with k, so call schedule('${first}', k).`
        : `It receives ${Object.keys(this.known).join(', ')}.`,
    });
  }
}

/** A solver has read a symbol that its problem does not have. */
export class MissingSymbolError extends DefinitionError {
  readonly symbol: string;

  constructor(symbol: string, facts: ErrorFacts) {
    super(facts);
    this.symbol = symbol;
  }
}
