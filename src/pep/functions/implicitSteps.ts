import { accumulate, type GramRow, sameVector, sizeOf } from '../gram/gramRow.js';
import { type GramSpace, point } from '../gram/gramSpace.js';
import type { Summand } from './functions.js';

interface Taken {
  readonly of: readonly Summand[];
  readonly from: GramRow;
  readonly to: GramRow;
}

/** Steps that end this close to x*, in the unit of lengths, are known by what they differ from a step that stays there. */
const CLOSE = 0.1;

/** Steps along subgradients at their end: proximal points, projections and resolvents. A step that is taken twice ends alike. */
export class ImplicitSteps {
  private readonly taken: Taken[] = [];
  private readonly balanced: Taken[] = [];

  constructor(private readonly space: GramSpace) {}

  /** to = from - (sum of weight times a subgradient of each at `to`): fresh unknowns, which the functions give as their answers there. */
  take(from: GramRow, of: readonly Summand[]): GramRow {
    const known = found(this.taken, from, of);
    if (known) return known;
    // Where the gradient is mu x + g, the end is (from - length g)/(1 + length mu).
    const distance = distanceAfter(from, of);
    const gradients = of.map(({ part, weight }) => {
      const g =
        distance > 0 && distance < CLOSE * this.space.unit
          ? part.unknownNear(part.solution!, distance / weight)
          : part.unknown(from.slice(1), weight);
      if (part.parabola) accumulate(g, 1, part.parabola.slope);
      return g;
    });
    const bent = 1 + of.reduce((sum, { part, weight }) => sum + weight * (part.parabola?.mu ?? 0), 0);
    const place = point(from, 'a proximal step');
    gradients.forEach((g, i) => accumulate(place, -of[i].weight, g));
    place.forEach((coefficient, i) => (place[i] = coefficient / bent));
    const to = [1, ...place];
    of.forEach(({ part }, i) => {
      if (part.parabola) accumulate(gradients[i], part.parabola.mu, place);
      part.answer(place, gradients[i]);
    });
    this.taken.push({ of, from: [...from], to });
    return to;
  }

  /**
   * A point where slope + the sum of weight times a gradient of each is 0: the end of a Bregman step, or a minimizer of a sum. The
   * functions have these gradients there from now on.
   */
  balance(slope: GramRow, of: readonly Summand[]): GramRow {
    const known = found(this.balanced, slope, of);
    if (known) return known;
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

function found(steps: readonly Taken[], from: GramRow, of: readonly Summand[]): GramRow | undefined {
  const isSame = (other: readonly Summand[]): boolean =>
    other.length === of.length && other.every(({ part, weight }, i) => part === of[i].part && weight === of[i].weight);
  return steps.find((step) => isSame(step.of) && sameVector(step.from, from))?.to;
}

/**
 * How far from x* a step of convex functions, or monotone operators, ends at most, as far as it shows: no farther apart than two
 * steps begin, of which the other stays at x*.
 */
function distanceAfter(from: GramRow, of: readonly Summand[]): number {
  const begins = from.slice(1);
  for (const { part, weight } of of) {
    const { solution, parabola } = part;
    if (!solution || parabola || weight < 0) return Number.POSITIVE_INFINITY;
    accumulate(begins, -weight, solution.g);
  }
  return sizeOf(begins);
}
