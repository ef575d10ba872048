/** A large sample mean refutes an upper bound only if no rare negative value can offset it. */

import { expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { oneIn } from '../../../support/tiers.ts';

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
it.each(
  oneIn(3, [
    ['a - exp(8*z - 30)', []],
    ['a + (a - 3)*exp(8*z - 30)', []],
    ['X', ['X = a - exp(8*z - 30)']],
    ['h(-exp(8*z - 30))', ['h(a) = 1 + a']],
    ['sum_{j=0}^{1} (1 + (j - 1)*exp(8*z - 30))', []],
    ['s_1', ['s_0 = a', 's_{t+1} = s_t - exp(8*z - 30)']],
    ['a if z < 5 else -10^9', []],
  ]),
)('does not refute the true bound on E[%s]', (quantity, where) => {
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

it.each(['0 <= z^2 <= ∞', 'Var[z] <= 1', 'E[z^2] <= 1', 'z^2 >= 0 and E[X^2] <= 9', '0 <= X and z <= 9'])(
  'rejects the sampling bound %s, which names another quantity',
  (samplingBound) => {
    expect(() => checked('X', ['X = a - exp(z)'], samplingBound)).toThrow('not about the quantity in the expectation');
  },
);

it.each([
  [100, undefined],
  [1e5, undefined],
  [1e5, '0 <= X <= ∞'],
])(
  'tolerates a rounding error below 0 from terms of size %d squared, with the sampling bound %s',
  (c, samplingBound) => {
    const where = [`X = max(z, 0)/10 + ((z + ${c}*a)^2 - z^2 - 2*${c}*a*z - (${c}*a)^2)`];
    expect(checked('X', where, samplingBound).verdict).toBe('holds');
  },
);

it('rejects a negative variance', () => {
  expect(() => checked('z', [], 'Var[z] <= -1')).toThrow('Give a nonnegative bound');
});

it.each(['E[X^2] <= 10^6', 'Var[X] <= 10^6'])(
  'does not pass a false equality under the loose bound %s',
  (samplingBound) => {
    const where = ['1 <= a <= 2', 'z ~ N(0, 1)', 'X = a + z'];
    const verdictOf = (claim: string) =>
      check(theorem({ where, claim, samplingBound }), { quick: true, runs: 16_384 }).verdict;
    expect(verdictOf('E[X] = a')).toBe('holds');
    expect(verdictOf('E[X] = 2*a')).toBe('inconclusive');
  },
);

it('infers no sign from a second moment', () => {
  // E[X] = a - 10^9/e^16 < -100, and E[X^2] < 3*10^11.
  const rareLoss = ['u ~ exponential', 'X = a - 10^9*max(u - 16, 0)'];
  expect(checked('X', rareLoss, 'E[X^2] <= 10^12').verdict).toBe('inconclusive');
  expect(checked('X', ['X = z - a'], 'E[X^2] <= 5').verdict).toBe('holds');
  expect(checked('X', ['X = z + a'], 'E[X^2] <= 5').verdict).toBe('violated');
  expect(checked('X', ['X = z^2 - 2*a*z + a^2'], 'X >= 0 and E[X^2] <= 10^12').verdict).toBe('violated');
});

it('prints the ratio of a sampled mean relative to its bound, and not to a loose variance', () => {
  const definition = { parameters: { d: '1..2', a: '[0, 1]^d' }, where: { u: '~ normal' } };
  const loose = theorem({ ...definition, claim: 'E[u^2] >= 1.1', samplingBound: 'Var[u^2] <= 10000' });
  const { verdict, claims } = check(loose, { quick: true });
  expect(verdict).toBe('inconclusive');
  expect(claims[0].tightness).toBeCloseTo(1.1, 1);
});
