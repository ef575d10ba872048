import { signDescent } from '../../../../src/model/library/methods/directions.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** False: sign descent can stall between two kinks that are not aligned with the axes. */
export default theorem({
  title: 'Sign descent with fading steps converges on Lipschitz functions',
  source: 'notes: false on purpose',
  assumes: ['convex', 'lipschitz(G)', 'minimizer'],
  method: signDescent({ eta: 'D/sqrt(T + 1)' }),
  parameters: { T: '1..60' },
  claim: 'bestGap <= 2*D*G*sqrt(d)/sqrt(T + 1) when k == T',
});
