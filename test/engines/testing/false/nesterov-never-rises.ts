import { theorem } from 'boundlab';
import { nesterov } from 'boundlab/methods';

/** Momentum overshoots: the loss goes up and down. */
export default theorem({
  title: 'Nesterov steps descend',
  source: 'notes: false on purpose',
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: nesterov,
  parameters: { eta: '1/L' },
  claim: 'gap <= gap_{k-1}',
});
