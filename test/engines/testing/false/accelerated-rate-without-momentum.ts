import { gradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** False: the dependence on sqrt(kappa) needs acceleration. */
export default theorem({
  title: 'Gradient descent, strongly convex: linear rate',
  source: 'notes: false on purpose',
  assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  method: gradientDescent,
  parameters: { eta: '1/L' },
  claim: 'gap <= (1 - sqrt(mu/L))^k * Delta',
});
