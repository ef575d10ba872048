import { stochasticGradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** The floor of the squared distance is eta sigma^2 / mu; here L took the place of mu. */
export default theorem({
  title: 'SGD, strongly convex: noise floor',
  source: 'notes: false on purpose',
  assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
  method: stochasticGradientDescent,
  parameters: { h: '[0.1, 1]', eta: 'h/L' },
  claim: 'E[distSquared] <= (1 - eta*mu)^k * D^2 + eta*sigma2/L',
});
