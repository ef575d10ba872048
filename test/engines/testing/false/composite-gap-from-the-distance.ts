import { theorem } from 'boundlab';
import { proximalGradient } from 'boundlab/methods';

/** The gradient of f does not vanish at x*, where that of h balances it. */
export default theorem({
  title: 'Proximal gradient: the gap from the distance',
  source: 'notes: false on purpose',
  assumes: ['convex', 'smooth(L)', 'composite'],
  method: proximalGradient,
  parameters: { eta: '1/L' },
  claim: 'gap <= L/2*distSquared when k >= 1',
});
