/** Definitions that evidenceAgainst.slow.ts and evidenceAgainst.release.ts share. */
import { theorem } from '../../../../src/index.ts';
import { CONVEX } from '../../../support/solvers.ts';

export const NOISE = ['unbiased', 'bounded-variance(sigma2)'] as const;
export const NESTEROV = 'x+ = y - ∇f(y)/L; y+ = x+ + k/(k + 3)*(x+ - x)';
export const convex = (method: string, claim: string) => theorem({ assumes: CONVEX, method, claim });

export const subgradient = (step: string) =>
  theorem({
    assumes: ['convex', 'lipschitz(G)', 'minimizer'],
    method: `x+ = x - ${step}*∇f(x)`,
    claim: 'gap <= 300*G*D/sqrt(T) when k = T',
  });

export const workers = (method: string[], floor: string) =>
  theorem({
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', ...NOISE],
    method,
    where: ['n ∈ ℕ', '0 < eta <= 1/(4*L)'],
    claim: `E[distSquared] <= (1 - eta*mu)^k*D^2 + 2*eta*sigma2/(mu*n)${floor}`,
  });
