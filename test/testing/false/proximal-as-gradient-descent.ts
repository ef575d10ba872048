import { proximalGradient } from '../../../src/library/methods/gradientSteps.js';
import { theorem } from '../../../src/library/theorem/theorem.js';

/** A proximal part costs more than nothing: L D^2/(4 k), not the 4 k + 2 of gradient descent. */
export default theorem({
  title: 'Proximal gradient as fast as gradient descent',
  source: 'notes: false on purpose',
  assumes: ['convex', 'smooth(L)', 'composite'],
  method: proximalGradient,
  parameters: { eta: '1/L' },
  claim: 'gap <= L*D^2/(4*k + 2) when k >= 1',
});
