/** Finds out how a solver reports its iterates, from a few short runs on a quadratic. */

import { DefinitionError } from '../../common/errors.js';
import { withoutCounting } from '../../common/work.js';
import { iterateSpacing } from './iterateRounding.js';
import {
  copyIterates,
  entriesOf,
  hasStart,
  isLazy,
  type Solver,
  type SolverProblem,
  SymbolReader,
} from './userSolver.js';

export interface SolverForm {
  readonly returns: 'generator' | 'list' | 'last iterate';
  /** Whether its first point is x_0. */
  readonly hasStart: boolean;
  /** Whether a shorter run is not the beginning of a longer one, as with the step size 1/sqrt(steps). */
  readonly dependsOnSteps: boolean;
  /** Whether it asks for the gradient at each iterate, and nowhere else. */
  readonly queriesIterates: boolean;
  /** The relative rounding error of its iterates. */
  readonly spacing: number;
}

const curvature = (j: number): number => 1 / (3 + j);
const gradientAt = (x: ArrayLike<number>): number[] => Array.from(x, (entry, j) => curvature(j) * entry);

/** The oracles of the quadratic, besides its gradient. */
export const TRIAL_ORACLES = {
  value: (x: ArrayLike<number>) => gradientAt(x).reduce((sum, entry, j) => sum + (entry * x[j]) / 2, 0),
  prox: (x: ArrayLike<number>) => entriesOf(x),
  hessianProduct: (_: ArrayLike<number>, v: ArrayLike<number>) => gradientAt(v),
};

/** Runs a solver on the quadratic. No entry of the initial point is a float32. */
export function runTrial(solver: Solver, symbols: object, dimension: number, steps: number) {
  const start = Array.from({ length: dimension }, (_, j) => (j % 2 === 0 ? Math.PI : -Math.E));
  const queries: number[][] = [];
  function gradient(x: ArrayLike<number>): number[] {
    queries.push(entriesOf(x));
    return gradientAt(x);
  }
  const returned = solver(gradient, [...start], steps, symbols as SolverProblem);
  const points = copyIterates(returned, dimension, steps);
  return { points, queries, isLazy: isLazy(returned), hasStart: hasStart(points, start, steps, !isLazy(returned)) };
}

/**
 * @param known - The constants and parameters of a test case.
 * @throws {@link DefinitionError} if the solver has randomness or a state of its own. A counterexample would then be
 *   taken for a rounding error, and an exact expectation would miss that randomness.
 */
export function findForm(solver: Solver, known: object, dimension: number): SolverForm {
  const { symbols } = new SymbolReader({ ...known, ...TRIAL_ORACLES });
  const trial = (steps: number) => withoutCounting(() => runTrial(solver, symbols, dimension, steps));
  const long = trial(4);
  if (String(long.points) !== String(trial(4).points))
    throw new DefinitionError({
      where: 'solver',
      problem: 'it returned different iterates for the same gradients',
      advice: 'Reset its state at the start of each run, and take all randomness from the gradient that it receives.',
    });
  const short = trial(3);
  return {
    returns: long.isLazy ? 'generator' : long.points.length === 1 ? 'last iterate' : 'list',
    hasStart: trial(1).hasStart,
    dependsOnSteps: short.queries.some((x, i) => String(x) !== String(long.queries[i])),
    queriesIterates: String(short.points.at(-1)) === String(long.queries[3]),
    spacing: long.points.length > 0 ? iterateSpacing(long.points) : Number.EPSILON,
  };
}
