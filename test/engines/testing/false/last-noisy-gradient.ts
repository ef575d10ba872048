import { stochasticGradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** The last gradient is not as small as the mean of all: without noise already. */
export default theorem({
  title: 'SGD, smooth: the last gradient',
  source: 'notes: false on purpose',
  assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'],
  method: stochasticGradientDescent,
  parameters: { eta: '1/L' },
  claim: 'E[gradSquared] <= 2*L*Delta/k + sigma2 when k >= 1',
});
