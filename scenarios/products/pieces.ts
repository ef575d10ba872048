/** The pieces of products: piecewise quadratic functions phi of one variable, with the global minimum phi(0) = 0. */

import type { HalfLine } from 'boundlab/functions';
import { safelyAbove } from 'boundlab/functions';
import type { Facts } from 'boundlab/internal';
import type { FieldName, Row } from './fields.ts';

export interface Piece extends Row {
  /** The properties of f that are not derived from the knots and curvatures. */
  readonly facts?: Facts;
  /** The scalings that differ from the usual ones. A piece that has some is left out of the ordinary random tests. */
  readonly scaling?: Partial<Record<FieldName, readonly [number, number]>>;
  /** Returns one side of phi, with the steepness c in (0, 1]. The signs of its curvatures must be fixed. */
  side(c: number, shape: { readonly knot: number; readonly tail: number; readonly D: number }): HalfLine;
}

export const PIECES: Readonly<Record<string, Piece>> = {
  square: {
    title: 'Quadratic',
    fields: ['kappa'],
    onlyFor: ['quadratic'],
    facts: { quadratic: [] },
    side: () => ({ knots: [], curvatures: [1] }),
  },
  parabola: {
    title: 'Asymmetric parabola',
    fields: ['kappa', 'asymmetry'],
    side: (c) => ({ knots: [], curvatures: [c] }),
  },
  huber: {
    title: 'Asymmetric Huber function',
    fields: ['asymmetry', 'knot'],
    side: (c, { knot }) => ({ knots: [c * knot], curvatures: [1, 0] }),
  },
  dent: {
    title: 'Parabola with concave dents',
    fields: ['kappa', 'asymmetry', 'knot', 'tail'],
    side: (c, { knot, tail }) => ({ knots: [knot, knot * (2 - tail)], curvatures: [c, -c, c] }),
  },
  shoulder: {
    title: 'Non-convex well with flat shoulders',
    fields: ['asymmetry', 'knot', 'tail'],
    side: (c, { knot, tail }) => ({ knots: [knot, knot * (2 - tail)], curvatures: [c, -c, 0] }),
  },
  'double-well': {
    title: 'Double well, started at its local maximum',
    fields: ['asymmetry'],
    // The run starts on the steeper side, and the wells are wide enough to hold it against the noise.
    scaling: { D: [0.5, 1], asymmetry: [0, 1] },
    // The slope vanishes at D and at 1.5*D. Workers that fall into different wells have a mean that is not stationary.
    side: (c, { D }) => ({ knots: [D / 2, 1.25 * D], curvatures: [c, -c, c] }),
  },
  hill: {
    title: 'Double well with linear tails, started at its local maximum',
    fields: ['asymmetry'],
    // Stability theorems assume a Lipschitz loss, which excludes the double well.
    onlyFor: ['lipschitz'],
    scaling: { D: [0.5, 1], asymmetry: [0, 1] },
    side: (c, { D }) => ({ knots: [D / 2, 1.25 * D, 2 * D], curvatures: [c, -c, c, 0] }),
  },
  'kinked-parabola': {
    title: 'Parabola with a kink',
    fields: ['kappa', 'asymmetry', 'knot'],
    side: (c, { knot }) => ({ slope: c * knot, knots: [], curvatures: [c] }),
  },
  kink: {
    title: 'Asymmetric absolute value',
    fields: ['asymmetry'],
    side: (c) => ({ slope: c, knots: [], curvatures: [0] }),
  },
  'capped-kink': {
    title: 'Kink with concave sides',
    fields: ['asymmetry', 'knot', 'tail'],
    // Rounding must not make the last slope negative.
    side: (c, { knot, tail }) => ({ slope: safelyAbove(c), knots: [knot / (1 + tail)], curvatures: [-c / knot, 0] }),
  },
};
