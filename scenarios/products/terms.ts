/** The nonsmooth terms h of products, each with a slope s for which h(x) + s*x_1 has the minimum 0 at x*. */
import { boxSet, l1Norm, type Proximal, safelyAbove } from 'boundlab/functions';
import { type Facts, WHOLE_SPACE } from 'boundlab/internal';
import { initialPoint } from '../large/shared/sizes.ts';
import { type Instance, type Row, unitLength } from './fields.ts';

export interface PlacedTerm {
  readonly proximal: Proximal;
  /** The first coordinate of x*. The others are 0. */
  readonly center: number;
  /** The first coordinate of ∇f(x*). The others are 0. */
  readonly slope: number;
  /** For a bounded feasible set: the largest distance from x* in each coordinate. */
  readonly radii?: readonly number[];
  readonly facts: Facts;
  /** The values of the symbols in the formula of the term. */
  readonly symbols?: Readonly<Record<string, unknown>>;
}

export interface Term extends Row {
  /** The end of the formula of a product. */
  readonly formula?: string;
  /** The name of x - x* in the formula. Default: x. */
  readonly variable?: string;
  place(instance: Instance): PlacedTerm;
}

/** Bounds the Euclidean norm from above, allowing for one rounding error in each term of the sum. */
export function normBound(vector: readonly number[]): number {
  const squares = vector.reduce((total, entry) => total + entry * entry, 0);
  return safelyAbove(Math.sqrt(squares * (1 + vector.length * Number.EPSILON)));
}

const distanceFromKink = (instance: Instance): number => Math.max(0, instance.offset - 1) * unitLength(instance);

export const TERMS: Readonly<Record<string, Term>> = {
  free: {
    fields: [],
    place: () => ({
      proximal: WHOLE_SPACE,
      center: 0,
      slope: 0,
      facts: { minimizer: [], constrained: [], nonnegative: [] },
    }),
  },
  box: {
    title: 'on a box',
    formula: '+ s*x_1 for low <= x_j <= high_j',
    fields: ['pull', 'offset'],
    place(instance) {
      const margin = distanceFromKink(instance);
      const high = initialPoint({ ...instance, D: unitLength(instance) });
      const low = high.map(() => 0 - margin);
      const widths = high.map((end) => end + margin);
      const radii = high.map((end) => Math.max(end, margin));
      const slope = margin === 0 ? instance.scale * instance.pull : 0;
      return {
        proximal: boxSet(low, high),
        center: 0,
        slope,
        radii,
        facts: {
          constrained: [],
          box: [safelyAbove(widths.reduce((a, b) => Math.max(a, b)))],
          'bounded-set': [normBound(widths)],
          'feasible-radius': [normBound(radii)],
        },
        symbols: { s: slope, low: low[0], high },
      };
    },
  },
  l1: {
    title: 'with an l1 penalty',
    formula: '+ s*x_1, u = x - center*e_1, h(x) = penalty*sum_j |x_j|',
    variable: 'u',
    fields: ['pull', 'offset'],
    place(instance) {
      const lambda = instance.scale * instance.pull;
      const center = distanceFromKink(instance);
      // The second factor is a subgradient of the absolute value at the center.
      const slope = -lambda * Math.min(1, 2 * instance.offset - 1);
      return {
        proximal: l1Norm(lambda),
        center,
        slope,
        facts: { composite: [] },
        symbols: { s: slope, center, penalty: lambda },
      };
    },
  },
};
