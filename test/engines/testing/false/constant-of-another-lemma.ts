import { gradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** Steps 1/L leave L D^2 / (4k + 2), not the 4k + 4 that a sum from k = 0 to k suggests. */
export default theorem({
  title: 'Gradient descent, smooth convex',
  source: 'notes: false on purpose',
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: gradientDescent,
  parameters: { eta: '1/L' },
  claim: 'gap <= L*D^2 / (4*k + 4) when k >= 1',
});
