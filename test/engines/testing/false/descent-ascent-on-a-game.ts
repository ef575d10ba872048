import { theorem } from 'boundlab';
import { forwardStep } from 'boundlab/methods';

/** False: a monotone Lipschitz operator need not be cocoercive unless it is a gradient. */
export default theorem({
  title: 'Descent-ascent on a monotone game',
  source: 'notes: false on purpose',
  assumes: ['monotone@A', 'lipschitz-operator(L)@A', 'zero'],
  method: forwardStep,
  parameters: { eta: '1/L' },
  claim: 'dist <= D',
});
