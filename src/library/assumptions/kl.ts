import { assumption } from '../../problems/assumption.js';

export const kl = assumption({
  axis: 'objective',
  definition:
    'Kurdyka-Lojasiewicz, below the level of the start, where g is the least slope. theta = 1/2 is the Polyak-Lojasiewicz ' +
    'inequality; the larger theta, the flatter the bottom.',
  holds: '|∇f(x)| >= g*((f(x) - f*)/(f(x0) - f*))^theta when f(x) <= f(x0)',
  constants: { theta: 'exact', g: 'lower' },
});
