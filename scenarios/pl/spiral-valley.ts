import { scenario } from 'boundlab/define';
import { positive, real, record, safelyAbove, safelyBelow } from 'boundlab/functions';
import { plainKernels } from 'boundlab/internal';
import { SPIRAL, SPIRAL_L, SPIRAL_MU, spiral } from '../shared/functions/spiral.ts';

/**
 * A PL function in the plane whose valley winds around the minimizer 0. Gradient descent can increase the distance to
 * the minimizer, and the initial point is chosen so that it does. `phase` is its angle from the crest at 0 toward the
 * valley at pi.
 * @experimental
 */
export const spiralValley = scenario({
  title: 'PL function with a spiral valley',
  formula: `f(x) = weight*r^2*(1 + ${SPIRAL.strength}*cos(theta + ${SPIRAL.turn}*log(r))), x = r*(cos(theta), sin(theta))`,
  satisfies: ['smooth(L)', 'pl(mu)', 'kl(theta, g)', 'minimizer', 'nearest-minimizer'],
  instance: record({ weight: positive(0.1, 10), radius: positive(0.1, 10), phase: real(0.8, 2.6) }),

  build({ weight, radius, phase }) {
    const angle = phase - SPIRAL.turn * Math.log(radius);
    const start = [radius * Math.cos(angle), radius * Math.sin(angle)];
    const objective = spiral(weight);
    const level = objective.float64(plainKernels).value(plainKernels.copyIn(start));
    const mu = safelyBelow(SPIRAL_MU * weight);
    return {
      dim: 2,
      start,
      minimizer: [0, 0],
      minimum: 0,
      objective,
      constants: {
        L: safelyAbove(SPIRAL_L * weight),
        mu,
        // The KL inequality with the exponent 1/2 implies it for every larger exponent.
        theta: 3 / 4,
        g: safelyBelow(Math.sqrt(2 * mu * level)),
      },
    };
  },
});
