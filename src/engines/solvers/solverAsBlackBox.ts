/** Runs a solver without a problem, so that its steps can be identified. */

import { UnsupportedError } from '../../common/errors.ts';
import { countWork } from '../../common/work.ts';
import type { BlackBox } from '../../model/definitions/methodContext.ts';
import type { Solver } from './solver.ts';
import { WORK_PER_CALL } from './solverOracles.ts';
import { bindSolver, solverSymbols } from './userSolver.ts';

function refuse(name: string): never {
  throw new UnsupportedError(`the solver uses ${name}, which a worst case leaves open`);
}

const draw = (): never => refuse('random numbers');
const NO_DRAWS = { index: draw, sign: draw, uniform: draw, normal: draw };

/** @param supplied - The names that a simulation supplies. The solver must not fall back on a default for them. */
export function solverAsBlackBox(
  solver: Solver,
  scope: Readonly<Record<string, number>>,
  parameters: Readonly<Record<string, unknown>>,
  supplied: readonly string[],
): BlackBox {
  const known = { ...solverSymbols(scope, parameters), hessianProduct: () => refuse('hessianProduct') };
  const get = (target: object, name: string | symbol): unknown =>
    name in target || !supplied.includes(name as string) ? Reflect.get(target, name) : refuse(name as string);
  const guarded: Solver = (gradient, x, steps, problem) =>
    solver(gradient, x, steps, new Proxy(problem, { get }) as never);
  return (start, { gradient, ...oracles }) => {
    const run = bindSolver(guarded, start, scope.T, { ...known, ...oracles }, 'random gradients');
    const counted: typeof gradient = (x) => {
      countWork(WORK_PER_CALL);
      return gradient(x);
    };
    return run(counted, NO_DRAWS);
  };
}
