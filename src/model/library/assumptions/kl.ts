/** The Kurdyka-Lojasiewicz inequality, as an assumption on the objective. */

import { assumption } from '../../problems/assumption.ts';

export const kl = assumption({
  axis: 'objective',
  definition:
    'Kurdyka-Lojasiewicz inequality with exponent theta on the initial sublevel set, where g bounds the gradient ' +
    'norm from below at the initial level. theta = 1/2 is the Polyak-Lojasiewicz inequality.',
  holds: '|∇f(x)| >= g*((f(x) - f*)/(f(x0) - f*))^theta when f(x) <= f(x0)',
  // The inequality stays true for a smaller g, so a lower bound suffices. theta is used at its exact value.
  constants: { theta: 'exact', g: 'lower' },
});
