import { gradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** The rate 1/k in terms of the distance needs convexity. */
export default theorem({
  title: 'Gradient descent on PL functions: sublinear rate',
  source: 'notes: false on purpose',
  assumes: ['smooth(L)', 'pl(mu)', 'minimizer'],
  method: gradientDescent,
  parameters: { eta: '1/L' },
  claim: 'gap <= L*D^2 / (2*k) when k >= 1',
});
