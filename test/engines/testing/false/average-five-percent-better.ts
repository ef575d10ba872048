import { stochasticGradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** With steps D/G the first point is as bad as the true bound, D^2/(2 eta) + eta G^2/2. */
export default theorem({
  title: 'Averaged SGD with a noise term that is a tenth too small',
  source: 'notes: false on purpose',
  assumes: ['convex', 'minimizer', 'unbiased', 'bounded-second-moment(G)'],
  method: stochasticGradientDescent,
  parameters: { c: '[0.1, 10]', eta: 'c*D/G' },
  when: 'G > 0',
  claim: 'E[avgGap] <= D^2/(2*eta*k) + 0.45*eta*G^2 when k >= 1',
});
