import { theorem } from 'boundlab';
import { krasnoselskiiMann } from 'boundlab/methods';

/** The rate 1/k belongs to the Halpern iteration; averaging alone gives its root. */
export default theorem({
  title: 'Averaged iteration with the rate of the anchored one',
  source: 'notes: false on purpose',
  assumes: ['nonexpansive@T', 'fixed-point'],
  method: krasnoselskiiMann({ w: '1/2' }),
  claim: 'residual <= 2*D/(k + 1) when k >= 1',
});
