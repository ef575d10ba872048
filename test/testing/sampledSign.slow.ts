/** A large sample mean refutes an upper bound only if no rare negative value can offset it. */

import { expect, it } from 'vitest';
import { check } from '../../src/api/check.js';
import { theorem } from '../../src/theorem/theorem.js';

const checked = (quantity: string, where: readonly string[] = [], samplingBound?: string) =>
  check(
    theorem({
      parameters: { a: '[1, 2]', w: '[1, 2]^d', d: '1..2' },
      where: ['z ~ N(0, 1)', ...where],
      claim: `E[${quantity}] <= 0.1`,
      samplingBound,
    }),
    { quick: true },
  );

// E[exp(8z - 30)] = e^2 > 7, so all these means are negative.
it.each([
  ['a - exp(8*z - 30)', []],
  ['a + (a - 3)*exp(8*z - 30)', []],
  ['X', ['X = a - exp(8*z - 30)']],
  ['h(-exp(8*z - 30))', ['h(a) = 1 + a']],
  ['sum_{j=0}^{1} (1 + (j - 1)*exp(8*z - 30))', []],
  ['s_1', ['s_0 = a', 's_{t+1} = s_t - exp(8*z - 30)']],
  ['a if z < 5 else -10^9', []],
])('does not refute the true bound on E[%s]', (quantity, where) => {
  const result = checked(quantity, where);
  expect(result.verdict).toBe('inconclusive');
  expect(JSON.stringify(result)).toContain('rare negative values');
});

it.each([
  ['(3 - a)*z^2', []],
  ['sum_j w_j*|z|', []],
  ['h(z) + u', ['h(v) = max(v, 0)', 'u ~ uniform(0, a)']],
  ['s_2', ['s_0 = a', 's_{t+1} = s_t/2 + z^2']],
  ['a if z < 0 else 0', []],
])('refutes the false bound on the nonnegative E[%s]', (quantity, where) => {
  expect(checked(quantity, where).verdict).toBe('violated');
});

it('takes the sign from a sampling bound if the formula does not show it', () => {
  const square = ['X = z^2 - 2*a*z + a^2'];
  expect(checked('X', square).verdict).toBe('inconclusive');
  expect(checked('X', square, '0 <= X <= ∞').verdict).toBe('violated');
});

it('asks for a sampling bound once it draws a negative value', () => {
  expect(() => checked('z')).toThrow('takes negative values');
});
