import { gradientDescent } from '../../../src/library/methods/gradientSteps.js';
import { theorem } from '../../../src/library/theorem/theorem.js';

/** What contracts the distance bounds the gap by L/2 of it, not by mu/2. */
export default theorem({
  title: 'Gradient descent, strongly convex: the gap',
  source: 'notes: false on purpose',
  assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  method: gradientDescent,
  parameters: { eta: '2/(L + mu)' },
  claim: 'gap <= ((L - mu)/(L + mu))^(2*k)*mu/2*D^2',
});
