/** The assumption that f is a concave quadratic, for theorems about the escape from a saddle point. */

import { assumption } from '../../problems/assumption.ts';

export const falling = assumption({
  axis: 'objective',
  definition: 'Isotropic concave quadratic: the model of the descent directions at a saddle point.',
  holds: 'f(x) = -b/2*|x|^2',
  constants: { b: 'exact' },
});
