import { stochasticGradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** Twice the mean is exceeded by a Gaussian in one dimension in 16 % of the runs. */
export default theorem({
  title: 'SGD is hardly ever further than twice the mean',
  source: 'notes: false on purpose',
  assumes: ['convex', 'smooth(L)', 'minimizer', 'additive-noise(sigma2)'],
  method: stochasticGradientDescent,
  parameters: { T: '1..20', h: '(0, 1]', eta: 'h/L' },
  claim: 'P[distSquared <= D^2 + 2*eta^2*sigma2*k] >= 1 - 0.1 when k == T',
});
