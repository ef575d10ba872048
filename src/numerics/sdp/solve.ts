/**
 * Solves a semidefinite program with one matrix block: presolve, interior-point iterations, and an error estimate.
 *
 * The result has a "bracket" [lower, upper] around the optimal value. A "ray" is a direction that shows the program to
 * be unbounded or infeasible. A large program is solved on a "working set" of its constraints (workingSet.ts).
 */

import { estimateError } from './bracket.ts';
import { growsForever } from './exact/unboundedness.ts';
import type { End } from './iterate.ts';
import { type Presolved, presolve, type SolverPoint } from './presolve.ts';
import { provesInfeasible } from './rays.ts';
import type { Sdp, Solution } from './sdp.ts';
import { iterateOnWorkingSet } from './workingSet.ts';

export interface SolverOptions {
  /** Relative width at which the bracket counts as closed. */
  readonly gap?: number;
  /** The maximum number of iterations on one working set. */
  readonly iterations?: number;
  /** Called after each iteration. */
  readonly iterated?: () => void;
}

const GAP = 1e-8;
const ITERATIONS = 150;
/** The gap is relative to the value, or to this fraction of the scale of the problem if that is larger. */
const FLOOR = 1e-9;
/**
 * The iterations aim at a fraction of the requested gap, since undoing the scaling adds residuals. The second fraction
 * is tried if the first leaves the bracket too wide.
 */
const TARGET_FRACTIONS = [0.2, 0.002];
/** The accuracy of a ray, relative to its largest entry. */
const RAY_ACCURACY = 1e-4;

/** A first-order error estimate is only trusted below this relative size. */
const MAX_UNCERTAINTY = 1e-2;

/** The reason of an inconclusive solution if the program is unbounded only in floating point. */
export const UNCONFIRMED_RAY = 'the objective seems to grow for ever, which exact arithmetic did not confirm';

/** Solves a semidefinite program, and brackets its value using the primal and dual residuals. */
export function solveSdp(sdp: Sdp, { gap = GAP, iterations = ITERATIONS, iterated }: SolverOptions = {}): Solution {
  const presolved = presolve(sdp);
  const { problem, infeasible, growing } = presolved;
  if (!problem) return withoutSolution(sdp, 'infeasible', infeasible);
  /** An improving ray only shows that the value is infinite if the program is feasible. */
  const classifyRay = ({ gram, free }: SolverPoint): Ending => {
    if (!growsForever(sdp, gram, free)) return ['inconclusive', UNCONFIRMED_RAY];
    const feasibilityProblem = { ...problem, c: new Float64Array(problem.unknowns) };
    const { ended, partial } = iterateOnWorkingSet(feasibilityProblem, {
      gap: TARGET_FRACTIONS[0] * gap,
      floor: 1,
      iterations,
    });
    if (ended === 'converged' && !partial) return ['unbounded'];
    return ['inconclusive', 'the objective grows without bound, but no feasible point was found'];
  };
  if (growing) return withoutSolution(sdp, ...classifyRay(growing));
  let best: Solution | undefined;
  for (const target of TARGET_FRACTIONS) {
    const end = iterateOnWorkingSet(problem, { gap: target * gap, floor: FLOOR, iterations, iterated });
    if (end.ended === 'ray') {
      const ending: Ending = provesInfeasible(problem, end.y)
        ? ['infeasible', 'a combination of the constraints contradicts itself']
        : end.primal > 0
          ? classifyRay(presolved.direction(trimmed(end.u)))
          : ['inconclusive', 'neither an optimal pair nor a proof that there is none'];
      return best ?? { ...withoutSolution(sdp, ...ending), iterations: end.iterations };
    }
    const found = bracketed(sdp, presolved, end, gap);
    if (!best || found.upper - found.lower < best.upper - best.lower) best = found;
    if (end.ended !== 'converged' || best.status === 'solved' || best.faint) break;
  }
  return best!;
}

/** The relative gap at which an interior dual point is returned. */
const INTERIOR = 5e-6;

/**
 * Returns multipliers near the central path, or undefined if the iterations do not converge.
 *
 * They are positive on the inequalities of the working set and 0 on the others. The dual equations hold up to rounding.
 * The slack matrix is positive definite if that is possible, with enough margin for rounding to rationals.
 */
export function centralMultipliers(sdp: Sdp): Float64Array | undefined {
  const { problem, multipliers } = presolve(sdp);
  const end =
    problem && iterateOnWorkingSet(problem, { gap: INTERIOR, floor: FLOOR, iterations: ITERATIONS, centered: true });
  return end?.ended === 'converged' ? multipliers(end.y) : undefined;
}

/** Converts the last iterate to a solution of the original program. */
function bracketed(sdp: Sdp, presolved: Presolved, end: End, gap: number): Solution {
  const { offset, factor } = presolved;
  const { gram, free } = presolved.point(end.u);
  const multipliers = presolved.multipliers(end.y);
  const primal = offset + factor * end.primal;
  const dual = offset + factor * end.dual;
  const estimate = estimateError(sdp, { gram, free, multipliers });
  const value = (primal + dual) / 2;
  const size = Math.max(Math.abs(value), FLOOR * Math.abs(factor));
  // Far from the optimum, the iterate is no estimate of the optimal multipliers.
  const uncertainty = estimate.uncertainty <= MAX_UNCERTAINTY * size ? estimate.uncertainty : Number.POSITIVE_INFINITY;
  const lower = end.partial ? Number.NEGATIVE_INFINITY : Math.min(primal, dual) - uncertainty;
  const upper = Math.max(primal, dual) + uncertainty;
  const closed = upper - lower <= gap * size;
  const solution: Solution = {
    status: closed ? 'solved' : 'inconclusive',
    value,
    lower,
    upper,
    gram,
    free,
    multipliers,
    residuals: { primal: estimate.primal / size, dual: estimate.dual, gap: Math.abs(dual - primal) / size },
    iterations: end.iterations,
  };
  if (closed) return solution;
  const width = (upper - lower) / size;
  const open = Number.isFinite(width)
    ? `the bracket did not close: it is ${width.toExponential(0)} of the value wide`
    : 'the bracket did not close: how far the value is off is not known';
  const faint = Number.isFinite(uncertainty) && Math.abs(value) < FLOOR * Math.abs(factor);
  return faint
    ? { ...solution, reason: `${open}, as float64 does not resolve values so far below the data`, faint }
    : { ...solution, reason: open };
}

type Ending = readonly ['infeasible' | 'unbounded' | 'inconclusive', string?];

/** Sets entries to 0 that are negligible relative to the largest one. */
function trimmed(u: Float64Array): Float64Array {
  const largest = u.reduce((size, value) => Math.max(size, Math.abs(value)), 0);
  return u.map((value) => (Math.abs(value) <= RAY_ACCURACY * largest ? 0 : value));
}

function withoutSolution(sdp: Sdp, status: Ending[0], reason?: string): Solution {
  const value = { infeasible: Number.NEGATIVE_INFINITY, unbounded: Number.POSITIVE_INFINITY, inconclusive: Number.NaN };
  const open = status === 'inconclusive';
  return {
    status,
    value: value[status],
    lower: open ? Number.NEGATIVE_INFINITY : value[status],
    upper: open ? Number.POSITIVE_INFINITY : value[status],
    gram: new Float64Array(sdp.order ** 2),
    free: new Float64Array(sdp.free),
    multipliers: new Float64Array(sdp.constraints.length),
    residuals: { primal: Number.NaN, dual: Number.NaN, gap: Number.NaN },
    iterations: 0,
    reason,
  };
}
