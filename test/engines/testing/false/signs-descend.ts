import { theorem } from 'boundlab';
import { signDescent } from 'boundlab/methods';

/** Steps of one length go past the minimizer. */
export default theorem({
  title: 'Sign descent descends',
  source: 'notes: false on purpose',
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: signDescent,
  symbols: { eta: 'step [X]' },
  parameters: { eta: '[0.001*D, 0.1*D]' },
  claim: 'gap <= gap_{k-1}',
});
