/** The states of a row in a run of a user's solver, which can stop, diverge, or leave out iterates. */

import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import type { Claim } from '../../definitions/claim.ts';
import type { TheoremUnderTest } from '../setup/theoremUnderTest.ts';

/** The key under which a row of a solver has one of the following states. */
export const ROW_STATE = '@state';

export const ROW_STATES = {
  /** The solver has not reported this iterate, so the row is not compared. */
  unknown: 1,
  /** It has stopped at a small gradient. The row can meet a bound, but not violate it. */
  stopped: 2,
  /** An iterate was NaN or infinite, which violates every claim. */
  diverged: 3,
  /** An iterate was outside the feasible set, which violates a claim whose left side is therefore not finite. */
  infeasible: 4,
} as const;

/** Tests a row in float64 for a solver that has stopped before it. */
export const hasStopped = (scope: Record<string, Scalar>): boolean =>
  floatField.toNumber(scope[ROW_STATE]) === ROW_STATES.stopped;

/**
 * The left side in a row that violates a claim by its state. It is finite, so that the searches, the expectations and
 * the statistical tests treat it like any other excess.
 */
export const DIVERGED = 1e100;

/** Tests whether a left side is that of a diverged solver, or a mean to which such runs contribute. */
export const hasSolverDiverged = ({ theorem }: TheoremUnderTest, left: number): boolean =>
  theorem.method?.external !== undefined && Math.abs(left) >= Number.EPSILON * DIVERGED;

type Side = (scope: Record<string, Scalar>) => Scalar;

export function withRowStates(claim: Claim, A: Field, left: Side): Side {
  return (scope) => {
    const value = left(scope);
    if (scope[ROW_STATE] === undefined) return value;
    const state = A.toNumber(scope[ROW_STATE]);
    const fails = state === ROW_STATES.diverged || (state === ROW_STATES.infeasible && !isFiniteIn(A, value));
    return fails ? A.of(claim.is === '>=' ? -DIVERGED : DIVERGED) : value;
  };
}

/** Whether a value is finite in its own arithmetic, whose range may exceed that of float64. */
export const isFiniteIn = (A: Field, a: Scalar): boolean => A.toNumber(A.sub(a, a)) === 0;
