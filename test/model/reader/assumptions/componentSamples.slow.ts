/** Checks and proves theorems about the stochastic gradient of a component. */

import { expect, it } from 'vitest';
import { type TheoremJson, theoremFromJson } from '../../../../src/model/reader/json.ts';
import { verdictWithoutSearch } from '../../../support/verdictWithoutSearch.ts';

const SUM = ['finite-sum(n)', 'strongly-convex(mu)@each', 'smooth(L)@each'];
const VARIANCE = 'E[|∇f_i(x; ξ) - ∇f_i(x)|^2] <= s';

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
