import { describe, expect, it } from 'vitest';
import { simulateTestCase } from '../../../../src/api/experiments/simulateTestCase.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

const norms = {
  parameters: { d: '1..5', x: '[-2, 2]^d' },
  when: '|x| > 0.1',
  claim: '|x|_1 <= sqrt(d)*|x|',
} as const;

describe('a theorem about data', () => {
  it('evaluates mutually dependent sequences up to the horizon', () => {
    const pascal = theorem({
      parameters: { n: '1..6' },
      where: { p_ti: '1 if i = 1 or i = t else q_{t-1,i} + p_{t-1,i-1}', q_ti: 'p_ti' },
      claim: 'sum_{i=1}^n q_{n,i} = 2^(n - 1)',
    });
    expect(simulateTestCase(pascal, { instance: { own: { n: 5 } } }).rows[0].claims).toMatchObject([
      { left: 16, right: 16 },
    ]);
  });

  it('reads sums, rows of matrices, and definitions', () => {
    const instance = {
      own: {
        z: [
          [1, 0],
          [0, 2],
        ],
        u: [3, -4],
      },
    };
    const { rows } = simulateTestCase(
      theorem({
        parameters: { n: '1..3', d: '1..3', z: '[-5, 5]^(n x d)', u: '[-5, 5]^d', c: '[0, 9]' },
        where: { p_i: '<z_i, u>', largest: 'max_i |p_i|' },
        claims: {
          sums: { claim: 'sum_i c*p_i = mean_i |z_i|^2' },
          vectors: { claim: '|mean_i p_i*z_i|_inf = largest + sum_{i=1}^n i' },
        },
      }),
      { instance, set: { c: 2 } },
    );
    expect(rows[0].claims).toMatchObject([
      { left: 2 * (3 - 8), right: (1 + 4) / 2 },
      { left: 8, right: 8 + 3 },
    ]);
  });

  it.each([
    [{ claim: '|x|_1 <= x' }, /a number is needed.*Its norm is \|x\|/],
    [{ claim: 'sum_i |x| <= 1' }, /the range of i cannot be inferred/],
    [{ parameters: {} }, /no method, no computation and no data/],
  ])('explains the error in %j', (change, message) => {
    expect(() => theorem({ ...norms, ...change })).toThrow(message);
  });
});
