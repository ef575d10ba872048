import { noise } from 'boundlab/define';
import { integer, record, roundedUp } from 'boundlab/functions';
import { normBounds, varianceBounds } from '../shared/functions/noiseBounds.ts';
import { coordinateBound } from './shared/coordinate-bound.ts';

/**
 * The exact gradient, as the limiting case of every stochastic setting. `sigma2` is the declared bound on its variance.
 */
export const noNoise = noise({
  title: 'No noise',
  // This marks the trivial noise, which is combined with every objective.
  idle: true,
  satisfies: [
    'unbiased',
    'bounded-variance(sigma2)',
    'bounded-second-moment(G)',
    'symmetric-noise',
    'unimodal-noise(sigma)',
    'bounded-noise(B)',
    'surely-bounded-gradient(Gmax)',
  ],
  instance: record({ sigma2: integer(0, 1) }),
  scaling: { sigma2: 'variance' },

  build({ sigma2 }, problem) {
    return {
      constants: {
        ...varianceBounds(problem!, sigma2),
        ...normBounds(problem!, sigma2 === 0 ? 0 : roundedUp(Math.sqrt(sigma2))),
        sigma: sigma2 === 0 ? 0 : roundedUp(Math.sqrt(sigma2)),
      },
      extraConstants: coordinateBound(problem!, Math.sqrt(sigma2)),
      additive: { variance: new Array<number>(problem!.dim).fill(0), add() {} },
    };
  },
});
