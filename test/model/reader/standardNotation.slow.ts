/** Tests the notation of probability, operators and second derivatives, and the constants of components. */

import { describe, expect, it } from 'vitest';
import { check } from '../../../src/api/check.ts';
import { type TheoremJson, theoremFromJson } from '../../../src/model/reader/json.ts';
import { roundTripChanges } from '../../support/roundTrip.ts';
import { oneIn } from '../../support/tiers.ts';

const tex = String.raw;

function define(spec: TheoremJson) {
  const theorem = theoremFromJson(spec);
  expect(roundTripChanges(theorem)).toEqual([]);
  return theorem;
}

const verdictOf = (spec: TheoremJson, quick = true): string => check(define(spec), { quick }).verdict;

// The sum of two signs is -2, 0 and 2 with the probabilities 1/4, 1/2 and 1/4.
const SIGNS = { where: ['s ~ signs^n', 'S = sum_i s_i'], parameters: { n: '2..2' } };

it.each([
  ['P[S >= 0] <= 0.8', 'holds'],
  ['P[S >= 0] <= 0.5', 'violated'],
  ['P[S > 0] <= 0.5', 'holds'],
  ['P[S > 0] >= 0.5', 'violated'],
  ['P[S < 2] >= 0.7', 'holds'],
  ['P[S = 0] <= 0.4', 'violated'],
  ['P[S != 0 and S >= 0] <= 0.3', 'holds'],
  ['0.8 >= P[S <= 0]', 'holds'],
  ['0.8 <= P[S <= 0]', 'violated'],
  ['P[S >= 0] = 3/4', 'holds'],
  ['P[S = 0] <= 2*P[S > 0]', 'holds'],
  ['P[S = 0] <= P[S > 0]', 'violated'],
])('finds that %s %s', (claim, verdict) => expect(verdictOf({ ...SIGNS, claim })).toBe(verdict));

it.each(['P[S] <= 0.5', 'P[S] + P[S > 0] <= 1', 'P[s >= 0] <= 0.5'])('rejects %s, which has no event', (claim) => {
  expect(() => theoremFromJson({ ...SIGNS, claim })).toThrow('needs an event');
});

const COMPONENTS = { method: 'x+ = x - ∇f(x)/L', assumes: ['finite-sum(n)', 'L_i-smooth@each'] };

/** Each statement has a true and a false claim. */
const STATEMENTS: Readonly<Record<string, readonly [Partial<TheoremJson>, string, string]>> = {
  'a resolvent': [
    { method: tex`x_{k+1} = J_{\alpha A}(x_k)`, assumes: ['maximally monotone'], where: [tex`\alpha > 0`] },
    '|x_{k+1} - x*| <= |x_k - x*|',
    '|x_{k+1} - x*| <= 0.9*|x_k - x*|',
  ],
  'primes for derivatives': [
    {
      method: "x_{k+1} = x_k - f'(x_k)/f''(x_k)",
      assumes: ['strongly-convex(mu)', 'hessian-lipschitz(M)'],
      where: ['f: ℝ -> ℝ'],
    },
    '|x_{k+1} - x*| <= M*|x_k - x*|^2/(2*mu)',
    '|x_{k+1} - x*| <= M*|x_k - x*|^2/(8*mu)',
  ],
  // The largest eigenvalue of A'A is 1030.5, so the gradient steps shrink by the factor 1 - 1030.5/2000 or more slowly.
  'a matrix of numerals': [
    { method: 'x+ = x - ∇f(x)/2000', where: ['A = [[1, 10], [2, 30], [1, 5]]', 'f(x) = |A*x|^2/2'] },
    '|∇f(x+)| <= |∇f(x)|',
    '|∇f(x+)| <= 0.4*|∇f(x)|',
  ],
  'a sum of constant step sizes': [
    {
      method: 'x_{k+1} = x_k - c_k*∇f(x_k)',
      assumes: ['lipschitz(G)'],
      where: ['eta_k = eta > 0', 'c_k = sum_{t=1}^{k} eta_t'],
    },
    '|x_{k+1} - x_k| <= k*eta*G',
    '|x_{k+1} - x_k| <= (k - 1/2)*eta*G when k >= 1',
  ],
  'the mean of the constants of the components': [
    { ...COMPONENTS, where: [tex`L = \frac{1}{n}\sum_{i=1}^n L_i`] },
    'mean_i |∇f_i(x+) - ∇f_i(x)| <= |∇f(x)|',
    'max_i |∇f_i(x+) - ∇f_i(x)| <= |∇f(x)|',
  ],
  'the largest constant of a component': [
    { ...COMPONENTS, where: ['L = max_i L_i'] },
    'max_i |∇f_i(x+) - ∇f_i(x)| <= |∇f(x)|',
    'max_i |∇f_i(x+) - ∇f_i(x)| <= |∇f(x)|/2',
  ],
};

describe.each(oneIn(3, Object.entries(STATEMENTS)))('with %s', (_, [spec, holds, fails]) => {
  it('passes a true claim', () => expect(verdictOf({ ...spec, claim: holds })).toBe('holds'));
  it('refutes a false claim', () => expect(verdictOf({ ...spec, claim: fails }, false)).toBe('violated'));
});

it.each([
  [['L = sum_i L_i']],
  [['L = 2/n*sum_i L_i']],
  [['L = min_i L_i']],
  [['L = mean_i L_i^2']],
  [['L = 1/n*sum_{i=2}^{n} L_i']],
  [['L = max_{i<n} L_i']],
  [['L >= max_i L_i']],
  [['L = mean_i L_i', 'M = max_i L_i']],
])('rejects %s for the constants of the components', (where) => {
  expect(() => theoremFromJson({ ...COMPONENTS, where, claim: 'f(x+) <= f(x)' })).toThrow('is not supported');
});

it.each([
  ['1/T*sum_{t=0}^{T-1} x_t', true],
  ['(sum_{t=0}^{T-1} x_t)/T', true],
  ['1/T*sum_{t=0}^{T} x_t', false],
])('computes the worst case at %s only if that is a mean', (point, isMean) => {
  const theorem = define({
    method: 'x_{t+1} = proj(x_t - eta*∇f(x_t))',
    assumes: ['convex', 'G-Lipschitz'],
    where: ['eta = D/(G*sqrt(T))'],
    claim: `f(${point}) - f* <= D*G/sqrt(T)`,
  });
  expect(check(theorem, { quick: true }).worstCases.length > 0).toBe(isMean);
});

it('reads f(w; i) as a component in the definition of the objective', () => {
  const spec = { method: 'w_{t+1} = w_t - ∇F(w_t)/L', assumes: ['L-smooth@each'], claim: 'F(w_{t+1}) <= F(w_t)' };
  const withTerm = (term: string) => define({ ...spec, where: [`F(w) = 1/n*sum_{i=1}^{n} ${term}`] }).reading();
  expect(withTerm('f(w; i)')).toEqual(withTerm('f_i(w)'));
  expect(() => withTerm('f(w; j)')).toThrow();
});
