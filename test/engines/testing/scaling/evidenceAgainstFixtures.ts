/** Definitions that evidenceAgainst.slow.ts and evidenceAgainst.release.ts share. */
import { theorem } from '../../../../src/index.ts';

export const NOISE = ['unbiased', 'bounded-variance(sigma2)'] as const;

export const workers = (method: string[], floor: string) =>
  theorem({
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', ...NOISE],
    method,
    where: ['n ∈ ℕ', '0 < eta <= 1/(4*L)'],
    claim: `E[distSquared] <= (1 - eta*mu)^k*D^2 + 2*eta*sigma2/(mu*n)${floor}`,
  });
