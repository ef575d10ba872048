/** Fits a sparse rational function with small integer coefficients to sampled values, for the symbolic regression. */

import { symbolic } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { pow } from '../../../numerics/pow.ts';
import { type PolynomialTerm, quotientOf } from './polynomial.ts';
import { ACCURACY, agree, type Samples } from './samples.ts';

/** A formula and its size, in which each variable and each number counts 1. */
export interface Candidate {
  readonly tree: Expr;
  readonly size: number;
}

/** A family of rational functions to search. */
interface DegreeLimits {
  /** The largest degree in one variable, and the largest total degree. */
  readonly each: number;
  readonly all: number;
  /** The largest number of terms in the numerator and the denominator together. */
  readonly terms: number;
}
/** The families for each number of variables: low degrees with many terms first, then higher degrees with fewer. */
const LIMITS: readonly (readonly DegreeLimits[])[] = [
  [{ each: 0, all: 0, terms: 2 }],
  [{ each: 4, all: 4, terms: 7 }],
  [
    { each: 1, all: 2, terms: 8 },
    { each: 2, all: 3, terms: 6 },
    { each: 3, all: 4, terms: 5 },
  ],
  [
    { each: 1, all: 3, terms: 6 },
    { each: 2, all: 3, terms: 5 },
  ],
  [{ each: 1, all: 2, terms: 5 }],
];
/** The relative distance within which a coefficient is rounded to a fraction. */
const ROUNDED = 1e-3;
const DENOMINATORS = [1, 2, 3, 4, 5, 6, 8];
const LARGEST = 100;
/** A column counts as linearly dependent on others if its relative residual is below this multiple of the accuracy. */
const DEPENDENCE_TOLERANCE = 0.2;
/**
 * The largest number of linearly dependent sets that are examined. If the values are close to many rational functions,
 * none of them is the right one.
 */
const MAX_SETS = 1500;

/** A term of the numerator or of the denominator. */
interface QuotientTerm extends PolynomialTerm {
  readonly below: boolean;
}

/**
 * Returns the shortest sparse rational function N/D that has the sampled values u. In the equation N = u*D, each
 * monomial of N and of D gives a column with one entry for each point. The search looks for a few columns that are
 * linearly dependent.
 *
 * @param most - The largest formula size.
 */
export function quotientFor(samples: Samples, most: number): Candidate | undefined {
  const { variables, values } = samples;
  if (!values.every((u) => Number.isFinite(u) && u !== 0)) return undefined;
  for (const limits of LIMITS[Math.min(variables.length, LIMITS.length - 1)]) {
    const terms = shortest(samples, limits, most);
    if (terms) {
      const above = terms.filter((term) => !term.below);
      const below = terms.filter((term) => term.below);
      return { tree: quotientOf(variables.map(symbolic), above, below), size: sizeOf(terms) };
    }
  }
  return undefined;
}

function shortest(
  { variables, points, values, accuracy }: Samples,
  limits: DegreeLimits,
  most: number,
): readonly QuotientTerm[] | undefined {
  const powers = monomials(variables.length, limits);
  // Each row is divided by its value, because the accuracy is relative.
  const columns = [
    ...powers.map((exponents) => points.map((point, m) => monomial(exponents, point) / values[m])),
    ...powers.map((exponents) => points.map((point) => -monomial(exponents, point))),
  ].map((column) => Float64Array.from(column));
  let best: readonly QuotientTerm[] | undefined;
  let visited = 0;
  const found = (chosen: readonly number[]): boolean => {
    if (++visited > MAX_SETS) return false;
    const weights = integerWeights(chosen.map((c) => columns[c]));
    if (!weights) return true;
    const terms = chosen.map(
      (c, i): QuotientTerm => ({ powers: powers[c % powers.length], below: c >= powers.length, weight: weights[i] }),
    );
    if (sizeOf(terms) >= (best ? sizeOf(best) : most + 1)) return true;
    if (points.every((point, m) => agree(quotientAt(terms, point), values[m], accuracy))) best = terms;
    return true;
  };
  const sizes = powers.map((exponents) => Math.max(1, degree(exponents)));
  const largest = Math.min(limits.terms, columns.length, points.length - 2);
  for (let count = 2; count <= largest && !best && visited <= MAX_SETS; count++)
    dependent(columns, count, { sizes, most }, accuracy ?? ACCURACY, found);
  return best;
}

/**
 * Calls `found` for each linearly dependent set of `count` columns that has terms of both N and D, until it returns
 * false.
 *
 * @param sizes - The size of each monomial, which has one column for N and one for D. A set has a total size of at most
 * `most`.
 */
