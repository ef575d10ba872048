/** Tests claims about the run of a method: their values, how they are read, and why some are rejected. */

import { describe, expect, it } from 'vitest';
import { simulateTestCase } from '../../../src/api/experiments/simulateTestCase.ts';
import { aboutRun, expectRejection, type Fields, readingOf, valueOnRun } from '../evaluate.ts';

const QUADRATIC: Fields = { assumes: ['quadratic', 'minimizer'] };

describe('after the iterates with the norms 8, 4, 2 and 1, the formula', () => {
  it.each<[string, number, Fields?]>([
    ['sum_{j=0}^{k} j*|x_{k-j}|', 2 + 8 + 24],
    ['|x| + dist(x_0, X*)', 9],
    ['f(x) - min(f)', 0.5],
    ['max_{z in {x_1, ..., x_k}} |z|', 4, { notation: { first: 0 } }],
    ['f(x_{argmax_{j<=k} f(x_j)})', 32],
    ['|(2*∇²f(x))*x| + |(-∇²f(x)/5)*x|', 2.2, QUADRATIC],
    ["(x' - x0')*x", -7],
    ["x'*∇²f(x)^2*x", 1, QUADRATIC],
    ['square(|x_{k-1}|)', 4],
    ["(2*x')*x + (abs(x') + x')*x", 4],
    ['|sum_i ∇_i f(x)|', 1],
    ['f(x_{argmin_{k-1<=j<=k} f(x_j)})', 0.5],
    ['sum_{j<=k} w_j', 7 + 4 + 4 + 3, { where: { w_0: '7', w_k: 'k*|x_k|' } }],
    ['|x_0| + |y_{2,1}|', 16, { method: 'i = 1..2; y_i0 = i*x0; y_i+ = y_i/2; x+ = mean_i y_i+' }],
    ['|x| + w_2', 3, { where: { w_i: 'i' } }],
  ])('%s is %d', (formula, value, fields) => expect(valueOnRun(formula, fields)).toBeCloseTo(value, 10));
});

