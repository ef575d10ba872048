import { theorem } from 'boundlab';
import { lookahead } from 'boundlab/methods';

/** False: moving only part of the way to the inner iterate shortens the step. */
export default theorem({
  title: 'Looking ahead costs nothing',
  source: 'notes: false on purpose',
  assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  method: lookahead,
  parameters: { eta: '1/L', m: '{1}', w: '[0.3, 1]' },
  claim: 'distSquared <= (1 - eta*mu)^(2*k)*D^2',
});
