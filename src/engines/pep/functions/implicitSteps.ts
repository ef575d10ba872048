/**
 * Models proximal steps, projections and resolvents in performance estimation, by the subgradient at their end point.
 *
 * A `GramVector` is a symbolic vector: its coefficient of x*, followed by its coefficients in the basis of the Gram
 * matrix. A function's minorant is its known quadratic part, if that is treated separately (`quadraticPart.ts`).
 * `slice(1)` and `point` drop the coefficient of x*, which is 1 for a point and 0 for a direction.
 * A `Summand` is a function, `part`, with a weight. `part.solution` is its interpolation point (x, g, f) at x*.
 */

import { type GramSpace, point } from '../gram/gramSpace.ts';
import { accumulate, type GramVector, sameVector, sizeOf } from '../gram/gramVector.ts';
import type { Summand } from './functions.ts';

interface Step {
  readonly summands: readonly Summand[];
  readonly from: GramVector;
  readonly to: GramVector;
}

/**
 * If a step ends this close to x*, relative to the typical distance, its subgradient is expressed relative to the one
 * at x*.
 */
const CLOSE = 0.1;

/** The implicit steps of a run. A repeated step has the same result. */
export class ImplicitSteps {
  private readonly steps: Step[] = [];
  private readonly stationaryPoints: Step[] = [];
  private readonly space: GramSpace;

  constructor(space: GramSpace) {
    this.space = space;
  }

  /** Returns the point `to` = from - sum of weight*g, where each g is a new subgradient of its function at `to`. */
  take(from: GramVector, summands: readonly Summand[]): GramVector {
    const earlier = findStep(this.steps, from, summands);
    if (earlier) return earlier;
    const distance = distanceAfter(from, summands);
    const endsNearSolution = distance > 0 && distance < CLOSE * this.space.unit;
    const gradients = summands.map(({ part, weight }) => {
      // Both calls create an unknown subgradient. The first writes it as the subgradient at x* plus a small vector.
      const g = endsNearSolution
        ? part.unknownNear(part.solution!, distance / weight)
        : part.unknown(from.slice(1), weight);
      if (part.minorant) accumulate(g, 1, part.minorant.slope);
      return g;
    });
    // If the gradient is mu*x + g, the end point is (from - weight*g)/(1 + weight*mu).
    const denominator = 1 + summands.reduce((sum, { part, weight }) => sum + weight * (part.minorant?.mu ?? 0), 0);
    const end = point(from, 'a proximal step');
    gradients.forEach((g, i) => accumulate(end, -summands[i].weight, g));
    end.forEach((coefficient, i) => (end[i] = coefficient / denominator));
    const to = [1, ...end];
    // Each function gets an interpolation point at the end of the step.
    summands.forEach(({ part }, i) => {
      if (part.minorant) accumulate(gradients[i], part.minorant.mu, end);
      part.answer(end, gradients[i]);
    });
    this.steps.push({ summands, from: [...from], to });
    return to;
  }

  /**
   * Returns a point at which slope + sum of weight*gradient is 0: the result of a Bregman step, or the minimizer of a
   * sum.
   */
  balance(slope: GramVector, summands: readonly Summand[]): GramVector {
    const earlier = findStep(this.stationaryPoints, slope, summands);
    if (earlier) return earlier;
    const to = this.space.freshPoint();
    const others = [...summands];
    const last = others.pop()!;
    const partialSum = slope.slice(1);
    for (const { part, weight } of others) accumulate(partialSum, weight, part.at(to).g);
    // The last gradient is not free: it cancels the others, and later oracle calls at this point return it.
    const lastGradient = partialSum.map((coefficient) => -coefficient / last.weight);
    last.part.settle(to.slice(1), lastGradient);
    this.stationaryPoints.push({ summands, from: [...slope], to });
    return to;
  }
}

function findStep(steps: readonly Step[], from: GramVector, summands: readonly Summand[]): GramVector | undefined {
  const isSame = (other: readonly Summand[]): boolean =>
    other.length === summands.length &&
    other.every(({ part, weight }, i) => part === summands[i].part && weight === summands[i].weight);
  return steps.find((step) => isSame(step.summands) && sameVector(step.from, from))?.to;
}

/**
 * Bounds the distance of a step's end point from x*. Resolvents are nonexpansive, so it is at most the distance from
 * the start of the step that ends at x*.
 */
function distanceAfter(from: GramVector, summands: readonly Summand[]): number {
  const offset = from.slice(1);
  for (const { part, weight } of summands) {
    const { solution, minorant } = part;
    if (!solution || minorant || weight < 0) return Number.POSITIVE_INFINITY;
    accumulate(offset, -weight, solution.g);
  }
  return sizeOf(offset);
}
