import { stochasticGradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** The bound of the average, claimed for the last iterate: that one may be worse by log T, without noise already. */
export default theorem({
  title: 'SGD, convex and Lipschitz: the last iterate',
  source: 'notes: false on purpose',
  assumes: ['convex', 'lipschitz', 'minimizer', 'unbiased', 'bounded-second-moment(G)'],
  method: stochasticGradientDescent,
  parameters: { T: '1..20', s: '[0.1, 10]', eta: 's*D/G' },
  when: 'D > 0',
  claim: 'E[gap] <= D^2/(2*eta*k) + eta*G^2/2 when k >= 1',
});
