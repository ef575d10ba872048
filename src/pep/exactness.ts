/**
 * What is known of a worst case from its two sides, a function on which the method was run and an upper bound:
 *
 * - exact: the run attains what bounds it
 * - at most, at least: there is one side only
 * - contradiction: the run exceeds what bounds it, so that one of the two is wrong, and neither is evidence
 * - unknown: there is none
 */
export type Exactness = 'exact' | 'at most' | 'at least' | 'contradiction' | 'unknown';

/** Both sides of a worst case; for a claim >= the least value is meant, and they change places. */
export interface KnownSides {
  readonly exactness: Exactness;
  /** What bounds it: multipliers that were verified in exact arithmetic, or the closed bracket of the solver, an estimate. */
  readonly boundedBy?: 'certificate' | 'bracket';
  /** That bound, in units of the claim's left side. */
  readonly limit?: number;
}

/** What the solver and the worst function say. */
interface Found {
  readonly status: string;
  readonly least: boolean;
  readonly lower: number;
  readonly upper: number;
  readonly worstFunction?: { readonly simulated: number };
}

/** Relative accuracy to which a run attains a worst case. */
const ATTAINED = 1e-6;

/** @param proved  a bound that was verified in exact arithmetic */
export function knownSides({ status, least, lower, upper, worstFunction }: Found, proved?: number): KnownSides {
  const limit = proved ?? (least ? lower : upper);
  const seen = worstFunction?.simulated;
  if (!Number.isFinite(limit)) return { exactness: seen === undefined ? 'unknown' : 'at least' };
  const sides = { boundedBy: proved === undefined ? 'bracket' : 'certificate', limit } as const;
  // An open bracket may hide how far it is from the truth.
  if (seen === undefined || (proved === undefined && status !== 'solved')) return { exactness: 'at most', ...sides };
  const above = (least ? -1 : 1) * (seen - limit);
  const slack = ATTAINED * Math.max(Math.abs(limit), Math.abs(seen));
  return { exactness: above > slack ? 'contradiction' : above < -slack ? 'at most' : 'exact', ...sides };
}
