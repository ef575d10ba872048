/** Tests that all uses of g(x) in one iteration see the same sample. The two terms of each step then cancel. */

import { expect, it } from 'vitest';
import { check } from '../../src/api/check.js';
import { theoremFromJson } from '../../src/theorem/json.js';

function verdictOf(lines: string): string {
  const theorem = theoremFromJson({
    method: `${lines}; x+ = x + a - b/2`,
    assumes: ['quadratic', 'unbiased', 'bounded-variance(s)'],
    testRanges: { T: '1..2' },
    claim: '|x - x0|^2 <= s/100',
  });
  return check(theorem, { quick: true }).claims[0].verdict;
}

it.each([
  'a = g(x) if k = 0 else 2*g(x); b = 2*g(x) if k = 0 else 4*g(x)',
  'a = g(x) if k >= 0 else x; b = 2*g(x)',
  'b = 2*g(x); a = g(x) if k >= 0 else x',
  'a = (g(x) if k >= 0 else x) if k < 99 else x; b = 2*g(x)',
  'c = |g(x)| if k >= 0 else 1; a = c*x; b = 2*|g(x)|*x',
  'y = x; a = g(y) if k >= 0 else x; b = 2*g(x)',
  'j = 1..2; u_j = g_j(x); a = mean_j u_j; b = mean_j (2*u_j)',
  'j = 1..2; a = mean_j g_j(x) if k = 0 else sum_j g_j(x); b = 2*a',
])('uses one sample in %s', (lines) => expect(verdictOf(lines)).toBe('holds'));

it.each([
  'j = 1..2; a = mean_j g_j(x); b = mean_j (2*g_j(x))',
  'j = 1..2; u_j = g_j(x); v_j = 2*g_j(x); a = mean_j u_j; b = mean_j v_j',
  'j = 1..2; u_j = g_j(x) if k >= 0 else x; v_j = 2*g_j(x); a = mean_j u_j; b = mean_j v_j',
  'j = 1..2; a = (mean_j g_j(x)) if k >= 0 else x; b = 2*mean_j g_j(x)',
])('rejects %s, whose samples it would have to store', (lines) =>
  expect(() => verdictOf(lines)).toThrow('the same samples in two sums'),
);

it('draws independent samples for different subscripts', () => {
  expect(verdictOf('j = 1..2; a = g(x) if k >= 0 else x; b = 2*mean_j g_j(x)')).toBe('violated');
});
