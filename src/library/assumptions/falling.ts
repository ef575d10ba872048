import { assumption } from '../../problems/assumption.js';

export const falling = assumption({
  axis: 'objective',
  definition: 'f falls alike in all directions: a saddle along those that lead down.',
  holds: 'f(x) = -b/2*|x|^2',
  constants: { b: 'exact' },
});
