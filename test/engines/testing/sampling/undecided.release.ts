/** The costly cases of undecided.slow.ts. */
import { expect, it } from 'vitest';
import { check, theorem } from '../../../../src/index.ts';

const STRONGLY_CONVEX = ['strongly-convex(mu)', 'smooth(L)'] as const;

// Almost every run converges, but the mean grows by the factor 1.48, 1.25 or 1 + 1.25/(d + 2) in each step.
it.each(
  [
    [['a ~ exponential(1)', 'x+ = x - 1.2*a/L*∇f(x)'], 'E[gap] <= 4*Delta'] as const,
    [['u_k ~ normal(0, 1)', 'x_{k+1} = x_k - (1 + 2*u_k)/(2*L)*∇f(x_k)'], 'E[|x_k - x*|^2] <= 3*D^2'] as const,
    [['u ~ normal', 'x+ = x - 2.5/((d + 2)*L)*<∇f(x), u>*u'], 'E[distSquared] <= 3*D^2'] as const,
  ].flatMap(([method, claim]) => [1, 2, 3].map((seed) => ({ method, claim, seed }))),
)('refutes $method, which is unstable in mean square, at seed $seed', (spec) => {
  const { method, claim, seed } = spec;
  expect(check(theorem({ assumes: STRONGLY_CONVEX, method, claim }), { quick: true, seed }).verdict).toBe('violated');
});

// Gower and Richtárik (2017). If mu = L, the bound is 0, and every run consists of rounding errors.
it('passes a true bound on random BFGS updates', () => {
  const bfgs = theorem({
    assumes: ['quadratic', ...STRONGLY_CONVEX],
    method: [
      'H_0 = I/L; A = ∇²f(x_0); u_k ~ normal(0, I)',
      "P_k = I - u_k*u_k'*A/<u_k, A*u_k>",
      "H_{k+1} = P_k*H_k*P_k' + u_k*u_k'/<u_k, A*u_k>",
      'x_{k+1} = x_k - H_k*∇f(x_k)',
    ],
    claim: 'E[|A^(1/2)*H_k*A^(1/2) - I|_F^2] <= (1 - mu/(d*L))^k*d*(1 - mu/L)^2',
  });
  expect(check(bfgs, { quick: true, seed: 1 }).verdict).toBe('holds');
});
