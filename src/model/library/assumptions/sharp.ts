/** The assumption that the objective grows linearly with the distance to its minimizer. */

import { assumption } from '../../problems/assumption.ts';

export const sharp = assumption({
  axis: 'objective',
  definition: 'Sharpness (linear growth) around the minimizer.',
  holds: 'f(x) - f* >= s*|x - x*|',
  constants: { s: 'lower' },
});
