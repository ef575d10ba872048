/** Checks a true statement and a false variant for each form of commonForms.test.ts. */

import { expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { stated, type TestText } from '../../../support/stated.ts';
import { oneIn } from '../../../support/tiers.ts';
import { verdictWithoutSearch } from '../../../support/verdictWithoutSearch.ts';

const STEP = 'x_{k+1} = x_k - ∇f(x_k)/L';
const TWO_STEPS = 'y_{k,0} = x_k; y_{k,j+1} = y_{k,j} - ∇f(y_{k,j})/L; x_{k+1} = y_{k,2}';
const AVERAGE = 'xbar_T = 1/T*sum_{k=1}^T x_k';
const NORMS = 'b_{k+1} = b_k + |∇f(x_k)|^2';
const CHUNG = 'a_{k+1} <= (1 - c/k)*a_k + b/k^2';
const DESCENT = 'f(x_{k+1}) <= f(x_k)';
const GOSSIP = 'x_{i,0} ∈ ℝ, i = 1..n; x_{i,k+1} = sum_{j=1}^n W_{i,j}*x_{j,k}, i = 1..n';

const verdictOf = (text: TestText) => check(stated(text).theorem, { quick: true }).verdict;

it.each<[form: string, statement: TestText, falseVariant: Partial<TestText>]>(
  oneIn(3, [
    [
      'a list of assumptions',
      { assumes: ['convex and L-smooth'], method: STEP, claim: 'f(x_k) - f* <= L*|x_0 - x*|^2/(4*k + 2)' },
      { claim: 'f(x_k) - f* <= L*|x_0 - x*|^2/(4*k + 3)' },
    ],
    [
      'each f_i is',
      {
        assumes: ['finite-sum(n), each f_i is convex and L-smooth'],
        method: 'i_k ∈ 1..n; x_{k+1} = x_k - ∇f_{i_k}(x_k)/L',
        claim: 'f_{i_k}(x_{k+1}) <= f_{i_k}(x_k)',
      },
      { claim: DESCENT },
    ],
    [
      'W is',
      { assumes: ['W is doubly stochastic'], method: GOSSIP, claim: 'sum_{i=1}^n x_{i,k}^2 <= sum_{i=1}^n x_{i,0}^2' },
      { claim: 'x_{1,k}^2 <= x_{1,0}^2' },
    ],
    ...[STEP, TWO_STEPS].map((steps): [string, TestText, Partial<TestText>] => [
      `an average after ${steps}`,
      {
        assumes: ['convex, L-smooth'],
        method: `${steps}; ${AVERAGE}`,
        claim: 'f(xbar_T) - f* <= L*|x_0 - x*|^2/(2*T)',
      },
      { claim: 'f(xbar_T) <= f(x_T)' },
    ]),
    ...['x_{k+1} = x_k - ∇f(x_k)/b_{k+1}', 'x_{k+1,i} = x_{k,i} - ∇_i f(x_k)/b_{k+1}'].map(
      (step): [string, TestText, Partial<TestText>] => [
        `an initial parameter of ${step}`,
        { assumes: ['L-smooth'], method: `${NORMS}; ${step}`, where: ['b_0 >= L/2'], claim: DESCENT },
        { where: ['b_0 >= L/3'] },
      ],
    ),
    [
      'a recursion of numbers',
      { method: 't_1 = 1; t_{k+1} = (1 + sqrt(1 + 4*t_k^2))/2', claim: 't_k >= (k + 1)/2' },
      { claim: 't_k >= 0.6*k' },
    ],
    [
      'a recursive inequality',
      { where: [CHUNG, 'a_k >= 0', '1 < c <= 2', 'b > 0'], claim: 'a_k <= max(2*b/(c - 1), a_1)/k' },
      { claim: 'a_k <= max(b/c, a_1)/k' },
    ],
    [
      'a bound that only equality in every iteration attains',
      { method: 'a_0 = 1; a_{k+1} <= a_k + 1', claim: 'a_k <= k + 1' },
      { claim: 'a_k <= k + 1 - 1e-9 when k >= 12' },
    ],
    [
      'a claim that only a strict inequality refutes',
      { method: 'a_0 = 1; a_{k+1} <= a_k + 1; a_k >= 0', claim: 'a_k >= 0' },
      { claim: 'a_k >= 1' },
    ],
    [
      'a lower recursive limit',
      { where: ['A_{k+1} >= A_k + sqrt(A_k)', 'A_0 >= 1'], claim: 'A_k >= k^2/9' },
      { claim: 'A_k >= k^2/3' },
    ],
    [
      'a claim that is true only because the next term exists',
      { where: ['a_{k+1} <= a_k - c*a_k^2', 'a_k >= 0', 'c > 0'], claim: 'a_k <= 1/(c*(k + 1))' },
      { claim: 'a_k <= 1/(2*c*(k + 1))' },
    ],
    [
      'a claim that is true only because all later terms exist',
      { where: ['a_{k+1} <= 2*a_k - 1', 'a_k >= 0'], claim: 'a_k >= 0.99' },
      { claim: 'a_k >= 1.5' },
    ],
    [
      'a recursion with an arbitrary sequence',
      {
        where: ['r_{t+1} <= r_t - h*s_t + c*h^2', 'r_t >= 0', 's_t >= 0', 'c > 0', 'h > 0'],
        claim: '1/T*sum_{t=0}^{T-1} s_t <= r_0/(h*T) + c*h',
      },
      { claim: '1/T*sum_{t=0}^{T-1} s_t <= r_0/(2*h*T) + c*h' },
    ],
  ]),
)('decides a statement with %s', (_, statement, falseVariant) => {
  expect(verdictWithoutSearch(stated(statement).theorem)).toBe('holds');
  expect(verdictOf({ ...statement, ...falseVariant })).toBe('violated');
});

it('is inconclusive if no sequence satisfies the hypotheses', () => {
  expect(verdictOf({ where: ['a_{k+1} <= a_k - 1', '0 <= a_k <= 9'], claim: 'a_k <= 0' })).toBe('inconclusive');
});
