/** Definitions that byHand.slow.ts and byHand.release.ts share. */
import { check as checkOwn } from '../../../../src/index.ts';
import { stated } from '../../../support/stated.ts';

export const GRADIENT_DESCENT = 'x_{k+1} = x_k - ∇f(x_k)/L';

// The worst case of the gap is L*D^2/(4*k + 2), so the bound fails from about k = log(4)*scale on.
export const checkWith = (scale: number) =>
  checkOwn(
    stated({
      assumes: ['convex', 'smooth(L)', 'minimizer'],
      method: GRADIENT_DESCENT,
      claim: `f(x) - f* <= L*D^2*exp(-k/${scale})/(k + 1)`,
    }).theorem,
    { seed: 1 },
  );
