/** Solves a quadratic program over the simplex with Wolfe's active-set method, in any arithmetic. */

import { combination, difference, dot } from '../../../src/model/problems/functions/fieldVectors.ts';
import type { Field, Scalar } from '../../../src/numerics/spaces/space.ts';

type Point = readonly Scalar[];

/** The iteration limit, per point. Only rounding errors can make the method cycle for so long. */
const MOST_CHANGES = 50;
/** The tolerance, in units of the rounding error, for a reduced cost of zero and for affine dependence. */
const ULPS = 256;

/**
 * Returns the weights a in the simplex that minimize `curvature/2*|x - sum_i a_i*points_i|^2 + sum_i a_i*costs_i`, in
 * any arithmetic.
 *
 * This is an active-set method. The support stays affinely independent: a point enters by its reduced cost, and leaves
 * if the minimizer over the affine hull of the support is outside the simplex.
 *
 * @see Wolfe (1976), "Finding the nearest point in a polytope", here with costs.
 */
export function hullWeights(
  A: Field,
  curvature: Scalar,
  x: Point,
  points: readonly Point[],
  costs: readonly Scalar[],
): Scalar[] {
  const weights = points.map(() => A.of(0));
  const vertexValues = points.map((y, i) =>
    A.add(A.mul(A.div(curvature, A.of(2)), squaredDistance(A, x, y)), costs[i]),
  );
  const start = argmin(A, vertexValues);
  weights[start] = A.of(1);
  if (points.length === 1) return weights;
  const longest = A.sqrt(longestSquare(A, x, points));
  const largestCost = largestSize(A, costs);
  let active: Active = { support: [start], qr: { q: [], r: [] } };
  let residual = difference(A, x, points[start]);
  let objective = vertexValues[start];
  const reduced = points.map(() => A.of(0));
  /** The points that had a negative reduced cost, but did not decrease the objective when they entered the support. */
  const stalled = new Set<number>();
  for (let change = 0; change < MOST_CHANGES * points.length; change++) {
    for (let i = 0; i < points.length; i++) reduced[i] = A.sub(costs[i], A.mul(curvature, dot(A, residual, points[i])));
    let level = A.of(0);
    for (const i of active.support) level = A.add(level, A.mul(weights[i], reduced[i]));
    // In exact arithmetic the reduced costs of the support equal `level`. Their rounding errors could hide a better
    // point.
    for (const i of [...active.support, ...stalled]) reduced[i] = level;
    let entering = argmin(A, reduced);
    const distance = A.sqrt(dot(A, residual, residual));
    const slack = A.mul(A.of(ULPS * A.epsilon), A.add(A.mul(A.mul(curvature, distance), longest), largestCost));
    if (A.compare(reduced[entering], A.sub(level, slack)) >= 0) {
      // Close to a degenerate hull the reduced costs are unreliable, so try the remaining points one by one.
      const isBetween = (low: number, high: number): boolean =>
        A.compare(distance, A.mul(A.of(low), longest)) > 0 && A.compare(distance, A.mul(A.of(high), longest)) < 0;
      if (!isBetween(ULPS * A.epsilon, ULPS * Math.sqrt(A.epsilon))) break;
      entering = points.findIndex((_, i) => !stalled.has(i) && !active.support.includes(i));
      if (entering < 0) break;
    }
    const before = Array.from(weights);
    const grown = minimizeOverSupport(
      A,
      curvature,
      x,
      points,
      costs,
      addToSupport(A, points, active, weights, entering),
      weights,
    );
    const next = difference(A, x, combination(A, points, weights));
    const nextObjective = A.add(A.mul(A.div(curvature, A.of(2)), dot(A, next, next)), dot(A, costs, weights));
    // A step that does not decrease the objective was caused by rounding. Undo it and try another point.
    if (A.compare(nextObjective, objective) >= 0) {
      before.forEach((weight, i) => void (weights[i] = weight));
      stalled.add(entering);
      continue;
    }
    stalled.clear();
    [active, residual, objective] = [grown, next, nextObjective];
  }
  return weights;
}

/**
 * The affinely independent points with positive weights, and the QR factors of their differences from the first one.
 */
interface Active {
  readonly support: readonly number[];
  readonly qr: QrFactors;
}

/** The orthonormal columns of Q, and the columns of the upper triangular R. Column k of R has length k + 1. */
interface QrFactors {
  readonly q: readonly Point[];
  readonly r: readonly Point[];
}

/** Adds a point to the support. If it lies in the affine hull of the support, it replaces another point. */
function addToSupport(
  A: Field,
  points: readonly Point[],
  { support, qr }: Active,
  weights: Scalar[],
  entering: number,
): Active {
  const base = points[support[0]];
  const towards = difference(A, points[entering], base);
  const coefficients = qr.q.map((q) => dot(A, q, towards));
  const rest = Array.from(towards);
  qr.q.forEach((q, k) => {
    subtract(A, rest, coefficients[k], q);
  });
  const size = A.add(dot(A, towards, towards), dot(A, base, base));
  const isIndependent = A.compare(dot(A, rest, rest), A.mul(A.of((ULPS * A.epsilon) ** 2), size)) > 0;
  if (isIndependent) return { support: [...support, entering], qr: appendColumn(A, qr, towards) };
  const combined = withFirst(A, solveUpper(A, qr.r, coefficients));
  const { drop, stepLength } = firstToVanish(A, support, weights, combined);
  support.forEach((i, k) => (weights[i] = A.sub(weights[i], A.mul(stepLength, combined[k]))));
  weights[support[drop]] = A.of(0);
  weights[entering] = stepLength;
  return activeOf(A, points, [...support.filter((_, k) => k !== drop), entering]);
}

