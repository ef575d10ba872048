import { gradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** Without convexity the smallest gradient so far is bounded, not the last one. */
export default theorem({
  title: 'Gradient descent, smooth: gradient at the last iterate',
  source: 'notes: false on purpose',
  assumes: ['smooth(L)', 'bounded-below'],
  method: gradientDescent,
  parameters: { eta: '1/L' },
  claim: 'gradSquared <= 2*L*Delta/k when k >= 1',
});
