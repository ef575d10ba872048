/**
 * Chooses where worst cases are computed: at the corners of the parameter ranges, near the worst corner, and at growing
 * horizons.
 *
 * Each worst case takes one performance estimation problem (PEP), and its ratio is worst case/bound. A position from 0
 * to 1 locates a parameter in its range, and a draw is the resulting choice of all constants and parameters. A ray is a
 * sequence of worst cases for one draw at doubling horizons.
 */

import { claimedHorizons } from '../../model/simulation/setup/hypotheses.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { pow } from '../../numerics/pow.ts';
import { readClaim } from './query/readClaim.ts';
import { DRAWS, type Draw } from './query/symbols.ts';
import type { SolvedWorstCase } from './worstCase.ts';

/** A solved PEP, with the choice of symbols that led to it. */
export interface BoxPoint {
  readonly worstCase: SolvedWorstCase;
  readonly draw: Draw;
  /** The worst case divided by the bound. For a lower bound it is the reciprocal. */
  readonly ratio: number;
}

/**
 * Solves the PEP at the first horizon from `horizon` on to which the claim applies.
 *
 * @param maxConditions - The largest number of interpolation conditions.
 * @returns undefined if the symbols are not admissible, the PEP is too large, or its value is not reliable.
 */
export type Solve = (draw: Draw, horizon: number, maxConditions: number) => BoxPoint | undefined;

export interface BoxSearch {
  readonly points: readonly BoxPoint[];
  /** If the ratio still rises at the last point, and seems to reach 1: that point, and the estimated horizon. */
  readonly crossing?: {
    readonly last: BoxPoint;
    readonly horizon: number;
    /** For a small ratio that grows like a power: its estimate at twice the last horizon. */
    readonly nextRatio?: number;
  };
}

/** A ratio above this ends the search. */
const VIOLATION = 1 + 1e-4;
const MAX_CONDITIONS = { short: 150, long: 400, last: 1200 };
/**
 * With more parameters than this, only the all-low and all-high corners are tried, and those that differ from them in
 * one.
 */
const MAX_CORNER_DIMENSIONS = 4;
/** The steps of the coordinate search, as fractions of a range. */
const STEPS = [1 / 4, 1 / 16];
/** The range of lower bounds such as mu, where upper bounds such as L are 1. */
const LOWER = [1e-3, 0.9];
const LOWER_KEY = 'lower bounds';

type Positions = Readonly<Record<string, number>>;

/** Searches the ranges of the parameters and the horizons for the largest worst case relative to the bound. */
export function searchParameterBox(underTest: TheoremUnderTest, claim: number, solveOnce: Solve): BoxSearch {
  const points = new Map<string, BoxPoint | undefined>();
  let isViolated = false;
  const solve: Solve = (draw, horizon, maxConditions) => {
    const key = JSON.stringify([draw, horizon]);
    if (!points.has(key) && !isViolated) points.set(key, solveOnce(draw, horizon, maxConditions));
    isViolated ||= (points.get(key)?.ratio ?? 0) > VIOLATION;
    return points.get(key);
  };
  const atPositions = (positions: Positions, horizon = 2) => solve(drawAt(positions), horizon, MAX_CONDITIONS.short);
  const dimensions = dimensionsOf(underTest, claim);
  const corners = admissibleCorners(dimensions, atPositions);
  const ratioAt = (positions: Positions, horizon = 2): number => atPositions(positions, horizon)?.ratio ?? 0;
  const highest = (score: (positions: Positions) => number): Positions[] =>
    corners
      .map((corner) => ({ corner, score: score(corner) }))
      .sort((a, b) => b.score - a.score)
      .slice(0, 1)
      .map(({ corner }) => corner);
  const worst = highest(ratioAt).map((corner) => maximize(corner, dimensions, ratioAt));
  // Also try the corner where worst case/bound grows fastest, extrapolated from the horizons 1 and 2.
  const fastestGrowing = highest((corner) =>
    ratioAt(corner) > ratioAt(corner, 1) ? ratioAt(corner) ** 2 / (ratioAt(corner, 1) || 1) : 0,
  );
  const draws = [DRAWS[0], ...[...worst, ...fastestGrowing].map(drawAt)];
  const [, longest] = claimedHorizons(underTest.theorem);
  const rays = draws.map((draw) => doubleHorizon(draw, solve));
  const [suspect] = rays.filter((ray) => crossingOf(ray) <= longest).sort((a, b) => crossingOf(a) - crossingOf(b));
  const all = (): BoxPoint[] => [...points.values()].filter((point) => point !== undefined);
  if (isViolated) return { points: all() };
  if (!suspect) return { points: all(), crossing: earliestPowerCrossing(rays, longest) };
  const { draw, worstCase } = suspect.at(-1)!;
  const further = solve(draw, 2 * worstCase.worst.horizon, MAX_CONDITIONS.last);
  const ray = further && further.worstCase.worst.horizon > worstCase.worst.horizon ? [...suspect, further] : suspect;
  const horizon = crossingOf(ray);
  return { points: all(), ...(!isViolated && horizon <= longest && { crossing: { last: ray.at(-1)!, horizon } }) };
}

function dimensionsOf(underTest: TheoremUnderTest, claim: number): string[] {
  const { parameters, constants } = readClaim(underTest, underTest.theorem.claims[claim]);
  const hasLower = constants.some(({ is, dimension }) => is === 'lower' || (is === 'upper' && dimension === '1'));
  return [
    ...Object.keys(parameters).filter((name) => parameters[name].kind !== 'formula'),
    ...(hasLower ? [LOWER_KEY] : []),
  ];
}

