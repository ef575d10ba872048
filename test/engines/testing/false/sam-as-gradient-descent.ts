import { theorem } from 'boundlab';
import { sharpnessAwareMinimization } from 'boundlab/methods';

/** The gradient at the perturbed point does not vanish at the minimizer. */
export default theorem({
  title: 'SAM converges as gradient descent does',
  source: 'notes: false on purpose',
  assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  method: sharpnessAwareMinimization,
  symbols: { rho: 'radius [X]' },
  parameters: { eta: '1/(2*L)', rho: '[0.01*D, 0.1*D]' },
  claim: 'gap <= (1 - eta*mu)^k*Delta',
});
