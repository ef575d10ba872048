/** The points at which a condition is tested while its constants are fitted to a problem of one variable. */

import { pow } from '../../../numerics/pow.ts';
import type { Line } from '../../problems/line.ts';

export const clamp = (x: number, [low, high]: Line['interval']): number => Math.min(high, Math.max(low, x));

/** The points of the line, in cells between neighboring knots. */
export interface Grid {
  readonly cells: readonly (readonly number[])[];
  readonly probes: readonly number[];
  /** On a coarse grid, a pair consists of two neighbors or of two of these points. */
  readonly paired?: ReadonlySet<number>;
}

/** Fractions of a cell from each of its ends, and exponents of 2 beyond the last knot. */
const COARSE = { fractions: [2 ** -12, 0.5], tail: [2 ** -12, 1, 4, 20] };
const FINE = {
  fractions: [2 ** -12, 2 ** -9, 2 ** -7, 2 ** -5, 2 ** -4, 1 / 8, 1 / 4, 3 / 8, 1 / 2],
  tail: [2 ** -12, 2 ** -8, 2 ** -5, 1 / 8, 1 / 4, 1 / 2, 1, 1.5, 2, 3, 4, 5, 6, 8, 10, 12, 14, 17, 20],
};

/** The probes start right after the grid, since a condition with `when` may apply up to any distance. */
const LADDER = [20.005, 22, 26, 32, 40, 50, 70];

export const ascending = (points: readonly number[]): number[] => [...new Set(points)].sort((a, b) => a - b);

/** What a grid must follow: the knots with the zeros of the slopes, the feasible set and the initial point. */
export interface Landmarks extends Pick<Line, 'interval'> {
  readonly knots: readonly number[];
  readonly start: number;
}

export function gridOf({ knots, interval, start }: Landmarks, isFine: boolean, isOnSet: boolean): Grid {
  const { fractions, tail } = isFine ? FINE : COARSE;
  const given = [...knots, start, ...interval.filter(Number.isFinite)];
  const ends = ascending([...given, 0, ...[1, -1].filter((side) => !given.some((x) => side * x > 0))]);
  const cells = ends.slice(1).map((to, j) => {
    const from = ends[j];
    const between = fractions.flatMap((part) => [from + part * (to - from), to - part * (to - from)]);
    // Many ratios have their supremum in the limit x -> x*.
    const nearZero = from * to === 0 ? (isFine ? [15, 18, 20] : [20]).map((e) => (from + to) * pow(2, -e)) : [];
    return [from, to, ...between, ...nearZero];
  });
  const outer = [ends[0], ends.at(-1)!];
  const inner = [-1, 1].map((side) => ends[ends.indexOf(0) + side]);
  for (const end of outer) cells.push([end, ...tail.map((exponent) => end * pow(2, exponent))]);
  const probes = [
    ...outer.flatMap((end) => (isFine ? LADDER : [70]).map((exponent) => end * pow(2, exponent))),
    ...inner.flatMap((end) => (isFine ? LADDER : [70]).map((exponent) => end * pow(2, -exponent))),
    ...knots.flatMap((knot) => [knot * (1 - 2 ** -40), knot * (1 + 2 ** -40)]),
  ];
  const feasible = (points: readonly number[]) => ascending(isOnSet ? points.map((x) => clamp(x, interval)) : points);
  if (isFine) return { cells: cells.map(feasible), probes: feasible(probes) };
  const paired = new Set(feasible([...ends, ...outer.flatMap((end) => [2 * end, end * 2 ** 20, end * 2 ** 70])]));
  return { cells: [feasible(cells.flat())], probes: feasible(probes), paired };
}

/** Returns the zeros other than 0 of a function that is linear between the knots and on each side of 0. */
export function zerosOf(slope: (x: number) => number, knots: readonly number[]): number[] {
  const ends = [-Infinity, ...ascending([...knots, 0]), Infinity];
  return ends.slice(1).flatMap((to, j) => {
    const from = ends[j];
    const width = Number.isFinite(to - from) ? (to - from) / 3 : 1;
    const a = Number.isFinite(from) ? from + width : to - 2 * width;
    const zero = a - (slope(a) * width) / (slope(a + width) - slope(a));
    return zero > from && zero < to && Math.abs(zero) > 1e-9 * width ? [zero] : [];
  });
}
