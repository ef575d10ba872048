import { stochasticGradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** The simple form of the bound is for eta <= 1/L. */
export default theorem({
  title: 'SGD, smooth non-convex: average squared gradient',
  source: 'notes: false on purpose',
  assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'],
  method: stochasticGradientDescent,
  parameters: { T: '1..24', h: '(0, 2)', eta: 'h/L' },
  claim: 'E[meanGradSquared] <= 2*Delta/(eta*k) + L*eta*sigma2 when k >= 1',
});