describe('a claim', () => {
  it.each([
    ['sum_{j=0}^{3} |x_{k-j}|', [undefined, undefined, undefined, 15]],
    ['sum_{j=1}^{2} |x_{k-j}|', [undefined, undefined, 12, 6]],
    ['sum_{j=k-1}^{k} |x_{j-2}|', [undefined, undefined, undefined, 12]],
  ])('about %s starts when the window no longer reaches back before the start', (sum, values) => {
    const { rows } = simulateTestCase(aboutRun({ claim: `${sum} <= 1` }), { tight: true });
    expect(rows.map(({ claims }) => claims[0]?.left)).toEqual(
      values.map((value) => value && expect.closeTo(value, 10)),
    );
  });

  it.each<[string, string, Fields?]>([
    ['gap = O(L*D^2/k)', 'gap_k <= O(L*D^2/k)'],
    ['gap <= eps after Õ(L/mu*log(1/eps)) iterations', 'gap_k <= eps after Õ(L/mu*max(1, log(1/eps))) steps'],
    ['gap <= O(L + 1)', 'gap_k <= O*(L + 1)', { parameters: { O: '[1, 2]' } }],
    ['P[gap < Delta/2] <= 0.1', 'P[gap_k >= Delta/2] >= 1 - 0.1'],
    ['P[gap <= Delta/T] >= 0.9', 'P[gap_k <= Delta/T] >= 1 - 0.1 when k = T'],
    ['P[for all k: gap <= Delta*T] >= 0.9', 'P[for all k: gap_k <= Delta*T] >= 1 - 0.1'],
    ['sup[gap] <= ?', 'sup[gap_k] <= ?'],
    [
      'min[c] sup[gap] <= Delta',
      'min[c] sup[gap_k] <= Delta',
      { method: 'x+ = x - c*∇f(x)/L', parameters: { c: '(0, 1]' } },
    ],
    ['|x| <= ?_k', '|x_k| <= ?_k'],
    ['E[f(x_tau)] <= f(x0)', 'E[mean_{j=0}^{T - 1} f(x_{j + 1})] <= f(x_0)', { where: { tau: '~ 1..T' } }],
    ['Delta >= E[gap]', 'E[gap_k] <= Delta'],
    ['sum_{j<k} E[gap_j] - f(x_0) <= 0', 'E[(sum_{j=0}^{k - 1} gap_j) - f(x_0)] <= 0'],
    ['min_{j<=k} E[f(x_j)] - f* <= Delta', 'min_{j=0}^{k} E[f(x_j)] - f* <= Delta'],
    ['<x, ∇²f(x)*x> >= 0', '<x_k, ∇²f(x_k)*x_k> >= 0', QUADRATIC],
    ['gap <= Delta when for all j < k: gap_j > 0', 'gap_k <= Delta when for all 0 <= j <= k - 1: gap_j > 0'],
  ])('%s is read as %s', (claim, text, fields) => expect(readingOf({ claim, ...fields }).at(-1)).toBe(text));

  it.each<[string, string, Fields?]>([
    ['gap', 'this is not a claim'],
    ['when k >= 1', 'this is not a claim'],
    ['gap >= eps after O(1/eps) steps', 'this is not an iteration complexity'],
    ['gap <= eps after 5 steps', 'this is not an iteration complexity'],
    ['gap <= eps after O(L/mu) steps', 'the number of steps does not depend on eps'],
    [
      'gap <= Delta',
      'a variant of a claim cannot be an iteration complexity',
      { mutants: { 'gap <= eps after O(1/eps) steps': 'stronger' } },
    ],
    ['E[gap] + gap <= Delta', '"gap" may be random, but it is outside the expectation'],
    ['E[E[gap]] <= Delta', 'an expectation inside another one is not supported'],
    ['E[gap+] <= gap+ + gap', 'may depend on the step that the expectation averages over'],
    ['dist(x, X*) <= D', 'only the distance of the initial point from the set of minimizers is supported'],
    ['f_k(x) <= f(x0)', 'it is not clear which function f_k is'],
    ['|∇p_i(x)| <= 1', 'Call the components f_i, and their mean f'],
    ['|∇_{x_0} f(x)| <= 1', 'the subscript of ∇ must be a coordinate'],
    ['x_1 <= |x_0|', 'a coordinate is x[1]'],
    ['f*-f(x) <= 0', '"f*-" could be a difference or a product'],
    ['|x_{k,k}| <= D', 'the iteration is given twice'],
    ['|x_{-2}| <= D', '"x_{-2}" is before the start'],
    ['|x_{1:k}| <= D', 'a range of iterations is not supported as a subscript'],
    ['sum_{k<k} gap <= Delta', 'k counts the iterations, and cannot be the index here'],
    ['sum_k gap <= Delta', 'the last value of k is not given'],
    ['sum_{j=0}^{k+2} |x_{k-j}| <= D', '"x_{k-j}" is before the start'],
    ['sum_{j=0}^{k} |x_{k-j-3}| <= D', '"x_{k-j-3}" is before the start'],
    ['max_{z in X} f(z) >= f(x)', 'max over the set X is not supported'],
    ['f(x_{T+1}) <= f(x_0)', 'this needs more iterations than the horizon', { method: 'x+ = x - ∇f(x)/(L*T)' }],
    ['sum_{k<T} p(x) <= 1', 'this function depends on the counter', { where: { 'p(z)': 'k*f(z)' } }],
    ['V <= 1', 'V is defined in terms of itself', { where: { V: 'V/2 + gap' } }],
    ['gap <= S', 'this is not a sequence', { where: { S: 'S0 = 1, S >= 2' } }],
    ['gap <= S', 'this is not a sequence', { where: { S: 'S0 = 1, L = 2' } }],
    ['gap <= S', 'a sequence can only use the previous values', { where: { S: 'S0 = 1, S+ = 2*S+' } }],
    ['|(2*(I + ∇²f(x)))*x| <= 1', 'The Hessian can be applied to a vector'],
    ['gap <= S', 'a sequence can only use the next values', { where: { S: 'S_T = 1, S = 2*S' } }],
  ])('%s is rejected: %s', (claim, message, fields) =>
    expectRejection(() => aboutRun({ claim, ...fields }).reading(), message),
  );
});
