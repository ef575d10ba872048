import { theorem } from 'boundlab';
import { randomReshuffling } from 'boundlab/methods';

/** Within an epoch the steps go to different minimizers. */
export default theorem({
  title: 'Shuffled data leave no noise',
  source: 'notes: false on purpose',
  assumes: ['finite-sum(n)', 'strongly-convex(mu)@each', 'smooth(L)@each', 'minimizer'],
  method: randomReshuffling,
  parameters: { eta: '1/L' },
  claim: 'E[distSquared] <= (1 - eta*mu)^k*D^2',
});
