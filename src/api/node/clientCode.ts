/** Turns the callbacks of a client of `serve` into a solver and a bound. */

import { countWork, WORK_PER_SECOND } from '../../common/work.ts';
import type { BoundFunction } from '../../engines/solvers/boundFunction.ts';
import type { Iterates, Solver } from '../../engines/solvers/solver.ts';

/** Only an argument of a callback can be a function. The client asks for each symbol, so that its use is noticed. */
export function remoteSolver(solve: (...args: unknown[]) => Iterates, stopsAt?: number, title = ''): Solver {
  if (typeof solve !== 'function') return solve;
  const solver: Solver = (gradient, start, steps, problem) => {
    const { value, prox, hessianProduct, schedule, componentGradient, componentSample, random } = problem;
    const symbol = (name: string) => problem[name] ?? Object.keys(problem);
    const shape = 'shapes' in problem && problem.shapes.length === 1 ? problem.shapes[0] : null;
    // A short call has its vector first. The client draws its random numbers itself, from one seed.
    const ofComponents = [componentGradient, componentSample].map((oracle) => (x: number[], i: number) => oracle(i, x));
    const seed = (): number => random.index(2 ** 32);
    return solve(gradient, start, steps, shape, symbol, value, prox, hessianProduct, schedule, ...ofComponents, seed);
  };
  // A report would name the solver after this variable.
  return Object.defineProperties(solver, { name: { value: title }, stopsAt: { value: stopsAt } });
}

/** The work that a value of the bound counts, with its part of a message. */
const CALLBACK_WORK = 5e-5 * WORK_PER_SECOND;

/** A run compares its iterations in turn, so one message asks for as many more as it has had, within these limits. */
const AHEAD = { least: 24, most: 1024 };

/**
 * @param symbols - The names of the function's arguments.
 * @param takesCount - Whether the function also takes a count, and lists the bounds of up to so many iterations from k.
 */
export function remoteBound(
  bound: (values: object, count?: number) => number | number[],
  symbols: readonly string[],
  takesCount = false,
): BoundFunction {
  const others = symbols.filter((name) => name !== 'k');
  const known = new Map<string, Map<number, number>>();
  return (all) => {
    countWork(CALLBACK_WORK);
    const k = others.length < symbols.length ? all.k : Number.NaN;
    const byIteration = known.getOrInsertComputed(String(others.map((name) => all[name])), () => new Map());
    if (!byIteration.has(k)) {
      const values = Object.fromEntries(symbols.map((name) => [name, all[name]]));
      const isInTurn = k === 1 || (k > 1 && byIteration.has(k - 1));
      const left = 'T' in values ? Math.max(1, values.T - k + 1) : Infinity;
      const count = isInTurn ? Math.min(Math.max(AHEAD.least, k), AHEAD.most, left) : 1;
      const bounds = takesCount ? (bound(values, count) as number[]) : [bound(values) as number];
      for (const [i, value] of bounds.entries()) byIteration.set(k + i, value);
    }
    return byIteration.get(k)!;
  };
}
