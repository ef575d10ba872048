import { gradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** False: the gap is at most L/2 times the squared distance, not mu/2 times. */
export default theorem({
  title: 'Gradient descent, strongly convex: the gap',
  source: 'notes: false on purpose',
  assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  method: gradientDescent,
  parameters: { eta: '2/(L + mu)' },
  claim: 'gap <= ((L - mu)/(L + mu))^(2*k)*mu/2*D^2',
});
