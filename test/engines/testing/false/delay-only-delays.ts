import { theorem } from 'boundlab';
import { delayedGradientDescent } from 'boundlab/methods';

/** At steps of 1/L even a delay of two steps may diverge. */
export default theorem({
  title: 'Old gradients only come later',
  source: 'notes: false on purpose',
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: delayedGradientDescent,
  parameters: { eta: '1/L', tau: '1..4' },
  claim: 'gap <= L*D^2/(2*(k + 1 - tau)) when k >= tau',
});
