import { stochasticGradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/**
 * With the step chosen for T the average of T iterates is within D G / sqrt(T), the last one only within log T times
 * that.
 */
export default theorem({
  title: 'SGD, convex and Lipschitz: the last of T iterates',
  source: 'notes: false on purpose',
  assumes: ['convex', 'lipschitz', 'minimizer', 'unbiased', 'bounded-second-moment(G)'],
  method: stochasticGradientDescent,
  parameters: { eta: 'D/(G*sqrt(T))' },
  when: 'D > 0',
  claim: 'E[gap] <= D*G/sqrt(T) when k == T',
});
