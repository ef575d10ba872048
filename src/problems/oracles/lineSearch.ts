import type { Scalar, Vector } from '../../numerics/spaces/space.js';
import { ability, answerOf, type Coordinated } from '../oracleDefinition.js';
import { hessian } from './hessian.js';

type LineSearch = (x: Vector, direction: Vector) => Scalar;

/** The t that minimizes f(x - t direction), in closed form for a quadratic; 0 where it has no curvature along it. */
function byCurvature({ objective: f, space }: Coordinated, product: (v: Vector, out: Vector) => void): LineSearch {
  const { scalar } = space;
  const [slope, image, zero] = [space.zeros(), space.zeros(), scalar.of(0)];
  return (x, direction) => {
    f!.gradient(x, slope);
    product(direction, image);
    const curvature = space.dot(direction, image);
    return scalar.compare(curvature, zero) > 0 ? scalar.div(space.dot(slope, direction), curvature) : zero;
  };
}

/** Doublings before a ray is taken to have no minimum, and halvings of a bracket in any arithmetic. */
const MOST = 400;

/** The same for a convex f, where the slope along the ray changes its sign: to the last digit of the arithmetic. */
function bySlope({ objective: f, space }: Coordinated): LineSearch {
  const { of, add, sub, mul, div, neg, compare } = space.scalar;
  const [zero, half] = [of(0), of(0.5)];
  const [ahead, gradient] = [space.zeros(), space.zeros()];
  return (x, direction) => {
    /** How fast f still falls at t. */
    const fall = (t: Scalar): Scalar => {
      space.copy(ahead, x);
      space.subtractScaled(ahead, t, direction);
      f!.gradient(ahead, gradient);
      return space.dot(gradient, direction);
    };
    let [low, atLow, high] = [zero, fall(zero), of(1)];
    if (compare(atLow, zero) <= 0) return zero;
    let atHigh = fall(high);
    for (let n = 0; compare(atHigh, zero) > 0 && n < MOST; n++) {
      [low, atLow, high] = [high, atHigh, add(high, high)];
      atHigh = fall(high);
    }
    // Secants, with the value at an end that stays halved so that it moves as well (Illinois).
    for (let n = 0; compare(atHigh, zero) < 0 && n < MOST; n++) {
      const t = add(low, div(mul(atLow, sub(high, low)), sub(atLow, atHigh)));
      if (compare(t, low) <= 0 || compare(t, high) >= 0) return t;
      const value = fall(t);
      if (compare(value, zero) > 0) [low, atLow, atHigh] = [t, value, mul(half, atHigh)];
      else [high, atHigh, atLow] = [t, value, mul(half, atLow)];
    }
    return compare(atHigh, neg(zero)) === 0 ? high : low;
  };
}

/** The t that minimizes f(x - t direction), for quadratics and for convex f. */
export const exactLineSearch = ability<LineSearch>({
  title: 'known constant Hessian, nor is it known to be convex',
  coordinates(known) {
    if (!known.objective) return undefined;
    const product = answerOf(hessian, 'coordinates', known);
    if (product) return byCurvature(known, product);
    const isConvex = Object.keys(known.problem?.facts ?? {}).some((fact) => /^(strongly-)?convex(@each)?$/.test(fact));
    return isConvex ? bySlope(known) : undefined;
  },
  worstCase: ({ lineStep }) => lineStep,
});
