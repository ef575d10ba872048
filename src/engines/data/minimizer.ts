/**
 * Proves that a minimizer lies near a computed point, or that there is none.
 *
 * The error bounds assume that the losses are accurate to a few units in the last place (see numerics/rows/losses.as).
 */

import { certifySmallest, gamma, MAX_GRAM_ORDER, roundUp } from './eigenvalues.ts';
import type { LinearModel } from './model.ts';
import { type Gram, norm } from './modelMatrix.ts';
import { approximateMinimizer } from './newton.ts';
import { evaluateAt, residuals } from './objective.ts';

export interface CertifiedMinimizer {
  readonly status: 'certified';
  /** The computed point z, and f(z) as computed. */
  readonly point: Float64Array;
  readonly minimum: number;
  /** Upper bounds on |z - x*| and on |minimum - f*|. */
  readonly distanceError: number;
  readonly valueError: number;
  /** Upper bounds on f(z) - f* and on mean_i |∇f_i(z)|^2. */
  readonly gap: number;
  readonly secondMoment: number;
  /** A lower bound on the eigenvalues of the Hessian near x*. */
  readonly curvature: number;
}

/** `none`: the classes are separable, so the infimum is 0 and is not attained. `unknown`: neither could be shown. */
export type Minimizer = CertifiedMinimizer | { readonly status: 'none' | 'unknown' };

/**
 * Minimizes the model and verifies the result. If f is m-strongly convex on a ball around z whose radius exceeds
 * |∇f(z)|/m, then a minimizer x* lies in the ball, |z - x*| <= |∇f(z)|/m, and f(z) - f* <= |∇f(z)|^2/(2m).
 *
 * @param mu - A certified constant of strong convexity, or 0.
 * @param rowNorms - Upper bounds on |a_i|.
 */
export function certifyMinimizer(
  model: LinearModel,
  { mu, rowNorms, gram }: { mu: number; rowNorms: Float64Array; gram?: Gram },
  checkpoint: () => void,
): Minimizer {
  let isSeparable = false;
  const point = approximateMinimizer(model, gram, (x) => {
    checkpoint();
    isSeparable = model.loss.name === 'logistic' && model.ridge === 0 && separates(model, x);
    return isSeparable;
  });
  if (isSeparable) return { status: 'none' };
  const { value, valueRounding, gradientNorm, secondMoment } = evaluate(model, point, rowNorms);
  const curvature = mu > 0 ? mu : localCurvature(model, point, gradientNorm, rowNorms);
  const distanceError = roundUp(gradientNorm / curvature);
  if (!Number.isFinite(distanceError)) return { status: 'unknown' };
  const gap = roundUp((gradientNorm * distanceError) / 2);
  const valueError = roundUp(valueRounding + gap);
  // The local curvature ignores the columns of zeros, along which f is constant.
  const isFlat = mu === 0 && model.zeroColumns.length > 0;
  const errors = { distanceError, valueError, gap };
  return { status: 'certified', point, minimum: value, ...errors, secondMoment, curvature: isFlat ? 0 : curvature };
}

/** Bounds the rounding error of each residual at x. */
function residualErrors({ matrix, offsets }: LinearModel, x: Float64Array): Float64Array {
  const sizes = matrix.products(x.map(Math.abs), 1);
  return sizes.map((size, i) => roundUp(gamma(matrix.columns) * (size + Math.abs(offsets[i]))));
}

/** Tests whether x classifies every row correctly, by more than rounding. */
function separates(model: LinearModel, x: Float64Array): boolean {
  const margins = residuals(model, x);
  const exceed = (least: (i: number) => number) => margins.every((t, i) => t > least(i) || model.weights[i] === 0);
  if (!exceed(() => 0)) return false;
  const errors = residualErrors(model, x);
  return exceed((i) => errors[i]);
}

/** Computes f(z) with a bound on its rounding error, and upper bounds on |∇f(z)| and mean_i |∇f_i(z)|^2. */
function evaluate(model: LinearModel, z: Float64Array, rowNorms: Float64Array) {
  const { matrix, loss, weights, offsets, ridge } = model;
  const { rows, columns } = matrix;
  const { value, gradient } = evaluateAt(model, z);
  const errors = residualErrors(model, z);
  const penalty = ridge * norm(z);
  const relative = gamma(rows + columns);
  let valueRounding = relative * value;
  let gradientRounding = relative * penalty;
  let moment = 0;
  const centers = residuals(model, z);
  for (let i = 0; i < rows; i++) {
    const t = centers[i];
    const slope = weights[i] * loss.slope(t);
    // The slope is monotone and Lipschitz.
    const spread = Math.abs(loss.slope(t + 2 * errors[i]) - loss.slope(t - 2 * errors[i]));
    const slopeError = weights[i] * Math.min(loss.maxCurvature * errors[i], spread) + gamma(0) * Math.abs(slope);
    const size = Math.abs(slope) + slopeError;
    valueRounding += (size * errors[i]) / rows;
    gradientRounding += ((slopeError + relative * size) * rowNorms[i]) / rows;
    // |slope a_i + ridge z|^2, expanded so that sparse rows stay sparse. Its terms may cancel.
    const squared = (slope * rowNorms[i]) ** 2 + 2 * slope * ridge * (t + offsets[i]) + penalty ** 2;
    const cancellation = relative * (size * rowNorms[i] + penalty) ** 2 + 4 * size * ridge * errors[i];
    moment +=
      (Math.sqrt(Math.max(0, squared + cancellation)) + (slopeError + relative * size) * rowNorms[i]) ** 2 / rows;
  }
  return {
    value,
    valueRounding: roundUp(valueRounding, rows),
    gradientNorm: roundUp(norm(gradient) + gradientRounding, rows + columns),
    secondMoment: roundUp(moment, rows),
  };
}

/** Returns a constant m of strong convexity on a ball around z with a radius above |∇f(z)|/m, or 0 if none is found. */
function localCurvature(model: LinearModel, z: Float64Array, gradientNorm: number, rowNorms: Float64Array): number {
  const { matrix, loss, weights, zeroColumns } = model;
  if (matrix.columns > MAX_GRAM_ORDER) return 0;
  const centers = residuals(model, z);
  const errors = residualErrors(model, z);
  const onBall = (radius: number): number => {
    const curvatures = centers.map((t, i) => {
      const reach = roundUp(radius * rowNorms[i] + 2 * errors[i]);
      return (weights[i] * Math.min(loss.curvature(t - reach), loss.curvature(t + reach))) / matrix.rows;
    });
    const gram = matrix.columnGram(curvatures);
    // f does not depend on the coordinates of zero columns, so adding a quadratic in them keeps x* a minimizer.
    const largest = gram.lower.reduce((most, row, j) => Math.max(most, row[j]), 0);
    for (const j of zeroColumns) gram.lower[j][j] = largest;
    return certifySmallest(gram);
  };
  const radius = (2 * gradientNorm) / onBall(0);
  const curvature = Number.isFinite(radius) ? onBall(radius) : 0;
  return curvature * radius > roundUp(gradientNorm) ? curvature : 0;
}
