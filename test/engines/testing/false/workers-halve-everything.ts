import { theorem } from 'boundlab';
import { minibatchSgd } from 'boundlab/methods';

/** Workers average the noise, not the distance of the start. */
export default theorem({
  title: 'Twice the workers, half the error',
  source: 'notes: false on purpose',
  assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
  method: minibatchSgd,
  parameters: { eta: '1/(2*L)', M: '1..4', b: '{1}' },
  claim: 'E[distSquared] <= ((1 - eta*mu)^k*D^2 + eta*sigma2/mu)/M',
});
