import { scenario } from 'boundlab/define';
import { positive, real, record, safelyBelow } from 'boundlab/functions';
import { plainKernels } from 'boundlab/internal';
import { separableFlow, threeSlopesFlow } from '../shared/functions/flows.ts';
import { threeSlopes } from '../shared/functions/threeSlopes.ts';

/**
 * A nonconvex PL function of one variable with a known gradient flow. Its second derivative is `-q*L` between s and 2s,
 * and L elsewhere, for q = `concavity` and s = `kink`. The PL ratio is smallest at 2s, where `f' = (1 - q)*L*s` and
 * `f = (3 - q)*L*s^2/2`. It satisfies a KL inequality for any `theta` >= 1/2. `start` is in units of s.
 * @experimental
 */
export const dentedParabola = scenario({
  title: 'A parabola with a dent',
  formula: "f(0) = f'(0) = 0, f''(x) = -concavity*L for kink < x < 2*kink, else L",
  satisfies: ['smooth(L)', 'pl(mu)', 'kl(theta, g)', 'minimizer', 'nearest-minimizer', 'flowing'],
  instance: record({
    L: positive(0.1, 10),
    concavity: real(0.1, 0.8),
    kink: positive(0.1, 10),
    theta: real(0.5, 0.9),
    start: real(0.5, 5),
  }),

  build({ L, concavity, kink, theta, start }) {
    const objective = threeSlopes(L, -concavity * L, kink);
    const mu = (L * (1 - concavity) ** 2) / (3 - concavity);
    const level = objective.float64(plainKernels).value(plainKernels.copyIn([start * kink]));
    return {
      dim: 1,
      start: [start * kink],
      minimizer: [0],
      minimum: 0,
      objective,
      flow: separableFlow([threeSlopesFlow(L, -concavity * L, kink)]),
      constants: { L, mu: safelyBelow(mu), theta, g: safelyBelow(Math.sqrt(2 * mu * level)) },
    };
  },
});