function dependent(
  columns: readonly Float64Array[],
  count: number,
  { sizes, most }: { readonly sizes: readonly number[]; readonly most: number },
  accuracy: number,
  found: (chosen: readonly number[]) => boolean,
): void {
  const n = columns.length;
  const monomialCount = sizes.length;
  const rows = columns[0].length;
  const least = columns.map((column) => (DEPENDENCE_TOLERANCE * accuracy * norm(column)) ** 2);
  /** For each depth, the later columns after Gram-Schmidt orthogonalization against the chosen ones. */
  const left = Array.from({ length: count - 1 }, () => new Float64Array(n * rows));
  columns.forEach((column, c) => left[0].set(column, c * rows));
  const chosen: number[] = [];
  const lengths = left.map(() => new Float64Array(n));
  columns.forEach((column, c) => {
    lengths[0][c] = dot(column, column);
  });
  const sizeOfColumn = Int32Array.from(columns, (_, c) => sizes[c % monomialCount]);
  // biome-ignore lint/complexity/noExcessiveCognitiveComplexity: a numerical kernel, with Gram-Schmidt inlined
  const choose = (from: number, budget: number): boolean => {
    const depth = chosen.length;
    const now = left[depth];
    const squares = lengths[depth];
    // The columns of N come first, and the first choice must be one of them.
    for (let c = from; c < (depth === 0 ? monomialCount : n); c++) {
      const own = c * rows;
      const size = squares[c];
      const rest = budget - sizeOfColumn[c];
      if (rest < count - depth - 1 || size <= least[c]) continue;
      chosen.push(c);
      if (depth === count - 2) {
        const x = now[own];
        const y = now[own + rows - 1];
        for (let other = Math.max(c + 1, monomialCount); other < n && sizeOfColumn[other] <= rest; other++) {
          // A cheap test on the first and last row rules out most columns that are not parallel.
          const cross = x * now[(other + 1) * rows - 1] - y * now[other * rows];
          if (cross * cross > (x * x + y * y) * least[other]) continue;
          const all = squares[other];
          let projection = 0;
          for (let m = other * rows, i = own; i < own + rows; m++, i++) projection += now[m] * now[i];
          if (
            all > least[other] &&
            all - (projection * projection) / size <= least[other] &&
            !found([...chosen, other])
          )
            return false;
        }
      } else {
        const next = left[depth + 1];
        for (let other = c + 1; other < n; other++) {
          // Each column that is still to be chosen has a size of at least 1.
          if (sizeOfColumn[other] > rest - (count - depth - 2)) continue;
          let projection = 0;
          for (let m = other * rows, i = own; i < own + rows; m++, i++) projection += now[m] * now[i];
          projection /= size;
          let sum = 0;
          for (let m = other * rows, i = own; i < own + rows; m++, i++) {
            const value = now[m] - projection * now[i];
            next[m] = value;
            sum += value * value;
          }
          lengths[depth + 1][other] = sum;
        }
        if (!choose(c + 1, rest)) return false;
      }
      chosen.pop();
    }
    return true;
  };
  choose(0, most);
}

const norm = (a: Float64Array): number => Math.sqrt(dot(a, a));
function dot(a: Float64Array, b: Float64Array): number {
  let sum = 0;
  for (let m = 0; m < a.length; m++) sum += a[m] * b[m];
  return sum;
}
function without(column: Float64Array, direction: Float64Array, size: number): Float64Array {
  const projection = dot(column, direction) / (size * size);
  return column.map((value, m) => value - projection * direction[m]);
}

/** Returns small integers with which the columns sum to 0, if there are such integers up to rounding. */
function integerWeights(columns: readonly Float64Array[]): number[] | undefined {
  const last = columns.length - 1;
  const basis: { direction: Float64Array; size: number; along: number[] }[] = [];
  const along = (column: Float64Array): { left: Float64Array; shares: number[] } => {
    let left = column;
    const projections = basis.map(({ direction, size }) => {
      const projection = dot(left, direction) / (size * size);
      left = without(left, direction, size);
      return projection;
    });
    return { left, shares: projections };
  };
  for (const column of columns.slice(0, last)) {
    const { left, shares: projections } = along(column);
    basis.push({ direction: left, size: norm(left), along: projections });
  }
  const { shares: projections } = along(columns[last]);
  const weights = new Array<number>(last + 1).fill(1);
  for (let i = last - 1; i >= 0; i--) {
    weights[i] = -projections[i];
    for (let j = i + 1; j < last; j++) weights[i] -= basis[j].along[i] * weights[j];
  }
  const fractions = weights.map(fraction);
  if (fractions.some((fraction) => !fraction)) return undefined;
  const common = fractions.reduce((all, fraction) => (all * fraction![1]) / divisor(all, fraction![1]), 1);
  const integers = fractions.map((fraction) => (fraction![0] * common) / fraction![1]);
  const shared = integers.reduce(divisor);
  return integers.map((weight) => weight / shared);
}

const divisor = (a: number, b: number): number => (b === 0 ? Math.abs(a) : divisor(b, a % b));

function fraction(x: number): readonly [number, number] | undefined {
  for (const below of DENOMINATORS) {
    const above = Math.round(x * below);
    if (above !== 0 && Math.abs(above) <= LARGEST && agree(above / below, x, ROUNDED)) return [above, below];
  }
  return undefined;
}

/** Returns the exponents of all monomials of a family, by increasing degree. */
function monomials(variables: number, { each, all }: DegreeLimits): (readonly number[])[] {
  let found: (readonly number[])[] = [[]];
  for (let i = 0; i < variables; i++)
    found = found.flatMap((exponents) => Array.from({ length: each + 1 }, (_, power) => [...exponents, power]));
  return found.filter((exponents) => degree(exponents) <= all).sort((a, b) => degree(a) - degree(b));
}

const degree = (powers: readonly number[]): number => powers.reduce((sum, power) => sum + power, 0);
const monomial = (powers: readonly number[], point: readonly number[]): number =>
  powers.reduce((product, power, i) => product * pow(point[i], power), 1);

function sizeOf(terms: readonly QuotientTerm[]): number {
  return terms.reduce((sum, { powers, weight }) => {
    const totalDegree = degree(powers);
    return sum + Math.max(1, totalDegree) + Number(totalDegree > 0 && Math.abs(weight) !== 1);
  }, 0);
}

function quotientAt(terms: readonly QuotientTerm[], point: readonly number[]): number {
  let above = 0;
  let under = 0;
  for (const { powers, below, weight } of terms) {
    const value = weight * monomial(powers, point);
    if (below) under += value;
    else above += value;
  }
  return above / under;
}
