/**
 * Covers all points, or all pairs of points, of the real line by cells in which a spline is a polynomial.
 *
 * A cell gives its points as polynomials in s and t. The pairs x <= y on the piece [1, 3] are x = 1 + 2s and
 * y = x + (3 - x)*t, for s and t in [0, 1]. So y - x has the factor t, which both sides of an inequality can cancel.
 */

import { type Enclosure, Enclosures, substituted, VARIABLES } from '../../../numerics/enclosures.ts';

/** An interval between two neighboring knots, which may be unbounded on one side, or a single point. */
export type Piece = readonly [from: number, to: number];

export interface Cell {
  readonly points: readonly Enclosure[];
  /** The piece of each point. */
  readonly pieces: readonly Piece[];
  /** Whether each of s and t ranges over [1, ∞), and not over [0, 1]. */
  readonly isLarge: readonly boolean[];
  readonly depth: number;
  /** How often the cell was split along s = t. Each time raises the degrees. */
  readonly sectors: number;
}

/** Only its operations on polynomials are used, which do not depend on the ranges of s and t. */
const P = new Enclosures([]);
const [S, T] = VARIABLES;
/** A variable in [1, ∞) is split at this value. */
const FAR = 16;

/** Returns the end from which a piece is entered, and the step per unit of its variable. */
function entryOf([from, to]: Piece): { end: Enclosure; step: Enclosure; isUnbounded: boolean } {
  if (Number.isFinite(to - from)) return { end: P.of(from), step: P.sub(P.of(to), P.of(from)), isUnbounded: false };
  const end = Number.isFinite(from) ? from : to;
  return { end: P.of(end), step: P.of((end === from ? 1 : -1) * (Math.abs(end) || 1)), isUnbounded: true };
}

/** A variable on an unbounded piece ranges over [0, ∞), which takes two cells. */
function cellsWith(points: Enclosure[], pieces: Piece[]): Cell[] {
  const [ofS = [false], ofT = [false]] = pieces.map((piece) => (entryOf(piece).isUnbounded ? [false, true] : [false]));
  return ofS.flatMap((s) => ofT.map((t) => ({ points, pieces, isLarge: [s, t], depth: 0, sectors: 0 })));
}

function pointOn(piece: Piece, variable: Enclosure): Enclosure {
  const { end, step } = entryOf(piece);
  return P.add(end, P.mul(step, variable));
}

export function coveringCells(pieces: readonly Piece[], pointCount: number): Cell[] {
  if (pointCount === 0) return cellsWith([], []);
  if (pointCount === 1) return pieces.flatMap((piece) => cellsWith([pointOn(piece, S)], [piece]));
  return pieces.flatMap((first) =>
    pieces.flatMap((second) => {
      const x = pointOn(first, S);
      if (first !== second) return cellsWith([x, pointOn(second, T)], [first, second]);
      const { step, isUnbounded } = entryOf(first);
      const y = P.add(x, P.mul(isUnbounded ? step : P.sub(P.of(first[1]), x), T));
      return [...cellsWith([x, y], [first, first]), ...cellsWith([y, x], [first, first])];
    }),
  );
}

const changed = (cell: Cell, variables: readonly Enclosure[], changes: Partial<Cell> = {}): Cell => ({
  ...cell,
  points: cell.points.map((point) => substituted(point, variables)),
  depth: cell.depth + 1,
  ...changes,
});

/** Splits the range of variable i. Each half has its outer end at 0, where the enclosures can cancel a common zero. */
export function halves(cell: Cell, i: number): Cell[] {
  const variable = VARIABLES[i];
  const linear = (offset: number, factor: number): Enclosure[] =>
    VARIABLES.with(i, P.add(P.of(offset), P.mul(P.of(factor), variable)));
  if (!cell.isLarge[i]) return [changed(cell, linear(0, 0.5)), changed(cell, linear(1, -0.5))];
  return [changed(cell, linear(1, FAR - 1), { isLarge: cell.isLarge.with(i, false) }), changed(cell, linear(0, FAR))];
}

/** Splits a cell along s = t, for two variables with the same range. In each part, s + t has a leading term. */
export function sectors(cell: Cell): Cell[] {
  const both = P.mul(S, T);
  const changes = { sectors: cell.sectors + 1 };
  return [changed(cell, [S, both], changes), changed(cell, [both, T], changes)];
}
