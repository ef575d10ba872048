/** Assumptions on the moments, the tails and the distribution of stochastic gradients. */

import type { Stream } from '../../../numerics/random.ts';
import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';
import type { ProblemSetup } from '../../problems/problemSetup.ts';

/** The sample size of the sign test. */
const DRAWS = 8000;

function drawNoise(setup: ProblemSetup, stream: Stream): Float64Array {
  const xi = new Float64Array(setup.problem!.dim);
  setup.noise!.additive!.add(xi, stream);
  return xi;
}

export const boundedSecondMoment = assumption({
  axis: 'noise',
  definition: 'Bounded second moment of the stochastic gradient, at every (feasible) point.',
  holds: 'E[|g(x)|^2] <= G^2',
  constants: { G: 'upper' },
  implies: [implication(['surely-bounded-gradient'], 'bounded-second-moment', ([G]) => [G])],
});

export const surelyBoundedGradient = assumption({
  axis: 'noise',
  definition: 'Bounded stochastic gradients, at every (feasible) point and in every run.',
  holds: '|g(x)| <= G',
  constants: { G: 'upper' },
});

export const boundedNoise = assumption({
  axis: 'noise',
  definition: 'Bounded gradient noise, in every run.',
  holds: '|g(x) - ∇f(x)| <= B',
  constants: { B: 'upper' },
  ranges: { B: 'B >= 0' },
  implies: [implication(['bounded-noise'], 'bounded-variance', ([B]) => [B * B * (1 + Number.EPSILON)])],
});

export const symmetricNoise = assumption({
  axis: 'noise',
  definition: 'Symmetric noise: g - grad f(x) and its negative have the same distribution, conditionally on the past.',
  latex: 'g_k - \\nabla f(x_k) \\overset{d}{=} \\nabla f(x_k) - g_k',
  audit(setup, _constants, stream) {
    if (!setup.noise?.additive) return undefined;
    // A bounded odd function of the noise must average to 0: its sign along a fixed direction, and along coordinates.
    const samples = Array.from({ length: DRAWS }, () => drawNoise(setup, stream));
    const dim = setup.problem!.dim;
    const directions = [...Array(dim).keys(), -1];
    for (const direction of directions) {
      const signs = samples.map((xi) => Math.sign(direction < 0 ? xi.reduce((a, b) => a + b, 0) : xi[direction]));
      const balance = signs.reduce((a, b) => a + b, 0);
      if (Math.abs(balance) > 6 * Math.sqrt(DRAWS)) return `signs of the noise differ by ${balance} in ${DRAWS} draws`;
    }
    return undefined;
  },
});

export const uniformSampling = assumption({
  axis: 'noise',
  definition:
    'Uniform sampling with replacement: g = grad f_i(x), where i is uniform on the n components and independent ' +
    'of the past.',
  latex: 'g_k = \\nabla f_{i_k}(x_k),\\; i_k \\sim \\mathrm{Unif}\\{1, \\dots, n\\}',
  audit: ({ noise, problem }) =>
    noise?.sampling === 'uniform' && problem?.components ? undefined : 'no component is sampled',
});

export const strongGrowth = assumption({
  axis: 'noise',
  definition: 'Strong growth condition: the noise vanishes with the gradient.',
  holds: 'E[|g(x)|^2] <= rho*|∇f(x)|^2',
  constants: { rho: 'upper' },
});

export const boundedMoment = assumption({
  axis: 'noise',
  definition:
    'Bounded p-th moment of the stochastic gradient, with 1 < p <= 2, at every (feasible) point. The variance may ' +
    'be infinite.',
  holds: 'E[(|g(x)|/G)^p] <= 1',
  constants: { p: 'exact', G: 'upper' },
  ranges: { p: 'p > 1 and p <= 2' },
});

export const noiseMoment = assumption({
  axis: 'noise',
  definition: 'Bounded p-th moment of the gradient noise, with 1 < p <= 2 (heavy tails). The variance may be infinite.',
  holds: 'E[(|g(x) - ∇f(x)|/sigma)^p] <= 1',
  constants: { p: 'exact', sigma: 'upper' },
  ranges: { p: 'p > 1 and p <= 2' },
});

export const noiseMomentGrowth = assumption({
  axis: 'noise',
  definition: 'The p-th moment of the gradient noise grows at most with the gradient, with 1 < p <= 2 (heavy tails).',
  holds: 'E[|g(x) - ∇f(x)|^p] <= sigma^p + rho^p*|∇f(x)|^p',
  constants: { p: 'exact', sigma: 'upper', rho: 'upper' },
  ranges: { p: 'p > 1 and p <= 2', sigma: 'sigma >= 0', rho: 'rho >= 0' },
});

export const varianceGrowth = assumption({
  axis: 'noise',
  definition: 'The variance of the stochastic gradient grows at most with the gap and the squared gradient.',
  holds: 'E[|g(x) - ∇f(x)|^2] <= a*(f(x) - f*) + b*|∇f(x)|^2 + sigma2',
  constants: { a: 'upper', b: 'upper', sigma2: 'upper' },
  ranges: { a: 'a >= 0', b: 'b >= 0', sigma2: 'sigma2 >= 0' },
});

export const secondMomentGrowth = assumption({
  axis: 'noise',
  definition:
    'The second moment of the stochastic gradient grows at most with the gap and the squared gradient (the ABC condition).',
  holds: 'E[|g(x)|^2] <= a*(f(x) - f*) + b*|∇f(x)|^2 + sigma2',
  constants: { a: 'upper', b: 'upper', sigma2: 'upper' },
  ranges: { a: 'a >= 0', b: 'b >= 0', sigma2: 'sigma2 >= 0' },
});
