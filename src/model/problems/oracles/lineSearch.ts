/** Exact line search. */

import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import { type ConcreteProblem, defineOracle, implementationOf } from '../oracleDefinition.ts';
import { hessian } from './hessian.ts';

type LineSearch = (x: Vector, direction: Vector) => Scalar;

/** Minimizes a quadratic along a line in closed form. Returns 0 if the curvature along the line is not positive. */
function byCurvature({ objective: f, space }: ConcreteProblem, product: (v: Vector, out: Vector) => void): LineSearch {
  const { scalar } = space;
  const slope = space.zeros();
  const image = space.zeros();
  const zero = scalar.of(0);
  return (x, direction) => {
    f!.gradient(x, slope);
    product(direction, image);
    const curvature = space.dot(direction, image);
    return scalar.compare(curvature, zero) > 0 ? scalar.div(space.dot(slope, direction), curvature) : zero;
  };
}

/** The limit on the doublings that bracket the minimum, and on the steps that shrink the bracket. */
const MAX_ITERATIONS = 400;

/** Minimizes a convex function along a line to full precision, by finding the root of the directional derivative. */
function bySlope({ objective: f, space }: ConcreteProblem): LineSearch {
  const { of, add, sub, mul, div, neg, compare } = space.scalar;
  const zero = of(0);
  const half = of(0.5);
  const ahead = space.zeros();
  const gradient = space.zeros();
  const opposite = space.zeros();
  const search: LineSearch = (x, direction) => {
    /** The negative derivative of f(x - t direction). */
    const descentRate = (t: Scalar): Scalar => {
      space.copy(ahead, x);
      space.subtractScaled(ahead, t, direction);
      f!.gradient(ahead, gradient);
      return space.dot(gradient, direction);
    };
    let low = zero;
    let atLow = descentRate(zero);
    let high = of(1);
    if (compare(atLow, zero) < 0 && direction !== opposite) {
      space.copy(opposite, direction);
      space.scale(opposite, of(-1));
      return neg(search(x, opposite));
    }
    if (compare(atLow, zero) <= 0) return zero;
    let atHigh = descentRate(high);
    // At the end of a long direction, the gradient may overflow.
    for (let n = 0; Number.isNaN(compare(atHigh, zero)) && compare(atLow, zero) > 0 && n < MAX_ITERATIONS; n++) {
      high = mul(half, high);
      atHigh = descentRate(high);
    }
    for (let n = 0; compare(atHigh, zero) > 0 && n < MAX_ITERATIONS; n++) {
      [low, atLow, high] = [high, atHigh, add(high, high)];
      atHigh = descentRate(high);
    }
    // Regula falsi with the Illinois modification.
    for (let n = 0; compare(atHigh, zero) < 0 && n < MAX_ITERATIONS; n++) {
      const t = add(low, div(mul(atLow, sub(high, low)), sub(atLow, atHigh)));
      if (compare(t, low) <= 0 || compare(t, high) >= 0) return t;
      const value = descentRate(t);
      if (compare(value, zero) > 0) [low, atLow, atHigh] = [t, value, mul(half, atHigh)];
      else [high, atHigh, atLow] = [t, value, mul(half, atLow)];
    }
    return compare(atHigh, neg(zero)) === 0 ? high : low;
  };
  return search;
}

/** The t that minimizes f(x - t direction), for quadratics and for convex f. */
export const exactLineSearch = defineOracle<LineSearch>({
  title: 'known constant Hessian, nor is it known to be convex',
  coordinates(problemView) {
    if (!problemView.objective) return undefined;
    const product = implementationOf(hessian, 'coordinates', problemView);
    if (product) return byCurvature(problemView, product);
    const isConvex = Object.keys(problemView.problem?.facts ?? {}).some((fact) =>
      /^(strongly-)?convex(@each)?$/.test(fact),
    );
    return isConvex ? bySlope(problemView) : undefined;
  },
  worstCase: ({ lineStep }) => lineStep,
});
