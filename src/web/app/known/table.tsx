/** Labels and lookups for the table of the best known guarantees. */

import type { ComponentChildren } from 'preact';
import type { Known, KnownCell, KnownClass } from '../../data/data.js';
import { numberText } from '../figure/scale.js';

export const KINDS: Readonly<Record<KnownClass, readonly [title: ComponentChildren, summary: string]>> = {
  kinks: [
    <>
      Convex and <i>G</i>-Lipschitz
    </>,
    'nonsmooth',
  ],
  convex: [
    <>
      Convex and <i>L</i>-smooth
    </>,
    '',
  ],
  strong: ['Strongly convex, smooth', 'Hessian eigenvalues in [μ, L]'],
  pl: ['PL and smooth', 'nonconvex, but every stationary point is optimal'],
  smooth: ['Smooth', 'nonconvex: bounds on the gradient norm'],
};

/** The initial positions of the sliders. */
export const DEFAULTS = { steps: 1000, condition: 100, noise: 0.1 };

/**
 * The positions of the sliders, as indices into the lists of iteration counts (k), condition numbers (c) and noise
 * levels (s).
 */
export interface Selection {
  readonly k: number;
  readonly c: number;
  readonly s: number;
}

/** Looks up the best guarantee in a cell of the table, which is a flat array indexed by [c][s][k]. */
export const bestAt = (cell: KnownCell, { steps, conditions }: Known, { k, c, s }: Selection): KnownCell[number] =>
  cell[(c * (cell.length / steps.length / conditions.length) + s) * steps.length + k];

/** Smaller guarantees are not printed, since rounding errors exceed them. */
const SMALLEST_SHOWN = 1e-12;

export const guaranteeText = (value: number): string => (value < SMALLEST_SHOWN ? '< 10⁻¹²' : numberText(value, 2));
