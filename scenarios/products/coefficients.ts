/**
 * Computes the coefficients of a product, which determine its functions, its constants and its formula.
 *
 * With u = x - x*, component i is `f_i(x) = weight_i*sum_j spectrum_j*phi(u_j) + tilt_i*u_1 + slope*x_1`. The tilts
 * cancel, and both phi and `h(x) + slope*x_1` have the minimum 0 at x*. So x* is a global minimizer of f + h, even if
 * phi is not convex.
 */

import type { HalfLine } from 'boundlab/functions';
import type { Facts } from 'boundlab/internal';
import { pow } from 'boundlab/math';
import type { Family, Group } from './families.ts';
import { type Instance, splitRatio, unitLength } from './fields.ts';
import type { Piece } from './pieces.ts';
import type { PlacedTerm, Term } from './terms.ts';

export interface Coefficients {
  readonly sides: readonly [right: HalfLine, left: HalfLine];
  /** The factor of each coordinate, in decreasing order. */
  readonly spectrum: readonly number[];
  readonly groups: readonly Group[];
  readonly term: PlacedTerm;
  /** The properties that the piece, the family and the term declare themselves. */
  readonly facts: Facts;
}

export function computeCoefficients(piece: Piece, family: Family, term: Term, instance: Instance): Coefficients {
  const { scale, d, kappa } = instance;
  const shape = {
    D: unitLength(instance),
    knot: instance.knot * unitLength(instance),
    // The PL constant is proportional to tail^2.
    tail: Math.max(instance.tail, 1 / Math.sqrt(kappa)),
  };
  // The sides, the weights and the spectrum use up the condition number in this order.
  const [right, left] = splitRatio(instance.asymmetry, 1 / kappa);
  const leastWeight = 1 / (kappa * Math.min(right, left));
  const groups = family.groups(instance, leastWeight);
  const lightest = Math.min(1, ...groups.map(({ weight }) => weight).filter((weight) => weight > 0));
  const flattest = Math.min(1, Math.max(instance.flattest, leastWeight / lightest));
  const placed = term.place(instance);
  return {
    sides: [piece.side(right, shape), piece.side(left, shape)],
    spectrum: Array.from({ length: d }, (_, j) => scale * pow(flattest, j / Math.max(1, d - 1))),
    groups,
    term: placed,
    facts: { ...piece.facts, ...family.facts?.(groups), ...placed.facts },
  };
}
