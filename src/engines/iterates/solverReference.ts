/** Makes a second solver the reference of a comparison, as for a report that a library "differs from PyTorch". */

import { InstanceError, UnsupportedError } from '../../common/errors.ts';
import type { GivenValues } from '../../model/simulation/cases/givenValues.ts';
import { iterateSpacing } from '../solvers/iterateRounding.ts';
import type { Solver } from '../solvers/solver.ts';
import { bindSolver, solverSymbols } from '../solvers/userSolver.ts';
import { type ComparisonProblem, drawingOracles } from './comparisonProblems.ts';
import { firstStep, type Reference, type ReferenceRun, stepAfter } from './referenceRun.ts';

/**
 * @param set - The numbers that both solvers can read from their fourth argument.
 * @throws {@link InstanceError} if a value is a formula.
 */
export function solverReference(solver: Solver, set: GivenValues): Reference {
  const formula = Object.keys(set).find((name) => typeof set[name] !== 'number');
  if (formula)
    throw new InstanceError({ where: formula, problem: 'two solvers are compared on numbers, and not on formulas' });
  const symbolsAt = (T: number, { problem }: ComparisonProblem): object =>
    solverSymbols({ T, d: problem.dim, ...set }, {}, problem);
  return {
    name: solver.name || 'the second solver',
    values: set,
    set,
    rule: [],
    isOwn: true,
    symbolsAt,
    run(on, T, round) {
      const solve = (steps: number) => runOnce(solver, on, steps, symbolsAt(steps, on), round);
      const { points, gradients, samples } = solve(T);
      // A solver that returns only its last iterate is run for each horizon, and gets the same noise each time.
      const all = points.length === T ? points : Array.from({ length: T }, (_, k) => solve(k + 1).points[0]);
      const iterates = [firstStep(on.problem.start)];
      for (const [k, x] of all.entries())
        iterates.push(stepAfter(iterates[k], x, gradients.length === T ? [gradients[k]] : []));
      return { iterates, samples, spacing: iterateSpacing(all) } satisfies ReferenceRun;
    },
    withValue: (name, value) => solverReference(solver, { ...set, [name]: value }),
  };
}

/** @throws {@link UnsupportedError} if the solver calls an oracle that the problem lacks, so that it gets another. */
function runOnce(solver: Solver, on: ComparisonProblem, steps: number, known: object, round = (x: number) => x) {
  const { oracles, samples } = drawingOracles(on);
  const rounded = (x: ArrayLike<number>): number[] => Array.from(x, (entry) => round(entry));
  const gradients: number[][] = [];
  // An exception would not pass through a solver in Python, so the run is finished before it is refused.
  let lacking: string | undefined;
  function requiring<Args extends unknown[], Result>(name: string, has: boolean, oracle: (...args: Args) => Result) {
    return (...args: Args): Result => {
      if (!has) lacking ??= name;
      return oracle(...args);
    };
  }
  const others = {
    value: requiring('exact values', !on.isNoisy, (x: ArrayLike<number>) => round(oracles.value(rounded(x)))),
    prox: requiring('proximal step', on.problem.proximal !== undefined, oracles.prox),
    hessianProduct: requiring('exact Hessian', !on.isNoisy, oracles.hessianProduct),
  };
  const run = bindSolver(solver, on.problem.start, steps, { ...known, ...others }, on.description.join(', '));
  const points = run((x) => {
    gradients.push(rounded(oracles.gradient(rounded(x))));
    return [...gradients.at(-1)!];
  });
  if (lacking) throw new UnsupportedError(`the problem has no ${lacking}`);
  return { points, gradients, samples };
}
