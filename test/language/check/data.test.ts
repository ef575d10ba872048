/** Tests the type rules and the definitions of theorems without a method, by values and by error messages. */

import { describe, expect, it } from 'vitest';
import { aboutData, expectRejection, type Fields, valueOnData } from '../evaluate.ts';

describe('with n = 2, c = 3, u = (1, -2), v = (3, 4) and A = [[1, 2], [3, 4]], the formula', () => {
  it.each<[string, number, Fields?]>([
    ["tr((2*I)^3*A) + tr(I'*A)", 45],
    ['|(A > I)|_F^2', 3],
    ['(c > 0 <=> n > 2) + 2*(c < 0 <=> n > 2)', 2],
    ['c+-n', 1],
    ['pi+-1', Math.PI - 1],
    ['E_i[v_i]', 3.5],
    ["c' + 1", 7, { "c'": '2*c' }],
    ['h_2(c)', 3, { 'h_{i+1}(z)': 'i*z' }],
    ['sum_{j=0}^{n} w_j', 8, { w_0: '5', w_i: 'i' }],
    ["sum_{i<=n} lambda_i(A + A')", 10],
    ['|A_{1:n,1}|_1', 4],
    ['sum_{i=v_1}^{v_2} i', 7],
  ])('%s is %d', (formula, value, where) => expect(valueOnData(formula, where)).toBeCloseTo(value, 11));

  it.each<[string, string, Fields?]>([
    ['norm(u)', 'Write a norm as |x|'],
    ['sqrt_2(c)', 'sqrt takes no subscript'],
    ['log_{2,3}(c)', 'log takes at most one subscript'],
    ['c!', 'this is not known to be an integer'],
    ['tr_1(A)', 'tr takes no subscript'],
    ['lambda(A)', 'lambda takes one subscript'],
    ['|∇h(u)|', '"h" is not a function with a gradient'],
    ['|2_n|', 'only 0 and 1 can have a size as a subscript'],
    ['1e400', 'outside the range of floating-point numbers'],
    ['1e-400', 'outside the range of floating-point numbers'],
    ['?_n', 'only the counter can be the subscript of ?'],
    ['(c in X)', 'membership in X cannot be tested'],
    ['(c in 1..n)', 'this is not known to be an integer'],
    ["u'", 'is a row vector of size n, but a number is needed here'],
    ['A', 'is a matrix of size n x n, but a number is needed here'],
    ['I', 'is a multiple of I, but a number is needed here'],
    ['tr(abs(I))', 'the size of I is not known here'],
    ['<I, I>', 'the size of I is not known here'],
    ['|max(u, A)|_F', 'the shapes do not match: "u" is a vector of size n, and "A" is a matrix of size n x n'],
    ['|[c, u]|', 'the shapes do not match: "c" is a number, and "u" is a vector of size n'],
    ['tr(2^A)', 'an exponent cannot be a matrix'],
    ["|u'|", 'this is the norm of a row vector'],
    ['|max_i A_i|', 'the terms of max must be numbers'],
    ['mean_{i != 1} v_i', 'mean cannot leave out an index'],
    ['sum_{i in S} v_i', 'sum over the set S is not supported'],
    ['|v_{2:n}|', 'a range of entries must start at 1'],
    ['|1_{1:n}|', 'a range can only select entries of a vector or a matrix'],
    ['c+', 'c does not change between iterations'],
    ['pi-', '"pi-" does not change between iterations'],
    ['c1', 'the symbol "c1" is not defined'],
    ['h(c)', 'h needs a subscript', { 'h_i(z)': 'i*z' }],
    ['h_{1,1,1}(c)', 'h takes at most 2 subscripts', { 'h_{i,j}(z)': 'i*j*z' }],
    ['|∇h(u)|', 'h has no gradient, because its value is a vector of size n', { 'h(z)': '2*z' }],
    ['|∇²h(A)|_F', 'cannot differentiate twice with respect to a matrix', { 'h(Z)': 'tr(Z)' }],
    ['|∇h(I)|_F', 'cannot differentiate with respect to a multiple of I', { 'h(Z)': 'tr(A*Z)' }],
    ['|∇h(A)|_F', 'needs eigenvalues or singular values', { 'h(Z)': 'tr(Z^c)' }],
    ['h(c)', 'the function h is defined twice', { 'h(z)': 'z', 'h(y)': '2*y' }],
    ['h(c)', 'the function h is defined in terms of itself', { 'h(z)': 'h(z/2)' }],
    ['h(c)', 'an argument must be a single symbol', { 'h(2*z)': 'z' }],
    ['c', 'this is not a name that can be defined', { 'w+': '1' }],
    ['c', 'this subscript cannot be on the left side of a definition', { 'w_{2*i}': '1' }],
    ['w_1', 'w is defined twice', { w_i: 'i', w_j: '2*j' }],
    ['w_1', 'this value of w has no rule with the same number of subscripts', { w_i: 'i', 'w_{0,0}': '1' }],
    ['|w|', 'w needs 2 subscripts', { w_ij: 'i*j' }],
    ['|w_1|_F', 'the size of w cannot be inferred', { w_0: '0', 'w_{t+1}': 'w_t*A' }],
    ['E[|z|]', 'this is not a size', { z: '~ normal^c' }],
    ['E[z]', 'permutation takes 1 parameter', { z: '~ permutation' }],
  ])('%s is rejected: %s', (formula, message, where) => expectRejection(() => valueOnData(formula, where), message));
});

it.each([
  ['E(z) <= 2', '~ 1..n', 'E[z] <= 2'],
  ['E[sum_i z_i] <= 4', '~ 1..n^n', 'E[sum_{i=1}^{n} z[i]] <= 4'],
])('reads %s for z %s as %s', (claim, z, reading) => expect(aboutData(claim, { z }).reading().at(-1)).toBe(reading));
