import { theorem } from 'boundlab';
import { localGradientDescent } from 'boundlab/methods';

/** Between two rounds each worker drifts to a minimizer of its own. */
export default theorem({
  title: 'Local steps contract as fast as synchronous ones',
  source: 'notes: false on purpose',
  assumes: ['finite-sum(n)', 'strongly-convex(mu)@each', 'smooth(L)@each', 'minimizer'],
  method: localGradientDescent,
  parameters: { h: '(0, 1]', H: '1..8', eta: 'h/L' },
  claim: 'distSquared <= (1 - eta*mu)^k*D^2 when mod(k, H) == 0',
});
