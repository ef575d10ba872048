import { gradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** The contraction by 1 - eta mu ends at 2/(mu + L), before the stability limit 2/L. */
export default theorem({
  title: 'Gradient descent, strongly convex: every stable step',
  source: 'notes: false on purpose',
  assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  method: gradientDescent,
  parameters: { eta: '(0, 2/L)' },
  claim: 'distSquared <= (1 - eta*mu)^(2*k) * D^2',
});
