/**
 * Models proximal steps, projections and resolvents in performance estimation, by the subgradient at their end point.
 *
 * A `GramVector` is a symbolic vector: its coefficient of x*, followed by its coefficients in the basis of the Gram
 * matrix. A function's minorant is its known quadratic part, if that is treated separately (`quadraticPart.ts`).
 */

import { type GramSpace, point } from '../gram/gramSpace.js';
import { accumulate, type GramVector, sameVector, sizeOf } from '../gram/gramVector.js';
import type { Summand } from './functions.js';

interface Step {
  readonly of: readonly Summand[];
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
  private readonly balanced: Step[] = [];

  constructor(private readonly space: GramSpace) {}

  /** Returns the point `to` = from - sum of weight*g, where each g is a new subgradient of its function at `to`. */
  take(from: GramVector, of: readonly Summand[]): GramVector {
    const earlier = findStep(this.steps, from, of);
    if (earlier) return earlier;
    // If the gradient is mu*x + g, the end point is (from - weight*g)/(1 + weight*mu).
    const distance = distanceAfter(from, of);
    const gradients = of.map(({ part, weight }) => {
      const g =
        distance > 0 && distance < CLOSE * this.space.unit
          ? part.unknownNear(part.solution!, distance / weight)
          : part.unknown(from.slice(1), weight);
      if (part.minorant) accumulate(g, 1, part.minorant.slope);
      return g;
    });
    const denominator = 1 + of.reduce((sum, { part, weight }) => sum + weight * (part.minorant?.mu ?? 0), 0);
    const end = point(from, 'a proximal step');
    gradients.forEach((g, i) => accumulate(end, -of[i].weight, g));
    end.forEach((coefficient, i) => (end[i] = coefficient / denominator));
    const to = [1, ...end];
    of.forEach(({ part }, i) => {
      if (part.minorant) accumulate(gradients[i], part.minorant.mu, end);
      part.answer(end, gradients[i]);
    });
    this.steps.push({ of, from: [...from], to });
    return to;
  }

  /**
   * Returns a point at which slope + sum of weight*gradient is 0: the result of a Bregman step, or the minimizer of a
   * sum.
   */
  balance(slope: GramVector, of: readonly Summand[]): GramVector {
    const earlier = findStep(this.balanced, slope, of);
    if (earlier) return earlier;
    const to = this.space.freshPoint();
    const others = [...of];
    const last = others.pop()!;
    const rest = slope.slice(1);
    for (const { part, weight } of others) accumulate(rest, weight, part.at(to).g);
    last.part.settle(
      to.slice(1),
      rest.map((coefficient) => -coefficient / last.weight),
    );
    this.balanced.push({ of, from: [...slope], to });
    return to;
  }
}

function findStep(steps: readonly Step[], from: GramVector, of: readonly Summand[]): GramVector | undefined {
  const isSame = (other: readonly Summand[]): boolean =>
    other.length === of.length && other.every(({ part, weight }, i) => part === of[i].part && weight === of[i].weight);
  return steps.find((step) => isSame(step.of) && sameVector(step.from, from))?.to;
}

/**
 * Bounds the distance of a step's end point from x*. Resolvents are nonexpansive, so it is at most the distance from
 * the start of the step that ends at x*.
 */
function distanceAfter(from: GramVector, of: readonly Summand[]): number {
  const begins = from.slice(1);
  for (const { part, weight } of of) {
    const { solution, minorant } = part;
    if (!solution || minorant || weight < 0) return Number.POSITIVE_INFINITY;
    accumulate(begins, -weight, solution.g);
  }
  return sizeOf(begins);
}
