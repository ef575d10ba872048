import { theorem } from 'boundlab';
import { stochasticGradientDescent } from 'boundlab/methods';

/** With a constant step the last iterate keeps a floor. */
export default theorem({
  title: 'SGD averages its noise by itself',
  source: 'notes: false on purpose',
  assumes: ['convex', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
  method: stochasticGradientDescent,
  parameters: { eta: '1/L' },
  claim: 'E[gap] <= L*D^2/(2*(k + 1)) + eta*sigma2/(k + 1)',
});
