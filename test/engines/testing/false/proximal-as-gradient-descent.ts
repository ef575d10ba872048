import { proximalGradient } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** False: the tight bound of the proximal gradient method is L D^2/(4 k), not L D^2/(4 k + 2). */
export default theorem({
  title: 'Proximal gradient as fast as gradient descent',
  source: 'notes: false on purpose',
  assumes: ['convex', 'smooth(L)', 'composite'],
  method: proximalGradient,
  parameters: { eta: '1/L' },
  claim: 'gap <= L*D^2/(4*k + 2) when k >= 1',
});
