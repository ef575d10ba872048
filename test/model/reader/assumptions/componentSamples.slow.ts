/** Checks and proves theorems about the stochastic gradient of a component. */

import { expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { prove } from '../../../../src/api/prove.ts';
import { type TheoremJson, theoremFromJson } from '../../../../src/model/reader/json.ts';
import { verdictWithoutSearch } from '../../../support/verdictWithoutSearch.ts';

const SUM = ['finite-sum(n)', 'strongly-convex(mu)@each', 'smooth(L)@each'];
const VARIANCE = 'E[|∇f_i(x; ξ) - ∇f_i(x)|^2] <= s';
const PARALLEL = 'x+ = x - eta*mean_i ∇f_i(x; ξ_i)';

const define = (method: string, noise: readonly string[], claim = 'E[gap] <= 1', more: Partial<TheoremJson> = {}) =>
  theoremFromJson({ method, assumes: [...SUM, ...noise], where: ['eta <= 1/L'], claim, ...more });

const verdictOf = (...args: Parameters<typeof define>): string => verdictWithoutSearch(define(...args));

it('refutes a bound for local SGD that ignores the client drift', () => {
  const method = 'y_i = x_i - eta*∇f_i(x_i; ξ_i); x+ = mean_i y_i; x_i+ = x+ if mod(k + 1, 8) = 0 else y_i';
  const bound = 'E[|x - x*|^2] <= (1 - eta*mu)^k*D^2 + eta*s/mu';
  const short = { testRanges: { T: '1..8' } };
  expect(verdictOf(method, [VARIANCE], bound, short)).toBe('violated');
  expect(verdictOf(method, [VARIANCE], `${bound} + mean_i |∇f_i(x*)|^2/mu^2`, short)).toBe('holds');
});

it('averages the noise only if each component has its own sample', () => {
  const claim = 'E[|x - x*|^2] <= (1 - eta*mu)^k*D^2 + eta*s/(mu*n)';
  const shared = PARALLEL.replace('ξ_i', 'ξ');
  expect(prove(define(PARALLEL, [VARIANCE], claim)).status).toBe('proved');
  expect(prove(define(PARALLEL, [VARIANCE], claim.replace('mu*n', '4*mu*n'))).status).not.toBe('proved');
  expect(prove(define(shared, [VARIANCE], claim)).status).not.toBe('proved');
  // The random tests alone find this violation only at some seeds.
  const withSharedSample = define(shared, [VARIANCE], claim, { testRanges: { T: '1..4' } });
  expect(check(withSharedSample, { quick: true }).verdict).toBe('violated');
});
