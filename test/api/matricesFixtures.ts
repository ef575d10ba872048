/** Definitions that matrices.slow.ts and matrices.release.ts share. */
import { check, theorem } from '../../src/index.ts';

export const SHAPE = 'W_0 ∈ ℝ^(m x n)';
export const SPECTRAL = '|∇f(X) - ∇f(Y)|_* <= L*|X - Y|_op';
export const STEP = 'W+ = W - eta*polar(∇f(W))';
export const DESCENT = 'f(W+) <= f(W) - eta*|∇f(W)|_* + L*eta^2/2';
export const SPECTRAL_DESCENT = {
  method: `${SHAPE}; ${STEP}`,
  assumes: [SPECTRAL],
  where: ['eta > 0'],
  claim: DESCENT,
};

export const MUON = {
  method: `${SHAPE}; G_t = ∇f(W_t; ξ_t); M_0 = G_0; M_t = beta*M_{t-1} + (1 - beta)*G_t; O_t = polar(M_t); W_{t+1} = W_t - eta*O_t`,
  assumes: [SPECTRAL, 'unbiased', 'E[|∇f(W; ξ) - ∇f(W)|_F^2] <= sigma^2'],
  where: ['eta > 0', '0 <= beta < 1'],
};

export const withError = (norm: string): string =>
  `f(W_{t+1}) <= f(W_t) - eta*|∇f(W_t)|_* + 2*eta*|∇f(W_t) - M_t|_${norm} + L*eta^2/2`;

export type Spec = Parameters<typeof theorem>[0];
export const defined = (changes: object) => theorem({ ...SPECTRAL_DESCENT, ...changes } as Spec);
export const verdictOf = (changes: object) => check(defined(changes), { quick: true });
