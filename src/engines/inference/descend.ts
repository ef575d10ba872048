/** A trust-region cutting-plane method for the maximum of smooth functions. */

import { maxOf } from '../../common/arrays.ts';
import type { Constraint, LinearForm } from '../../numerics/sdp/sdp.ts';
import { solveSdp } from '../../numerics/sdp/solve.ts';

/** A value and its gradient. */
export interface ValueAndGradient {
  readonly value: number;
  readonly gradient: readonly number[];
}

/** A linearization at the point x. */
interface Tangent extends ValueAndGradient {
  readonly x: readonly number[];
}

export interface DescendOptions {
  /** The largest number of function evaluations. */
  readonly maxEvaluations?: number;
  /** The initial radius of the trust region, in the maximum norm. */
  readonly radius?: number;
}

/** The search stops if the model predicts a smaller relative decrease. */
const MIN_DECREASE = 1e-9;
/** The relative cost of moving a coordinate. It keeps the iterate from drifting where the function is constant. */
const FLAT = 1e-6;
/** The ratios of actual to predicted decrease below which the radius shrinks, and above which it grows. */
const POOR = 0.1;
const GOOD = 0.5;

/**
 * Returns a local minimizer. Each iteration minimizes the maximum of the nearest linearizations within a trust region.
 * The convergence is quadratic if as many pieces meet at the minimizer as there are coordinates.
 *
 * @param objective - A positive function, which is infinite outside its domain.
 */
export function descend(
  objective: (x: readonly number[]) => ValueAndGradient,
  start: readonly number[],
  { maxEvaluations = 100, radius: first = 0.5 }: DescendOptions = {},
): Tangent {
  let center: Tangent = { x: start, ...objective(start) };
  let tangents = [center];
  let radius = first;
  for (let evaluations = 1; evaluations < maxEvaluations && Number.isFinite(center.value); evaluations++) {
    const { x, predicted } = modelMinimum(center, tangents, radius);
    if (!(predicted > MIN_DECREASE * center.value)) break;
    const trialPoint: Tangent = { x, ...objective(x) };
    const length = distance(x, center.x);
    const ratio = (center.value - trialPoint.value) / predicted;
    if (Number.isFinite(trialPoint.value)) tangents.push(trialPoint);
    if (ratio > 0) center = trialPoint;
    if (ratio > GOOD && length > 0.9 * radius) radius *= 2;
    else if (!(ratio > POOR)) radius = Math.max(length, radius / 8) / 2;
    // Distant linearizations are poor models of a nonconvex function.
    tangents = tangents
      .sort((a, b) => distance(a.x, center.x) - distance(b.x, center.x))
      .slice(0, 3 * (start.length + 2));
  }
  return center;
}

const distance = (x: readonly number[], y: readonly number[]): number =>
  maxOf(x.map((coordinate, i) => Math.abs(coordinate - y[i])));

/**
 * Minimizes the model by a linear program. Its variables are the step relative to the radius, the model value, and the
 * absolute values of the step.
 */
function modelMinimum(
  center: Tangent,
  tangents: readonly Tangent[],
  radius: number,
): { readonly x: readonly number[]; readonly predicted: number } {
  const n = center.x.length;
  const unit = center.value;
  const linear = (free: LinearForm['free'], constant = 0): LinearForm => ({ constant, gram: [], free });
  const cuts = tangents.map(({ x, value, gradient }): Constraint => {
    const atCenter = gradient.reduce((sum, slope, i) => sum + slope * (center.x[i] - x[i]), value);
    const coefficients = gradient.map((slope, i) => [i, (slope * radius) / unit] as const);
    // A linearization that lies above the function at the center is shifted down.
    return { form: linear([...coefficients, [n, -1]], Math.min(0, atCenter / unit - 1)), is: '<=' };
  });
  const lengths = center.x.map((_, i) => n + 1 + i);
  const trustRegion = lengths.flatMap((length, i): Constraint[] => [
    ...[1, -1].map(
      (sign): Constraint => ({
        form: linear([
          [i, sign],
          [length, -1],
        ]),
        is: '<=',
      }),
    ),
    { form: linear([[length, 1]], -1), is: '<=' },
  ]);
  const { free } = solveSdp({
    order: 0,
    free: 2 * n + 1,
    objective: linear([[n, -1], ...lengths.map((length) => [length, -FLAT * radius] as const)]),
    constraints: [...cuts, ...trustRegion],
  });
  return { x: center.x.map((coordinate, i) => coordinate + radius * free[i]), predicted: -free[n] * unit };
}
