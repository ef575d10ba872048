import { theorem } from 'boundlab';
import { gradientTracking } from 'boundlab/methods';

/** Nodes agree only if steps are short for the network. */
export default theorem({
  title: 'Gradient tracking at steps of 1/L',
  source: 'notes: false on purpose',
  assumes: [
    'finite-sum(n)',
    'strongly-convex(mu)@each',
    'smooth(L)@each',
    'minimizer',
    'doubly-stochastic',
    'mixing(rho)',
  ],
  method: gradientTracking,
  parameters: { eta: '1/L' },
  claim: 'consensus <= rho^k*D',
});
