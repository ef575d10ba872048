/** Definitions that separateClaims.slow.ts and separateClaims.release.ts share. */
import { theorem } from '../../../src/model/reader/theorem.ts';

export const CLAIMS = {
  descent: { claim: 'f(x_{k+1}) <= f(x_k)' },
  rate: { claim: 'gap <= L*D^2/(2*k) when k >= 1', mutants: { 'L*D^2/(20*k)': 'too small' } },
  // Only this claim assumes that f is Lipschitz.
  gradient: { claim: '|∇f(x_k)| <= 2*G' },
  wrong: { claim: '|∇f(x_{k+1})| <= |∇f(x_k)|/2' },
};
export type Name = keyof typeof CLAIMS;

export const theoremWith = (names: readonly Name[]) =>
  theorem({
    assumes: ['convex', 'smooth(L)'],
    method: 'x_{k+1} = x_k - ∇f(x_k)/L',
    claims: Object.fromEntries(names.map((name) => [name, CLAIMS[name]])),
    standardSymbols: true,
  });