function drawAt({ [LOWER_KEY]: lower, ...positions }: Positions): Draw {
  return { ...DRAWS[0], ...(lower !== undefined && { lower: LOWER[0] * pow(LOWER[1] / LOWER[0], lower) }), positions };
}

/**
 * Returns the center and the corners. A corner that a condition excludes is moved toward the center, up to the
 * boundary.
 */
function admissibleCorners(
  dimensions: readonly string[],
  solve: (positions: Positions) => BoxPoint | undefined,
): Positions[] {
  if (dimensions.length === 0) return [];
  const at = (position: (i: number) => number): Positions =>
    Object.fromEntries(dimensions.map((name, i) => [name, position(i)]));
  const corners =
    dimensions.length <= MAX_CORNER_DIMENSIONS
      ? Array.from({ length: pow(2, dimensions.length) }, (_, bits) => at((i) => (bits >> i) & 1))
      : [0, 1].flatMap((end) =>
          [-1, ...dimensions.keys()].map((flipped) => at((i) => (i === flipped ? 1 - end : end))),
        );
  const all = [at(() => 0.5), ...corners];
  const inside = all.find(solve);
  if (!inside) return [];
  return all.map((corner) => {
    const between = (fraction: number): Positions =>
      at((i) => inside[dimensions[i]] + fraction * (corner[dimensions[i]] - inside[dimensions[i]]));
    if (solve(corner)) return corner;
    let fraction = 0;
    for (let step = 1 / 2; step >= 1 / 64; step /= 2) if (solve(between(fraction + step))) fraction += step;
    return between(fraction);
  });
}

function maximize(
  start: Positions,
  dimensions: readonly string[],
  ratioAt: (positions: Positions) => number,
): Positions {
  let best = start;
  for (const step of STEPS)
    for (const name of dimensions)
      for (const shift of [step, -step]) {
        const next = { ...best, [name]: Math.min(1, Math.max(0, best[name] + shift)) };
        if (ratioAt(next) > ratioAt(best) * (1 + 1e-6)) best = next;
      }
  return best;
}

/** Doubles the horizon while the ratio rises and the PEP stays small. */
function doubleHorizon(draw: Draw, solve: Solve): BoxPoint[] {
  const ray: BoxPoint[] = [];
  for (let horizon = 2; ; horizon = 2 * ray.at(-1)!.worstCase.worst.horizon) {
    const last = ray.at(-1);
    const next = solve(draw, horizon, MAX_CONDITIONS.long);
    if (!next || (last && next.worstCase.worst.horizon <= last.worstCase.worst.horizon)) return ray;
    ray.push(next);
    if (last && next.ratio <= last.ratio * (1 + 1e-6)) return ray;
  }
}

/** The extrapolation is trusted for this fraction of the change that it predicts. */
const TRUST = 0.6;
const MAX_DOUBLINGS = 30;
/** A smaller ratio is extrapolated only if it grows like a power. */
const NEAR_BOUND = 0.5;

/**
 * Estimates the horizon at which the ratio reaches 1, or returns NaN if it seems to stay below.
 *
 * The differences of bound/worst are continued as a geometric series (Aitken). That is exact for a + b/k^p.
 */
function crossingOf(ray: readonly BoxPoint[]): number {
  if (ray.length < 3 || ray.at(-1)!.ratio < NEAR_BOUND) return Number.NaN;
  const [first, second, third] = ray.slice(-3).map(({ ratio }) => 1 / ratio);
  if (!(third < second && second < first)) return Number.NaN;
  const decay = Math.min(1, (second - third) / (first - second));
  const fallAfter = (doublings: number): number =>
    (second - third) * (decay === 1 ? doublings : (decay * (1 - pow(decay, doublings))) / (1 - decay));
  if (third - TRUST * fallAfter(MAX_DOUBLINGS) >= 1 / VIOLATION) return Number.NaN;
  let doublings = 1;
  while (third - fallAfter(doublings) >= 1) doublings++;
  return ray.at(-1)!.worstCase.worst.horizon * pow(2, doublings);
}

/** The smallest exponent that counts as growth. */
const MIN_EXPONENT = 0.2;
/**
 * A ratio that levels off has a falling exponent. That of a power keeps this fraction from one doubling to the next.
 */
const STEADY_EXPONENT = 0.9;

/**
 * Finds the ray that reaches 1 first, among those whose ratio grows like c*k^p. Such a ratio passes 1 however small c
 * is: 0.23, 0.33 and 0.47 at k = 4, 8 and 16 have p = 1/2, and reach 1 at k = 16/0.47^2.
 *
 * @param longest - The largest horizon that the claim is about.
 */
function earliestPowerCrossing(rays: readonly BoxPoint[][], longest: number): BoxSearch['crossing'] {
  const crossings = rays.flatMap((ray) => {
    if (ray.length < 3) return [];
    const [first, second, last] = ray.slice(-3);
    const exponent = exponentBetween(second, last);
    const isPower = exponent >= MIN_EXPONENT && exponent >= STEADY_EXPONENT * exponentBetween(first, second);
    // Nearer to the bound, `crossingOf` has already decided.
    if (!isPower || last.ratio >= NEAR_BOUND) return [];
    const doublings = Math.ceil(-Math.log2(last.ratio) / exponent);
    const horizon = last.worstCase.worst.horizon * pow(2, doublings);
    return horizon <= longest ? [{ last, horizon, nextRatio: last.ratio * pow(2, exponent) }] : [];
  });
  return crossings.sort((a, b) => a.horizon - b.horizon)[0];
}

/** Returns the p for which the ratio is c*k^p at both points. */
const exponentBetween = (a: BoxPoint, b: BoxPoint): number =>
  Math.log2(b.ratio / a.ratio) / Math.log2(b.worstCase.worst.horizon / a.worstCase.worst.horizon);
