/** Skewed noise along the gradient, whose p-th moment grows with the gradient. It meets its bound with equality. */

import { noise } from 'boundlab/define';
import { choice, type Field, positive, record, roundedUp, type Scalar, type ScenarioNoise } from 'boundlab/functions';
import { pow } from 'boundlab/math';
import { addAlongGradient } from './shared/along-gradient.ts';

/** `ratio` is the size of the frequent value over that of the gradient. At 1.125 it just reverses the gradient. */
const FIELDS = {
  m: choice(2, 3, 17),
  sign: choice(1, -1),
  ratio: choice(0, 0.25, 1.125, 4),
  constant: positive(1e-3, 100),
  hasConstant: choice(0, 1),
};

/** Returns E|ξ|^p. */
const momentOf = (m: number, p: number): number => (pow(m - 1, p) + m - 1) / m;

/**
 * g = ∇f(x) + r·ξ·u, where u is the direction of the gradient, or the first axis at a stationary point. ξ is
 * `sign*(m - 1)` with the probability 1/m and `-sign` otherwise, and r^p·E|ξ|^p = σ^p + ρ^p·|∇f(x)|^p.
 */
function spikes(m: number, sign: number, p: number, sigma: number, rho: number): Pick<ScenarioNoise, 'dependent'> {
  const moment = roundedUp(momentOf(m, p));
  const dependent: ScenarioNoise['dependent'] = (A: Field, g: Scalar[], stream) => {
    const isPositive = (value: Scalar): boolean => A.compare(value, A.of(0)) > 0;
    const power = (base: Scalar, exponent: Scalar): Scalar => (isPositive(base) ? A.pow(base, exponent) : A.of(0));
    addAlongGradient(A, g, (length) => {
      const total = A.add(power(A.of(sigma), A.of(p)), power(A.mul(A.of(rho), length), A.of(p)));
      const scale = power(A.div(total, A.of(moment)), A.div(A.of(1), A.of(p)));
      return A.mul(scale, A.of(stream.index(m) === 0 ? sign * (m - 1) : -sign));
    });
  };
  return { dependent };
}

/** Skewed noise along the gradient, whose p-th moment grows with the gradient. @experimental */
export const growingSpikes = noise({
  title: 'Skewed noise whose p-th moment grows with the gradient',
  satisfies: ['unbiased', 'noise-moment-growth(p, sigma, rho)'],
  onlyFor: [['noise-moment-growth']],
  instance: record({ ...FIELDS, p: choice(1.1, 1.2, 1.25, 4 / 3, 1.5, 1.75, 2) }),
  build({ m, sign, p, ratio, constant, hasConstant }) {
    const sigma = constant * hasConstant;
    const rho = ratio * pow(momentOf(m, p), 1 / p);
    return { constants: { p, sigma, rho }, ...spikes(m, sign, p, sigma, rho) };
  },
});

/** Skewed noise along the gradient, whose variance grows with the gradient. @experimental */
export const growingSkewed = noise({
  title: 'Skewed noise whose variance grows with the gradient',
  satisfies: ['unbiased', 'variance-growth(0, b, sigma2)'],
  needs: ['minimizer'],
  onlyFor: [['variance-growth']],
  instance: record(FIELDS),
  build({ m, sign, ratio, constant, hasConstant }) {
    const sigma = constant * hasConstant;
    const rho = ratio * Math.sqrt(momentOf(m, 2));
    const constants = { b: roundedUp(rho * rho), sigma2: roundedUp(sigma * sigma) };
    return { constants, ...spikes(m, sign, 2, sigma, rho) };
  },
});
