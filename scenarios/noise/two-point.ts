/**
 * Skewed noise with two values along the gradient, for each assumption on the size of the noise. Such a noise is
 * extremal for most inequalities on a moment, a tail or the direction of a step.
 *
 * The noise is r·ξ times the direction of the gradient. ξ is 1 - q with the probability q, and -q otherwise. With
 * q = 1/4 and r = 8, a gradient of 1 becomes 7 or -1, and so points uphill in three of four draws.
 */

import { noise } from 'boundlab/define';
import {
  choice,
  type Field,
  positive,
  real,
  record,
  roundedUp,
  type Scalar,
  type ScenarioNoise,
  safelyAbove,
} from 'boundlab/functions';
import { pow } from 'boundlab/math';
import { lipschitzOf, normBounds, varianceBounds } from '../shared/functions/noiseBounds.ts';
import { growingVariance } from './growing.ts';
import { addAlongGradient } from './shared/along-gradient.ts';
import { GROWTH_TERMS, growthConstants } from './shared/growth-terms.ts';

/** The probabilities are multiples of 1/TICKETS, so the mean is exactly 0. */
const TICKETS = 1024;

/** The odds of the value that points backward are 256^(skew*|skew|). */
const skew = real(-1, 1);

function twoPoints(skew: number) {
  const odds = pow(256, Math.max(-1, Math.min(1, skew * Math.abs(skew))));
  const tickets = Math.round(TICKETS / (1 + odds));
  const q = tickets / TICKETS;
  const variance = q * (1 - q);
  return {
    /** The largest absolute value and the p-th root of the p-th moment, of the noise with the variance 1. */
    largest: Math.max(q, 1 - q) / Math.sqrt(variance),
    norm: (p: number): number => pow(q * pow(1 - q, p) + (1 - q) * pow(q, p), 1 / p) / Math.sqrt(variance),
    /** Returns the noise whose variance is a function of the length of the gradient and of the gap. */
    withVariance: (
      varianceAt: (A: Field, length: Scalar, gap: () => Scalar) => Scalar,
    ): Pick<ScenarioNoise, 'dependent' | 'dependentRarity'> => ({
      dependentRarity: 1 / Math.min(q, 1 - q),
      dependent: (A, g, stream, gap) =>
        addAlongGradient(A, g, (length) => {
          const isBackward = stream.weighted?.([q, 1 - q]) ?? stream.index(TICKETS) >= tickets;
          const r = A.sqrt(A.div(varianceAt(A, length, gap), A.of(variance)));
          return A.mul(r, A.of(isBackward ? -q : 1 - q));
        }),
    }),
  };
}

/** Two values of a fixed size along the gradient. @experimental */
export const twoPoint = noise({
  title: 'Two values along the gradient',
  satisfies: [
    'unbiased',
    'bounded-variance(sigma2)',
    'bounded-second-moment(G)',
    'bounded-noise(B)',
    'surely-bounded-gradient(Gmax)',
  ],
  supplements: 'unbiased',
  instance: record({ skew, sigma2: positive(1e-4, 1e3) }),

  build({ skew, sigma2 }, problem) {
    const { largest, withVariance } = twoPoints(skew);
    return {
      constants: {
        ...varianceBounds(problem!, sigma2),
        ...normBounds(problem!, roundedUp(largest * Math.sqrt(sigma2))),
      },
      ...withVariance((A) => A.of(sigma2)),
    };
  },
});

/**
 * {@link twoPoint} with its moment of order p. That of the stochastic gradient is by Minkowski's inequality.
 * @experimental
 */
export const twoPointMoment = noise({
  title: 'Two values along the gradient, with a p-th moment',
  satisfies: ['unbiased', 'noise-moment(p, sigma)', 'bounded-moment(p, G)'],
  supplements: 'noise-moment bounded-moment',
  onlyFor: [['noise-moment', 'bounded-moment']],
  instance: record({ skew, variance: positive(1e-4, 1e3), p: choice(1.1, 1.2, 1.5, 1.75, 2) }),

  build({ skew, variance, p }, problem) {
    const { norm, withVariance } = twoPoints(skew);
    const sigma = safelyAbove(norm(p) * Math.sqrt(variance));
    return {
      constants: { p, sigma, G: roundedUp(lipschitzOf(problem!) + sigma) },
      ...withVariance((A) => A.of(variance)),
    };
  },
});

/** Two values that are proportional to the gradient, with the variance `growth*|∇f(x)|^2`. @experimental */
export const twoPointMultiple = noise({
  title: 'Two multiples of the gradient',
  satisfies: ['unbiased', 'strong-growth(rho)'],
  supplements: 'strong-growth',
  onlyFor: [['strong-growth']],
  instance: record({ skew, growth: positive(0.03, 30) }),
  build: ({ skew, growth }) => ({
    constants: { rho: roundedUp(1 + growth) },
    ...twoPoints(skew).withVariance((A, length) => A.mul(A.of(growth), A.mul(length, length))),
  }),
});

/** Two values along the gradient, whose variance grows with the gap and the squared gradient norm. @experimental */
export const twoPointGrowth = noise({
  title: 'Two values along the gradient, whose variance grows with the gap and the gradient',
  satisfies: growingVariance.satisfies,
  needs: ['minimizer'],
  supplements: 'variance-growth second-moment-growth',
  onlyFor: [['variance-growth', 'second-moment-growth']],
  instance: record({ skew, ...GROWTH_TERMS }),

  build({ skew, ...terms }) {
    const constants = growthConstants(terms);
    const { a, b, sigma2 } = constants;
    const ofGradient = twoPoints(skew).withVariance((A, length, gap) => {
      // Rounding can make a gap of 0 negative.
      const ofGap = a === 0 ? A.of(0) : A.mul(A.of(a), A.abs(gap()));
      return A.add(A.add(ofGap, A.mul(A.of(b), A.mul(length, length))), A.of(sigma2));
    });
    return { constants, ...ofGradient };
  },
});
