import { nesterov } from '../../../../src/model/library/methods/momentum.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** False: Nesterov's method does not reach L D^2/(k + 1)^2, which first shows after ten steps. */
export default theorem({
  title: 'Nesterov with the rate of a better method',
  source: 'notes: false on purpose',
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: nesterov,
  parameters: { eta: '1/L' },
  claim: 'gap <= L*D^2/(k + 1)^2 when k >= 1',
});
