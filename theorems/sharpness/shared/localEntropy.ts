import { normalMean, type RealVector } from 'boundlab/math';

/** Widens the quadrature grid, because negative curvature makes the integrand wider than the Gaussian. */
const WIDER = 1.4;

/**
 * Computes F(0) = -log(E exp(-B f(noise)))/B for Gaussian noise of variance 1/(B gamma) in each of d coordinates. The
 * absolute curvature of f must be less than gamma.
 */
export function localEntropy(f: (x: RealVector) => number, d: number, B: number, gamma: number): number {
  const x: number[] = [];
  const from = (i: number): number =>
    i === d
      ? Math.exp(-B * f(x))
      : normalMean((z) => {
          x[i] = (WIDER * z) / Math.sqrt(B * gamma);
          return WIDER * Math.exp(((1 - WIDER ** 2) * z ** 2) / 2) * from(i + 1);
        }, 5 / 16);
  return -Math.log(from(0)) / B;
}
