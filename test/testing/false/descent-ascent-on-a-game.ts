import { theorem } from 'boundlab';
import { forwardStep } from 'boundlab/methods';

/** What holds for gradients, that monotone and Lipschitz is cocoercive, holds for no game. */
export default theorem({
  title: 'Descent-ascent on a monotone game',
  source: 'notes: false on purpose',
  assumes: ['monotone@A', 'lipschitz-operator(L)@A', 'zero'],
  method: forwardStep,
  parameters: { eta: '1/L' },
  claim: 'dist <= D',
});
