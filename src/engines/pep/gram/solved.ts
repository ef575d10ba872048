/** Solves a semidefinite program (SDP), with a small cache of recent solutions. */

import { type LinearForm, type Sdp, type Solution, unitOf } from '../../../numerics/sdp/sdp.ts';
import { type SolverOptions, solveSdp } from '../../../numerics/sdp/solve.ts';

/** The most recent SDPs, the latest first. */
let recent: readonly { readonly sdp: Sdp; readonly gap?: number; readonly solution: Solution }[] = [];
/** The number of cached solutions. One claim needs about this many SDPs. */
const CACHE_SIZE = 8;

/** Solves an SDP. Claims about the same quantity lead to the same SDPs, which are solved only once. */
export function solved(sdp: Sdp, options: SolverOptions = {}): Solution {
  const { gap } = options;
  const before = recent.find((entry) => entry.gap === gap && isSameProgram(entry.sdp, sdp));
  const found = before ?? { sdp, gap, solution: solvedInUnits(sdp, options) };
  recent = [found, ...recent.filter((entry) => entry !== found)].slice(0, CACHE_SIZE);
  return found.solution;
}

const isSameProgram = (a: Sdp, b: Sdp): boolean =>
  a.order === b.order &&
  a.free === b.free &&
  a.constraints.length === b.constraints.length &&
  isSameForm(a.objective, b.objective) &&
  a.constraints.every(({ form, is, name }, k) => {
    const other = b.constraints[k];
    return is === other.is && name === other.name && isSameForm(form, other.form);
  });

const isSameForm = (a: LinearForm, b: LinearForm): boolean =>
  a.constant === b.constant && areSame(a.gram, b.gram) && areSame(a.free, b.free);

const areSame = (a: readonly (readonly number[])[], b: readonly (readonly number[])[]): boolean =>
  a.length === b.length && a.every((entry, k) => entry.every((value, i) => value === b[k][i]));

/** Scales the objective to order 1 for the solver, because its unit may be as small as 1e-12. */
function solvedInUnits(sdp: Sdp, options: SolverOptions): Solution {
  const { constant, gram, free } = sdp.objective;
  const unit = unitOf(sdp.objective);
  const objective = {
    constant: constant / unit,
    gram: gram.map(([i, j, value]) => [i, j, value / unit] as const),
    free: free.map(([m, value]) => [m, value / unit] as const),
  };
  const solution = solveSdp({ ...sdp, objective }, options);
  return {
    ...solution,
    value: solution.value * unit,
    lower: solution.lower * unit,
    upper: solution.upper * unit,
    multipliers: solution.multipliers.map((value) => value * unit),
  };
}
