import { onlineGradientDescent } from '../../../../src/model/library/methods/online.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** Two rounds allow 1.2 sqrt(T); it takes more to see that 1.5 is needed. */
export default theorem({
  title: 'Online gradient descent: regret at any time',
  source: 'notes: false on purpose',
  assumes: ['online-losses', 'bounded-set(diam)', 'lipschitz-losses(G)'],
  method: onlineGradientDescent({ eta: 'diam/(G*sqrt(k + 1))' }),
  when: 'G > 0',
  claim: 'regret <= 1.2*diam*G*sqrt(k) when k >= 1',
});
