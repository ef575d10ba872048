/** Checks claims about random vectors and matrices. */

import { describe, expect, it } from 'vitest';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { check, value } from './linearAlgebraFixtures.ts';

describe('a random variable', () => {
  const judged = (where: Record<string, string>, claim: string, given?: string) =>
    check(theorem({ parameters: { n: '1..3', y: '[0.1, 1]^n' }, where, claim, samplingBound: given })).claims[0];

  it.each([
    [{ s: '~ signs^n' }, '<s, y>^2', '|y|^2'],
    [{ i_t: '~ 1..n' }, 'y_{i_1}*y_{i_2}', '(mean_j y_j)^2'],
    [{ i_0: '~ 1..n', 'i_{t+1}': '~ 1..n' }, 'y_{i_0}*y_{i_1}', '(mean_j y_j)^2'],
    [{ p: '~ permutation^n' }, '(sum_{j<=n} y_{p_j})^2 + p_1', '(sum_j y_j)^2 + (n + 1)/2'],
  ])('has an exact expectation if it has few outcomes: %j', (where, left, right) => {
    expect(judged(where, `E[${left}] = ${right}`)).toMatchObject({
      verdict: 'holds',
      testMethod: expect.stringContaining('enumeration'),
    });
    expect(judged(where, `E[${left}] = 1.001*(${right})`).verdict).toBe('violated');
  });

  it.each([
    ['normal', 1],
    ['uniform', 1 / 3],
    ['exponential', 2],
  ])('is sampled where it is %s', (law, square) => {
    const where = { W: `~ ${law}^(n x n)` };
    expect(judged(where, `E[|W|_F^2] <= ${square}*n^2`).verdict).toBe('holds');
    expect(judged(where, `E[|W|_F^2] <= ${0.7 * square}*n^2`).verdict).toBe('violated');
  });

  it('may be given a variance in terms of the data', () => {
    const given = 'Var[<z, y>] <= |y|^2';
    expect(judged({ z: '~ normal^n' }, 'E[<z, y>] <= |y|/4', given).verdict).toBe('holds');
    expect(judged({ z: '~ normal^n' }, 'E[<z, y>] >= |y|/4', given).verdict).toBe('violated');
  });

  it('may be the initial value of a sequence that occurs in a condition', () => {
    const where = { x_0: '~ signs', 'x_{t+1}': '2*x_t' };
    const said = theorem({ parameters: { n: '1..3' }, where, when: 'x_1 > 0', claim: 'x_2 >= 4' });
    expect(check(said).claims[0].verdict).toBe('holds');
  });

  it('is rejected if its support is empty', () => {
    expect(() => value('i', { i: '~ 1..k' }, { k: 0 })).toThrow(/is empty/);
  });

  it('is rejected for an unknown distribution', () => {
    expect(() => judged({ z: '~ gauss^n' }, '|z| >= 0')).toThrow(/one of normal, uniform/);
  });
});
