/** Definitions that textbookGeneralization.slow.ts and textbookGeneralization.release.ts share. */
import { stated } from '../../support/stated.ts';

export const withBound = (bound: string) =>
  stated({
    assumes: ['convex@each', 'lipschitz(G)@each'],
    method: 'x+ = argmin_u (f(u) + lambda*|u - x_0|^2)',
    where: ['lambda > 0'],
    claim: `E[genGap] <= ${bound}`,
  }).theorem;

export const withDeviation = (deviation: string) =>
  stated({
    assumes: ['convex@each', 'smooth(L)@each', 'lipschitz(G)@each', '0 <= f_i(x) <= M, ∀ x ∈ X'],
    method: 'x+ = proj(x - eta*∇f(x))',
    where: ['eta <= 2/L', 'b = 2*G^2*eta*T/n', '0 < delta < 1'],
    claim: `P[genGap <= b + (2*n*b + M)*${deviation}] >= 1 - delta`,
  }).theorem;
