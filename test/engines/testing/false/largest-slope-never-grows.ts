import { theorem } from 'boundlab';
import { gradientDescent } from 'boundlab/methods';
import { slopes } from '../slopes.ts';

/** Only the Euclidean norm of the gradient never grows: steps may turn it towards a single coordinate. */
export default theorem({
  title: 'The largest of the partial derivatives never grows',
  source: 'notes: false on purpose',
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: gradientDescent,
  parameters: { h: '(0, 1]', eta: 'h/L' },
  measures: [
    slopes('\\|\\nabla f(x_k)\\|_\\infty', ({ compare }, all, slope) => (compare(all, slope) > 0 ? all : slope)),
  ],
  claim: 'slopes <= slopes_{k-1} when k >= 1',
});
