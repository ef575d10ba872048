import { stochasticGradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/**
 * Away from x* the components disagree by more than there: eta <= 1/L and a floor of eta sigma^2 / mu are for bounded
 * variance.
 */
export default theorem({
  title: 'SGD on a finite sum, with the variance at the minimizer',
  source: 'notes: false on purpose',
  assumes: [
    'finite-sum',
    'strongly-convex(mu)',
    'convex@each',
    'smooth(L)@each',
    'minimizer',
    'variance-at-minimizer(sigma2)',
    'uniform-sampling',
  ],
  method: stochasticGradientDescent,
  parameters: { eta: '1/L' },
  claim: 'E[distSquared] <= (1 - eta*mu)^k * D^2 + eta*sigma2/mu',
});
