/** The loss of gradient descent on a quadratic with a power-law spectrum, for the theorems on scaling laws. */

import { pow, sum, tabulate } from 'boundlab/math';

/** Directions up to the one numbered `end` that have about one curvature, and their fraction of the loss. */
export interface SpectralBand {
  readonly end: number;
  readonly share: number;
  readonly curvature: number;
}

/**
 * Returns the eigenvalues i^-a with their loss weights i^-b: singly up to i = 300, then in bands of relative width 1%.
 */
export function spectrum(a: number, b: number): SpectralBand[] {
  const beyond = (i: number) => pow(i, 1 - b) / (b - 1);
  const starts = tabulate(1000, (j) => 300.5 * pow(1.01, j));
  return [
    ...tabulate(300, (i) => ({ end: i + 1, share: pow(i + 1, -b), curvature: pow(i + 1, -a) })),
    ...starts.map((start) => ({
      end: 1.01 * start,
      share: beyond(start) - beyond(1.01 * start),
      curvature: pow(Math.sqrt(1.01) * start, -a),
    })),
    { end: Number.POSITIVE_INFINITY, share: beyond(1.01 * starts[999]), curvature: 0 },
  ];
}

/**
 * Returns the loss after `steps` iterations of gradient descent from 0, for a model with the first `size` directions.
 */
export const lossAfter = (
  bands: readonly SpectralBand[],
  eta: number,
  steps: number,
  size = Number.POSITIVE_INFINITY,
) => sum(bands.map(({ end, share, curvature }) => share * (end <= size ? pow(1 - eta * curvature, 2 * steps) : 1))) / 2;
