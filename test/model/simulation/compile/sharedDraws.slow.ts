/** Tests that all uses of g(x) in one iteration see the same sample. The two terms of each step then cancel. */

import { expect, it } from 'vitest';
import { theoremFromJson } from '../../../../src/model/reader/json.ts';
import { verdictWithoutSearch } from '../../../support/verdictWithoutSearch.ts';

function verdictOf(lines: string, assumes: readonly string[] = []): string {
  const theorem = theoremFromJson({
    method: `${lines}; x+ = x + a - b/2`,
    assumes: ['quadratic', 'unbiased', 'bounded-variance(s)', ...assumes],
    testRanges: { T: '1..2' },
    claim: '|x - x0|^2 <= s/100',
  });
  return verdictWithoutSearch(theorem);
}

it.each([
  'a = g(x) if k = 0 else 2*g(x); b = 2*g(x) if k = 0 else 4*g(x)',
  'a = g(x) if k >= 0 else x; b = 2*g(x)',
  'b = 2*g(x); a = g(x) if k >= 0 else x',
  'a = (g(x) if k >= 0 else x) if k + 1 > 0 else x; b = 2*g(x)',
  'c = |g(x)| if k >= 0 else 1; a = c*x; b = 2*|g(x)|*x',
  'y = x; a = g(y) if k >= 0 else x; b = 2*g(x)',
  'j = 1..2; u_j = g_j(x); a = mean_j u_j; b = mean_j (2*u_j)',
  'j = 1..2; a = mean_j g_j(x) if k = 0 else sum_j g_j(x); b = 2*a',
  'j = 1..2; a = mean_j g_j(x); b = mean_j (2*g_j(x))',
  'j = 1..2; u_j = g_j(x); v_j = 2*g_j(x); a = mean_j u_j; b = mean_j v_j',
  'j = 1..2; u_j = g_j(x) if k >= 0 else x; v_j = 2*g_j(x); a = mean_j u_j; b = mean_j v_j',
  'j = 1..2; a = (mean_j g_j(x)) if k >= 0 else x; b = 2*mean_j g_j(x)',
  'i = 1..2; j = 1..2; a = mean_i g_i(x); b = mean_j (2*g_j(x))',
  'j = 1..2; a = mean_j g_j(x); b = g_1(x) + g_2(x)',
  'j = 1..2; a = mean_j g_j(x); b = 2*mean_j (g_j(2*x) - ∇f(2*x) + ∇f(x))',
  'j = 1..2; u_j = j*x; a = mean_j (g(u_j) - ∇f(u_j)); b = 2*(g(x) - ∇f(x))',
  'i = 1..2; j = 1..2; u_i = i*x; a = mean_i mean_j (g_j(u_i) - ∇f(u_i)); b = 2*mean_j (g_j(x) - ∇f(x))',
])('uses one sample in %s', (lines) => expect(verdictOf(lines)).toBe('holds'));

it.each([
  ['a = C(g(x)); b = 2*C(g(x))', 'holds'],
  ['i = 1..2; j = 1..2; a = mean_i C_i(g(x)); b = mean_j (2*C_j(g(x)))', 'holds'],
  ['a = C(g(x)) if k >= 0 else x; b = 2*C(g(x))', 'holds'],
  ['a = C_1(g(x)); b = 2*C_2(g(x))', 'violated'],
  ['a = C(g(x)); b = C(2*g(x))', 'violated'],
])('draws once for equal calls of a compressor, so that with %s the claim is: %s', (lines, verdict) => {
  expect(verdictOf(lines, ['unbiased-compressor(omega)'])).toBe(verdict);
});

it('draws independent samples for different subscripts', () => {
  expect(verdictOf('j = 1..2; a = g(x) if k >= 0 else x; b = 2*mean_j g_j(x)')).toBe('violated');
});
