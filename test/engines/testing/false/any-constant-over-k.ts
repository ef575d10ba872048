import { theorem } from 'boundlab';
import { projectedSgd } from 'boundlab/methods';

/** Steps shorter than 1/(2 mu k) forget the start more slowly than 1/k. */
export default theorem({
  title: 'Steps that fall like 1/k suffice',
  source: 'notes: false on purpose',
  assumes: ['strongly-convex(mu)', 'constrained', 'minimizer', 'unbiased', 'bounded-second-moment(G)'],
  method: projectedSgd({ eta: '1/(8*mu*(k + 1))' }),
  parameters: { T: '2..40' },
  claim: 'E[distSquared] <= 4*G^2/(mu^2*(k + 1))',
});