/**
 * Moves to the minimizer over the affine hull of the support, and drops each point whose weight reaches 0 on the way.
 */
function minimizeOverSupport(
  A: Field,
  curvature: Scalar,
  x: Point,
  points: readonly Point[],
  costs: readonly Scalar[],
  given: Active,
  weights: Scalar[],
): Active {
  let active = given;
  for (;;) {
    const { support, qr } = active;
    const [first, ...others] = support;
    const extra = others.map((i) => A.div(A.sub(costs[i], costs[first]), curvature));
    const away = difference(A, x, points[first]);
    const tilt = solveLower(A, qr.r, extra);
    const right = qr.q.map((q, k) => A.sub(dot(A, q, away), tilt[k]));
    const target = withFirst(A, solveUpper(A, qr.r, right));
    if (target.every((w) => A.compare(w, A.of(0)) >= 0)) {
      support.forEach((i, k) => (weights[i] = target[k]));
      return active;
    }
    const rates = support.map((i, k) => A.sub(weights[i], target[k]));
    const { drop, stepLength } = firstToVanish(A, support, weights, rates);
    support.forEach((i, k) => (weights[i] = A.sub(weights[i], A.mul(stepLength, rates[k]))));
    weights[support[drop]] = A.of(0);
    active = activeOf(
      A,
      points,
      support.filter((_, k) => k !== drop),
    );
  }
}

/** Prepends the weight that makes the sum 1. */
function withFirst(A: Field, others: readonly Scalar[]): Scalar[] {
  return [others.reduce((sum, w) => A.sub(sum, w), A.of(1)), ...others];
}

/** The ratio test: finds the first weight that reaches 0 when the weights decrease at the given rates. */
function firstToVanish(
  A: Field,
  support: readonly number[],
  weights: readonly Scalar[],
  rates: readonly Scalar[],
): { drop: number; stepLength: Scalar } {
  let found: { drop: number; stepLength: Scalar } | undefined;
  support.forEach((i, drop) => {
    if (A.compare(rates[drop], A.of(0)) <= 0) return;
    const stepLength = A.div(weights[i], rates[drop]);
    if (!found || A.compare(stepLength, found.stepLength) < 0) found = { drop, stepLength };
  });
  return found ?? { drop: 0, stepLength: A.of(0) };
}

function activeOf(A: Field, points: readonly Point[], support: readonly number[]): Active {
  const [first, ...others] = support;
  const qr = others.reduce<QrFactors>((built, i) => appendColumn(A, built, difference(A, points[i], points[first])), {
    q: [],
    r: [],
  });
  return { support, qr };
}

/** Appends a column by Gram-Schmidt with reorthogonalization. */
function appendColumn(A: Field, { q, r }: QrFactors, vector: Point): QrFactors {
  const rest = Array.from(vector);
  const coefficients = q.map(() => A.of(0));
  for (let pass = 0; pass < 2; pass++)
    q.forEach((unit, i) => {
      const coefficient = dot(A, unit, rest);
      coefficients[i] = A.add(coefficients[i], coefficient);
      subtract(A, rest, coefficient, unit);
    });
  const length = A.sqrt(dot(A, rest, rest));
  return { q: [...q, rest.map((xi) => A.div(xi, length))], r: [...r, [...coefficients, length]] };
}

/** Solves R w = right by back substitution. */
function solveUpper(A: Field, r: readonly Point[], right: readonly Scalar[]): Scalar[] {
  const w = Array.from(right);
  for (let i = w.length - 1; i >= 0; i--) {
    for (let k = i + 1; k < w.length; k++) w[i] = A.sub(w[i], A.mul(r[k][i], w[k]));
    w[i] = A.div(w[i], r[i][i]);
  }
  return w;
}

/** Solves R^T w = right by forward substitution. */
function solveLower(A: Field, r: readonly Point[], right: readonly Scalar[]): Scalar[] {
  const w = Array.from(right);
  for (let i = 0; i < w.length; i++) {
    for (let k = 0; k < i; k++) w[i] = A.sub(w[i], A.mul(r[i][k], w[k]));
    w[i] = A.div(w[i], r[i][i]);
  }
  return w;
}

/** x = x - factor y */
function subtract(A: Field, x: Scalar[], factor: Scalar, y: Point): void {
  for (let i = 0; i < x.length; i++) x[i] = A.sub(x[i], A.mul(factor, y[i]));
}

function squaredDistance(A: Field, x: Point, y: Point): Scalar {
  let sum = A.of(0);
  for (let i = 0; i < x.length; i++) {
    const residual = A.sub(x[i], y[i]);
    sum = A.add(sum, A.mul(residual, residual));
  }
  return sum;
}

/** The largest of ||x||^2 and ||y||^2 over the points. */
function longestSquare(A: Field, x: Point, points: readonly Point[]): Scalar {
  let most = dot(A, x, x);
  for (const y of points) {
    const square = dot(A, y, y);
    if (A.compare(square, most) > 0) most = square;
  }
  return most;
}

/** Returns the largest |cost|, or the smallest positive number if all costs are 0. */
function largestSize(A: Field, costs: readonly Scalar[]): Scalar {
  let most = A.of(Number.MIN_VALUE);
  for (const cost of costs) {
    const size = A.abs(cost);
    if (A.compare(size, most) > 0) most = size;
  }
  return most;
}

/** Returns the first index of the smallest value. */
function argmin(A: Field, values: readonly Scalar[]): number {
  let best = 0;
  for (let i = 1; i < values.length; i++) if (A.compare(values[i], values[best]) < 0) best = i;
  return best;
}
