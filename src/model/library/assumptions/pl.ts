/** The Polyak-Lojasiewicz inequality, as an assumption. */

import { assumption } from '../../problems/assumption.ts';

export const pl = assumption({
  axis: 'objective',
  definition: 'Polyak-Lojasiewicz inequality.',
  holds: '|∇f(x)|^2 >= 2*mu*(f(x) - f*)',
  constants: { mu: 'lower' },
});
