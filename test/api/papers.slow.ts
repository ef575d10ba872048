/** Checks claims in the forms of main theorems, each with a false twin. */

import { expect, it } from 'vitest';
import { check } from '../../src/index.ts';
import { type TheoremJson, theoremFromJson } from '../../src/model/reader/json.ts';

const verdictOf = (statement: TheoremJson): string => check(theoremFromJson(statement), { quick: true }).verdict;

it.each<[string, Omit<TheoremJson, 'claim'>, string, string]>([
  [
    'regret without a feasible set',
    { method: 'x_{t+1} = x_t - eta*∇l_t(x_t)', assumes: ['convex', '|∇l_t(x)| <= G'], where: ['u ∈ ℝ^d'] },
    'sum_{t=1}^T (l_t(x_t) - l_t(u)) <= |x_1 - u|^2/(2*eta) + eta*G^2*T/2',
    'sum_{t=1}^T (l_t(x_t) - l_t(u)) <= |x_1 - u|^2/(2.2*eta) + eta*G^2*T/2',
  ],
  [
    'an error that falls',
    { method: 'x_{k+1} = x_k - (∇f(x_k) + e_k)/L', assumes: ['smooth(L)', '|e_k| <= c/(k + 1)'] },
    'f(x_k) <= f(x_0) + c^2/L',
    // This would follow if the last bound held for all earlier errors.
    'f(x_k) <= f(x_0) + k*c^2/(2*L*(k + 1)^2)',
  ],
  [
    'a Delta of its own',
    { method: 'x+ = x - ∇f(x)/L', assumes: ['convex', 'smooth(L)'], where: ['Delta = L*D^2/(k + 1)'] },
    'gap <= Delta',
    'gap <= Delta/5',
  ],
])('decides %s', (_, setting, holding, failing) => {
  expect(verdictOf({ ...setting, claim: holding })).toBe('holds');
  expect(verdictOf({ ...setting, claim: failing })).toBe('violated');
});
