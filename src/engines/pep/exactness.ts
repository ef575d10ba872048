/** Decides whether a computed worst case is exact, or only a bound from one side. */

/**
 * How a worst case is bounded from both sides, by a run on a constructed function and by a dual bound.
 *
 * - `exact`: the run attains the bound.
 * - `at most`, `at least`: only one side is known.
 * - `contradiction`: the run exceeds the bound, so one of them is wrong and neither is evidence.
 * - `unknown`: neither side is known.
 */
export type Exactness = 'exact' | 'at most' | 'at least' | 'contradiction' | 'unknown';

/** The exactness of a worst case. For a claim `>=` the worst case is a minimum, and the two sides swap roles. */
export interface ExactnessFields {
  readonly exactness: Exactness;
  /** The source of the bound: a verified certificate, or the solver's estimate. */
  readonly boundedBy?: 'certificate' | 'bracket';
  /** That bound, in the units of the claim's left side. */
  readonly limit?: number;
}

/** The results of the solver and of the run on the worst-case function. */
interface Evidence {
  readonly status: string;
  readonly least: boolean;
  readonly lower: number;
  readonly upper: number;
  readonly worstFunction?: { readonly simulated: number };
}

/** The relative accuracy to which a run must attain a worst case. */
const ATTAINED = 1e-6;

/** @param proved - A bound that was verified in exact arithmetic. */
export function exactnessOf(
  { status, least, lower, upper, worstFunction }: Evidence,
  proved?: number,
): ExactnessFields {
  const limit = proved ?? (least ? lower : upper);
  const seen = worstFunction?.simulated;
  if (!Number.isFinite(limit)) return { exactness: seen === undefined ? 'unknown' : 'at least' };
  const sides = { boundedBy: proved === undefined ? 'bracket' : 'certificate', limit } as const;
  // If the solver did not converge, its estimate may be far from the optimum.
  if (seen === undefined || (proved === undefined && status !== 'solved')) return { exactness: 'at most', ...sides };
  const above = (least ? -1 : 1) * (seen - limit);
  const slack = ATTAINED * Math.max(Math.abs(limit), Math.abs(seen));
  return { exactness: above > slack ? 'contradiction' : above < -slack ? 'at most' : 'exact', ...sides };
}
