import { gradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** PL functions have the gap shrink, not the distance to a minimizer: a valley may lead around it. */
export default theorem({
  title: 'Gradient descent on PL functions: distance',
  source: 'notes: false on purpose',
  assumes: ['smooth(L)', 'pl(mu)', 'minimizer'],
  method: gradientDescent,
  parameters: { eta: '1/L' },
  claim: 'distSquared <= D^2',
});
