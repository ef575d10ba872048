/** Finds out how a solver reports its iterates, from a few short runs on a quadratic. */

import { DefinitionError } from '../../common/errors.ts';
import { formatCount, plural } from '../../common/layout.ts';
import { withoutCounting } from '../../common/work.ts';
import { FLOAT32_SPACING } from '../../model/simulation/tolerances.ts';
import { stream } from '../../numerics/random.ts';
import { callSolver, isLazy } from './callSolver.ts';
import { iterateSpacing } from './iterateRounding.ts';
import type { Solver } from './solver.ts';
import { areEqual, copyIterates, entriesOf, hasStart, rejectShape, SymbolReader } from './userSolver.ts';

export interface SolverForm {
  readonly returns: 'generator' | 'list' | 'last iterate';
  /** Whether it returns no point at all. */
  readonly isEmpty: boolean;
  /** Whether its first point is x_0. */
  readonly hasStart: boolean;
  /** Whether its points are those of its gradients, so that it seems to record each iterate before the step. */
  readonly lacksLast: boolean;
  /** Whether its first iterate is x_0, as if it recorded each point before the step. */
  readonly repeatsStart: boolean;
  /** Whether a shorter run is not the beginning of a longer one, as with the step size 1/sqrt(steps). */
  readonly dependsOnSteps: boolean;
  /** Whether it asks for the gradient at each iterate, and nowhere else. */
  readonly queriesIterates: boolean;
  /** The relative rounding error of its iterates. */
  readonly spacing: number;
}

/** A random choice among four iterates is the same in two runs too often. */
const REPETITIONS = 10;

const curvature = (j: number): number => 1 / (3 + j);
const gradientAt = (x: ArrayLike<number>): number[] => Array.from(x, (entry, j) => curvature(j) * entry);

/** The oracles of the quadratic, besides its gradient. */
export const TRIAL_ORACLES = {
  value: (x: ArrayLike<number>) => gradientAt(x).reduce((sum, entry, j) => sum + (entry * x[j]) / 2, 0),
  prox: (x: ArrayLike<number>) => entriesOf(x),
  hessianProduct: (_: ArrayLike<number>, v: ArrayLike<number>) => gradientAt(v),
};

/**
 * Runs a solver on the quadratic. No entry of the initial point is a float32.
 *
 * @param factor - Multiplies the gradients.
 */
export function runTrial(solver: Solver, symbols: object, dimension: number, steps: number, factor = 1) {
  const start = Array.from({ length: dimension }, (_, j) => (j % 2 === 0 ? Math.PI : -Math.E));
  const queries: number[][] = [];
  function gradient(x: ArrayLike<number>): number[] {
    queries.push(entriesOf(x));
    return gradientAt(x).map((entry) => factor * entry);
  }
  const given = [...start];
  const ofComponent = (_: number, x: ArrayLike<number>): number[] => gradient(x);
  const oracles = { gradient, random: stream('trial'), componentGradient: ofComponent, componentSample: ofComponent };
  const returned = callSolver(solver, oracles, given, steps, symbols);
  const points = copyIterates(returned, dimension, steps);
  const isStart = (x: readonly number[]) => areEqual(x.map(Math.fround), start.map(Math.fround));
  if (points.length > steps && !isLazy(returned) && !isStart(points[0]) && Object(returned)[0] !== given)
    rejectShape(
      `it returned ${points.length} points for ${steps} ${steps > 1 ? 'steps' : 'step'}, and the first is not x_0`,
      'Return only the iterates, one for each step.',
    );
  const lacksLast = points.length === steps && String(points) === String(queries) && !points.every(isStart);
  const lazy = isLazy(returned);
  const listsStart = hasStart(points, start, steps, !lazy);
  const repeatsStart = points.length > 1 && isStart(points[Number(listsStart)]);
  return { points, queries, lacksLast, repeatsStart, isLazy: lazy, hasStart: listsStart };
}

/** The horizon of a trial that shows a record in every hundredth or thousandth iteration. */
const LONG_TRIAL = 2048;

/**
 * A solver that has stopped also reports fewer points than steps, but it reports the same ones for any longer horizon.
 *
 * @throws {@link DefinitionError} if the solver records only some of its iterates, whose numbers are then unknown.
 */
export function expectEveryIterate(trial: (steps: number) => ReturnType<typeof runTrial>): void {
  const steps = 4;
  const { points, queries, isLazy: lazy, hasStart: listsStart } = trial(steps);
  const count = points.length - Number(listsStart);
  if (count >= steps || queries.length < steps) return;
  const isOnePoint = !lazy && points.length === 1;
  if (isOnePoint && String(points) !== String(trial(steps - 1).points)) return;
  const longer = trial(LONG_TRIAL).points;
  if (isOnePoint ? longer.length === 1 : String(longer) === String(points)) return;
  rejectShape(
    `it reported ${plural(longer.length, 'point')} for ${formatCount(LONG_TRIAL)} steps, so their iterations are not known`,
    'Record every iterate, or return only the last one.',
  );
}

/** A change of the gradients by this factor is far below the resolution of float32, and far above that of float64. */
const BELOW_FLOAT32 = 1 + 2 ** -36;

/** The best of x_0, ..., x_{k-1} looks the same, so only a failure is turned into this error. */
export const rejectLackingLast = (): never =>
  rejectShape(
    'it fails if its first point is x_1, but it may record x before its step: its points look like x_0, ..., x_{T-1}',
    'Record each iterate after its step. If the first point is meant as x_1, put x_0 before it.',
  );

/**
 * @param known - The constants and parameters of a test case.
 * @throws {@link DefinitionError} if the solver has a state, or random numbers that it was not given. A counterexample
 *   would then be taken for a rounding error, and an exact expectation would miss that randomness.
 */
export function findForm(solver: Solver, known: object, dimension: number): SolverForm {
  const { symbols } = new SymbolReader({ ...known, ...TRIAL_ORACLES });
  const trial = (steps: number, factor?: number) =>
    withoutCounting(() => runTrial(solver, symbols, dimension, steps, factor));
  const long = trial(4);
  if (Array.from({ length: REPETITIONS }, () => trial(4)).some(({ points }) => String(points) !== String(long.points)))
    throw new DefinitionError({
      where: 'solver',
      problem: 'it returned different iterates for the same gradients',
      advice: 'Reset its state at the start of each run, and draw random numbers from `random` in its fourth argument.',
    });
  expectEveryIterate(trial);
  const short = trial(3);
  // In mixed precision the iterates are float64, but they follow only the leading digits of the gradients.
  const isMovedBy = (factor: number): boolean => String(trial(4, factor).points) !== String(long.points);
  const roundsGradients = !isMovedBy(BELOW_FLOAT32) && isMovedBy(1.01);
  return {
    returns: long.isLazy ? 'generator' : long.points.length === 1 ? 'last iterate' : 'list',
    isEmpty: long.points.length === 0,
    hasStart: trial(1).hasStart,
    lacksLast: long.lacksLast,
    repeatsStart: long.repeatsStart,
    dependsOnSteps: short.queries.some((x, i) => String(x) !== String(long.queries[i])),
    queriesIterates: String(short.points.at(-1)) === String(long.queries[3]),
    spacing: roundsGradients ? FLOAT32_SPACING : long.points.length > 0 ? iterateSpacing(long.points) : Number.EPSILON,
  };
}
