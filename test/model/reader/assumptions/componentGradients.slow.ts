/** Tests the stochastic gradient ∇f_i(x; ξ) of a component: how it is read, simulated and proved. */

import { expect, it } from 'vitest';
import { type TheoremJson, theoremFromJson } from '../../../../src/model/reader/json.ts';
import { roundTripChanges } from '../../../support/roundTrip.ts';
import { verdictWithoutSearch } from '../../../support/verdictWithoutSearch.ts';

const tex = String.raw;
const SUM = ['finite-sum(n)', 'strongly-convex(mu)@each', 'smooth(L)@each'];
const VARIANCE = 'E[|∇f_i(x; ξ) - ∇f_i(x)|^2] <= s';
const PARALLEL = 'x+ = x - eta*mean_i ∇f_i(x; ξ_i)';

const define = (method: string, noise: readonly string[], claim = 'E[gap] <= 1', more: Partial<TheoremJson> = {}) =>
  theoremFromJson({ method, assumes: [...SUM, ...noise], where: ['eta <= 1/L'], claim, ...more });

function read(method: string, noise: readonly string[]): string {
  const theorem = define(method, noise);
  expect(roundTripChanges(theorem)).toEqual([]);
  return theorem.reading().join('\n');
}

it.each([
  [PARALLEL, [VARIANCE], 'bounded-variance(s)'],
  [PARALLEL, ['unbiased', 'bounded-variance(s)'], 'bounded-variance(s)'],
  [PARALLEL, ['E[|∇f_j(x; z)|^2] <= G^2'], 'bounded-second-moment(G)'],
  [
    tex`g_i^k = \nabla f_i(x^k) + \xi_i^k; x^{k+1} = x^k - \frac{\eta}{n} \sum_{i=1}^n g_i^k`,
    ['unbiased', tex`\mathbb{E}\|\nabla f_i(x; \xi) - \nabla f_i(x)\|^2 \le B \|\nabla f_i(x)\|^2 + C`],
    'variance-growth(0, B, C)',
  ],
])('reads %s with the noise %s', (method, noise, property) => {
  const reading = read(method, noise);
  expect(reading).toContain('∇f_i(x_k; ξ_{i, k})');
  expect(reading).toContain(property);
});

it('reads the component and the sample separately', () => {
  const gradients = ['∇f_i(x; ξ_i)', '∇f_i(x; ξ)', '∇f(x; ξ_i)', '∇f_1(x; ξ_i)', '∇f_i(x; ξ_{1,k})'];
  const readings = gradients.map((g) =>
    read(`i = 1..n; x+ = x - eta*mean_i ${g}`, ['unbiased', 'bounded-variance(s)']),
  );
  expect(new Set(readings).size).toBe(gradients.length);
});

it.each([
  ['i = 1..n; x+ = x - eta*mean_i g_i(x)', ['unbiased'], 'a component or that of their mean'],
  [`${PARALLEL} - eta*g(x)`, [VARIANCE], 'both the objective and its components'],
  [PARALLEL, [], 'nothing is assumed about them'],
  [PARALLEL, ['uniform-sampling'], 'not that of a component'],
  [PARALLEL, ['E[|∇f_i(x; ξ) - ∇f(x)|^2] <= s'], 'f is one point, function or sample too many'],
  [PARALLEL, ['E[|∇f_i(x; ξ) - ∇f_j(x)|^2] <= s'], 'j is one point, function or sample too many'],
  [PARALLEL, ['E[|∇f(x; ξ) - ∇f(x)|^2] <= s'], 'not the stochastic gradient of the method'],
  [PARALLEL, ['E[|∇f_1(x; ξ) - ∇f_1(x)|^2] <= s'], 'f_1 is neither'],
  [PARALLEL, ['mean_i E[|∇f_i(x; ξ) - ∇f_i(x)|^2] <= s'], 'not supported in a sum'],
  [PARALLEL, ['E[|∇f_i(x; ξ)|^2] <= f_i(x) - f* + s'], 'f* is one point, function or sample too many'],
  ['x+ = x - eta*∇f(x; ξ)', [VARIANCE], 'not the stochastic gradient of the method'],
  ['x_{k+1} = x_k - eta*mean_i (∇f_i(x_k) + e_{i,k})', ['E[|e_{i,k}|^2] <= s'], 'e_{i,k} is neither'],
])('rejects %s with the noise %s', (method, noise, message) => {
  expect(() => define(method, noise)).toThrow(message);
});

it('bounds the second moment of each component, and not only that of their mean', () => {
  const step = (claim: string): string => {
    const theorem = theoremFromJson({
      method: 'x+ = x - ∇f_1(x; ξ)',
      assumes: ['finite-sum(n)', '|∇f_i(x; ξ)| <= G'],
      testRanges: { T: '1..2' },
      claim,
    });
    return verdictWithoutSearch(theorem);
  };
  expect(step('|x+ - x| <= G')).toBe('holds');
  expect(step('|x+ - x| <= G/2')).toBe('violated');
});
