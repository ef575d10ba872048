import { stochasticGradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** False: the constant belongs to k + 1 steps, so the claim already fails without noise. */
export default theorem({
  title: 'SGD, convex: with high probability',
  source: 'notes: false on purpose',
  assumes: ['convex', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
  method: stochasticGradientDescent,
  parameters: { eta: '1/L', delta: '0.1' },
  claim: 'P[gap <= L*D^2/(4*k + 4) + sigma2/(delta*L)] >= 1 - delta when k >= 1',
});
