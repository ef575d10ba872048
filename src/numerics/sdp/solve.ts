import { judge } from './bracket.js';
import { growsForever } from './exact/unboundedness.js';
import type { End } from './iterate.js';
import { type Presolved, presolve, type SolverPoint } from './presolve.js';
import { provesInfeasible } from './rays.js';
import type { Sdp, Solution } from './sdp.js';
import { iterateOnWorkingSet } from './workingSet.js';

export interface SolverOptions {
  /** Relative width at which the bracket counts as closed. */
  readonly gap?: number;
  /** Most iterations on one set of rows. */
  readonly iterations?: number;
  /** Called after each iteration. */
  readonly iterated?: () => void;
}

const GAP = 1e-8;
const ITERATIONS = 150;
/** The value is compared with this part of the problem's scale where it is smaller. */
const FLOOR = 1e-9;
/**
 * Parts of the gap that the iterations aim at, since the residuals of the data as given come on top; the second where they did
 * not close the bracket with the first.
 */
const AIMS = [0.2, 0.002];
/** Part of the largest entry of a ray that it is not accurate to. */
const TRACE = 1e-4;

/** Doubt, relative, up to which it estimates the distance to the optimum. */
const NEAR = 1e-2;

/** Solves a semidefinite program, and brackets its value by what the residuals of both sides may hide. */
export function solveSdp(sdp: Sdp, { gap = GAP, iterations = ITERATIONS, iterated }: SolverOptions = {}): Solution {
  const presolved = presolve(sdp);
  const { problem, infeasible, growing } = presolved;
  if (!problem) return without(sdp, 'infeasible', infeasible);
  /** What a direction proves: that the value is infinite, only where there is a feasible point to start from. */
  const along = ({ gram, free }: SolverPoint): Ending => {
    if (!growsForever(sdp, gram, free))
      return ['inconclusive', 'the objective seems to grow for ever, which exact arithmetic did not confirm'];
    const anywhere = { ...problem, c: new Float64Array(problem.unknowns) };
    const { ended, partial } = iterateOnWorkingSet(anywhere, { gap: AIMS[0] * gap, floor: 1, iterations });
    if (ended === 'closed' && !partial) return ['unbounded'];
    return ['inconclusive', 'the objective grows without bound, but no feasible point was found'];
  };
  if (growing) return without(sdp, ...along(growing));
  let best: Solution | undefined;
  for (const aim of AIMS) {
    const end = iterateOnWorkingSet(problem, { gap: aim * gap, floor: FLOOR, iterations, iterated });
    if (end.ended === 'ray') {
      const ending: Ending = provesInfeasible(problem, end.y)
        ? ['infeasible', 'a combination of the constraints contradicts itself']
        : end.primal > 0
          ? along(presolved.direction(trimmed(end.u)))
          : ['inconclusive', 'neither an optimal pair nor a proof that there is none'];
      return best ?? { ...without(sdp, ...ending), iterations: end.iterations };
    }
    const found = bracketed(sdp, presolved, end, gap);
    if (!best || found.upper - found.lower < best.upper - best.lower) best = found;
    if (end.ended !== 'closed' || best.status === 'solved' || best.faint) break;
  }
  return best!;
}

/** Doubt at which a dual point is taken from the inside: its multipliers and slack have the size of gap and value. */
const INTERIOR = 5e-6;

/**
 * Multipliers of a point near the central path with a small gap: positive on those '<=' that the solver worked with, 0 on those it could
 * do without; the dual equalities hold to rounding, and the slack matrix is positive definite wherever the program has such a point, by
 * margins that rounding to rationals can spend. Nothing where the iterations do not come near an optimum.
 */
export function centralMultipliers(sdp: Sdp): Float64Array | undefined {
  const { problem, multipliers } = presolve(sdp);
  const end =
    problem && iterateOnWorkingSet(problem, { gap: INTERIOR, floor: FLOOR, iterations: ITERATIONS, centred: true });
  return end?.ended === 'closed' ? multipliers(end.y) : undefined;
}

/** An end of the iterations as an answer to the program as it was given. */
function bracketed(sdp: Sdp, presolved: Presolved, end: End, gap: number): Solution {
  const { offset, factor } = presolved;
  const { gram, free } = presolved.point(end.u);
  const multipliers = presolved.multipliers(end.y);
  const primal = offset + factor * end.primal;
  const dual = offset + factor * end.dual;
  const judged = judge(sdp, { gram, free, multipliers });
  const value = (primal + dual) / 2;
  const size = Math.max(Math.abs(value), FLOOR * Math.abs(factor));
  // Far from the optimum, what was found says nothing of what multiplies the residuals there.
  const doubt = judged.doubt <= NEAR * size ? judged.doubt : Number.POSITIVE_INFINITY;
  const lower = end.partial ? Number.NEGATIVE_INFINITY : Math.min(primal, dual) - doubt;
  const upper = Math.max(primal, dual) + doubt;
  const closed = upper - lower <= gap * size;
  const solution: Solution = {
    status: closed ? 'solved' : 'inconclusive',
    value,
    lower,
    upper,
    gram,
    free,
    multipliers,
    residuals: { primal: judged.primal / size, dual: judged.dual, gap: Math.abs(dual - primal) / size },
    iterations: end.iterations,
  };
  if (closed) return solution;
  const width = (upper - lower) / size;
  const open = Number.isFinite(width)
    ? `the bracket did not close: it is ${width.toExponential(0)} of the value wide`
    : 'the bracket did not close: how far the value is off is not known';
  const faint = Number.isFinite(doubt) && Math.abs(value) < FLOOR * Math.abs(factor);
  return faint
    ? { ...solution, reason: `${open}, as float64 does not resolve values so far below the data`, faint }
    : { ...solution, reason: open };
}

type Ending = readonly ['infeasible' | 'unbounded' | 'inconclusive', string?];

/** Without the entries that are rounding beside the largest. */
function trimmed(u: Float64Array): Float64Array {
  const largest = u.reduce((size, value) => Math.max(size, Math.abs(value)), 0);
  return u.map((value) => (Math.abs(value) <= TRACE * largest ? 0 : value));
}

function without(sdp: Sdp, status: Ending[0], reason?: string): Solution {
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
