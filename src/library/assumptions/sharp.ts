import { assumption } from '../../problems/assumption.js';

export const sharp = assumption({
  axis: 'objective',
  definition: 'f rises at least like a cone around its minimizer.',
  holds: 'f(x) - f* >= s*|x - x*|',
  constants: { s: 'lower' },
});
