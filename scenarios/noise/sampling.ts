/** The noise of mini-batches of size one: the stochastic gradient is that of a uniformly sampled component. */

import { noise } from 'boundlab/define';
import { record, roundedUp } from 'boundlab/functions';
import { plainKernels } from 'boundlab/internal';
import { meanSquare } from '../shared/functions/finiteSum.ts';
import { lipschitzOf, varianceBounds } from '../shared/functions/noiseBounds.ts';

/** The gradient of a uniformly random component. Its properties follow from those of the components. @experimental */
export const uniformSampling = noise({
  title: 'Uniform sampling of one component',
  satisfies: ['unbiased', 'uniform-sampling'],
  needs: ['finite-sum'],
  instance: record({}),
  build: () => ({ sampling: 'uniform' }),
});

/**
 * {@link uniformSampling} of G-Lipschitz components. The variance is at most `G^2`, and the error is at most G plus the
 * Lipschitz constant of the mean.
 * @experimental
 */
export const boundedSampling = noise({
  title: 'Uniform sampling of one component with bounded gradients',
  satisfies: [
    'unbiased',
    'uniform-sampling',
    'bounded-variance(sigma2)',
    'bounded-second-moment(G)',
    'bounded-noise(B)',
    'surely-bounded-gradient(Gmax)',
  ],
  needs: ['finite-sum', 'lipschitz@each'],
  instance: record({}),

  build(_instance, problem) {
    const each = problem!.facts['lipschitz@each'][0];
    return {
      constants: { sigma2: roundedUp(each * each), G: each, B: roundedUp(each + lipschitzOf(problem!)), Gmax: each },
      extraConstants: { Ginf: each },
      sampling: 'uniform',
    };
  },
});

/**
 * Uniform sampling of one component with bounded variance. The variance of a sampled gradient is the dissimilarity of
 * the components.
 * @experimental
 */
export const boundedVarianceSampling = noise({
  title: 'Uniform sampling of one component with bounded variance',
  satisfies: ['unbiased', 'uniform-sampling', 'bounded-variance(sigma2)', 'bounded-second-moment(G)'],
  needs: ['finite-sum', 'dissimilarity'],
  instance: record({}),
  build: (_instance, problem) => ({
    constants: varianceBounds(problem!, problem!.facts.dissimilarity[0]),
    sampling: 'uniform',
  }),
});

/**
 * Uniform sampling of one of several quadratics with a common Hessian. Quadratics of bounded dissimilarity have a
 * common Hessian, so the noise is the same at every point.
 * @experimental
 */
export const additiveSampling = noise({
  title: 'Uniform sampling of one of several quadratics with a common Hessian',
  satisfies: ['unbiased', 'uniform-sampling', 'additive-noise(sigma2)', 'second-moment-growth(0, 1, sigma2)'],
  needs: ['finite-sum', 'dissimilarity', 'quadratic@each', 'minimizer'],
  instance: record({}),

  build(_instance, problem) {
    const { components, minimizer, dim } = problem!;
    const gradients = components!.map((component) => {
      const gradient = new Float64Array(dim);
      component.float64(plainKernels).gradient(Float64Array.from(minimizer!), gradient);
      return [...gradient];
    });
    return { constants: { sigma2: meanSquare(gradients) }, sampling: 'uniform' };
  },
});

/**
 * Uniform sampling of one component under interpolation. Under interpolation, E|g|² <= 2L·(f(x) - f*) <=
 * (L/mu)·|∇f(x)|², where L is the constant of the components.
 * @experimental
 */
export const strongGrowthSampling = noise({
  title: 'Uniform sampling of one component under interpolation',
  satisfies: ['unbiased', 'uniform-sampling', 'strong-growth(rho)'],
  needs: ['finite-sum', 'interpolation', 'smooth@each', 'strongly-convex'],
  instance: record({}),

  build(_instance, problem) {
    const { facts } = problem!;
    const [L] = facts['smooth@each'];
    const [mu] = facts['strongly-convex'] ?? facts['strongly-convex@each'];
    return { constants: { rho: roundedUp(L / mu) }, sampling: 'uniform' };
  },
});
