import type { ComponentChildren } from 'preact';
import type { Known, KnownCell, KnownClass } from '../../../api/report/data.js';
import { numberText } from '../figure/scale.js';

export const KINDS: Readonly<Record<KnownClass, readonly [title: ComponentChildren, says: string]>> = {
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

/** The numbers that a reader begins with. */
export const USUAL = { steps: 1000, condition: 100, noise: 0.1 };

/** Positions in the lists of steps, condition numbers and noises. */
export interface Stand {
  readonly k: number;
  readonly c: number;
  readonly s: number;
}

export const bestAt = (cell: KnownCell, { steps, conditions }: Known, { k, c, s }: Stand): KnownCell[number] =>
  cell[(c * (cell.length / steps.length / conditions.length) + s) * steps.length + k];

/** Below it no computer tells a value from 0. */
const NOTHING = 1e-12;

export const promiseText = (value: number): string => (value < NOTHING ? '< 10⁻¹²' : numberText(value, 2));
