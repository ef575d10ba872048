import { theorem } from 'boundlab';
import { decayedGradientDescent } from 'boundlab/methods';

/** Weights settle short of the minimizer, unless that is 0. */
export default theorem({
  title: 'Weight decay reaches the minimizer all the same',
  source: 'notes: false on purpose',
  assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  method: decayedGradientDescent,
  parameters: { eta: '1/L', lambda: '[0.001, 0.1]' },
  claim: 'distSquared <= (1 - eta*mu)^k*D^2',
});
