/** A rule that treats all coordinates alike is a rule of vectors, with the values of the system. */

import { expect, it } from 'vitest';
import { type TheoremJson, theoremFromJson } from '../../../../src/model/reader/json.ts';
import { compare } from '../metamorphic/compare.ts';

const around = (method: string, claim = 'f(x_k) <= f(x_0)'): TheoremJson => ({
  method,
  assumes: ['strongly-convex(mu)', 'smooth(L)', ...(method.includes('ξ') ? ['bounded-variance(sigma2)'] : [])],
  where: ['0.1/L <= eta <= 1/L', '0.5 <= c <= 2'],
  claim: method.includes('ξ') ? `E[${claim.replace(' <=', '] <=')}` : claim,
});

const ADAGRAD = 'v_{k+1,i} = v_{k,i} + (∇_i f(x_k))^2; x_{k+1,i} = x_{k,i} - eta*∇_i f(x_k)/sqrt(v_{k+1,i})';

it.each([
  ['x_{k+1,i} = x_{k,i} - eta*sign(∇_i f(x_k)), i = 1..d'],
  ['x_{k+1,i} = x_{k,i} - eta*∇f(x_k)[i]/(c + |∇f(x_k)[i]|)'],
  ['x_{k+1,i} = x_{k,i} - eta*∇_i f(x_k)/(c + |∇f(x_k)|)'],
  ['x_{k+1,i} = x_{k,i} - eta*max(-c, min(c, ∇_i f(x_k)))'],
  ['x_{i,k+1} = x_{i,k} - eta*∇_i f(x_k)'],
  ['x_{k+1,i} = x_{k,i} - eta*∇_i f(x_k)/(c + sum_{j=1}^d |∇_j f(x_k)|)'],
  ['g_k = ∇f(x_k; ξ_k); x_{k+1,i} = x_{k,i} - eta*g_{k,i}/(c + |g_{k,i}|)'],
  [String.raw`s_{k,i} = 1/(c + |\nabla_i f(x_k)|); x_{k+1,i} = x_{k,i} - \eta s_{k,i} \nabla_i f(x_k)`],
  [`v_{0,i} = c; ${ADAGRAD}`],
  [`v_{0,i} = c; ${ADAGRAD}`, '|v_k| + |v_0|_1 <= c'],
  [`v_{0,i} = c; ${ADAGRAD}`, 'sum_{j=1}^d sqrt(v_{k,j}) <= c'],
])('lowers %s to a rule with the values of the system', (method, claim = undefined) => {
  const rule = theoremFromJson(around(method, claim));
  // The term 0*i keeps the method a system.
  const system = theoremFromJson(around(method.replace(/ - (?=\\?eta)/, ' + 0*i - '), claim));
  expect([rule.kind, system.kind, compare(rule, system)]).toEqual(['method', 'system', ['demoted']]);
});

it.each([
  'x_{k+1,i} = x_{k,i} - eta/i*∇_i f(x_k)',
  'x_{0,i} = 1; x_{k+1,i} = x_{k,i} - eta*∇_i f(x_k)',
  'x_{k+1,i} = x_{k,i} - eta*∇_i f(x_k; ξ_{k,i})',
  'u_{k,i} ~ signs; x_{k+1,i} = x_{k,i} - eta*∇_i f(x_k) + c*u_{k,i}',
  'x_{k+1,i} = x_{k,i} - eta*∇_i f(x_k) if ∇_i f(x_k) > 0 else x_{k,i}',
  'b_{k,i} = c; x_{k+1,i} = x_{k,i} - eta*∇_i f(x_k)/|b_k|',
  'x_{i,k+1} = x_{i,k} - eta*∇_i f(x_k)/(c + sum_{j=1}^d |x_{j,k}|)',
])('does not lower %s', (method) => {
  expect(theoremFromJson(around(method)).kind).toBe('system');
});
