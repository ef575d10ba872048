import { theorem } from 'boundlab';
import { gradientDescent } from 'boundlab/methods';

/** False: a valley can spiral around the minimizer. */
export default theorem({
  title: 'Under a KL inequality descent comes closer',
  source: 'notes: false on purpose',
  assumes: ['kl(theta, g)', 'sublevel-smooth(L)', 'minimizer'],
  method: gradientDescent,
  parameters: { T: '1..3', eta: '1/L' },
  claim: 'dist <= D',
});
