import { saga } from '../../../../src/model/library/methods/varianceReduction.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** The table of gradients has to be learned first: the rate can't be better than 1 - 1/n. */
export default theorem({
  title: 'SAGA is as fast as gradient descent, however many terms there are',
  source: 'notes: false on purpose',
  assumes: ['finite-sum(n)', 'strongly-convex(mu)@each', 'smooth(L)@each', 'minimizer'],
  method: saga({ eta: '1/(3*L)' }),
  claim: 'E[distSquared] <= (1 - mu/(3*L))^k*D^2',
});
