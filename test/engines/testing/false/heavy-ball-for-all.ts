import { heavyBall } from '../../../../src/model/library/methods/momentum.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** Parameters tuned for quadratics make a cycle on some other functions. */
export default theorem({
  title: 'Heavy ball with the optimal parameters of quadratics',
  source: 'notes: false on purpose',
  assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  method: heavyBall,
  parameters: { T: '20..100', q: '(sqrt(kappa) - 1)/(sqrt(kappa) + 1)', eta: '4/(sqrt(L) + sqrt(mu))^2', beta: 'q^2' },
  claim: 'distSquared <= ((1 + (1 + q)*k) * q^k * D)^2',
});
