/** Tests the less common forms of update rules by their iterates, and the messages for rules that cannot run. */

import { describe, expect, it } from 'vitest';
import { expectRejection, type Fields, readingOf, valueOnRun } from '../evaluate.ts';

const PROXIMABLE = { assumes: ['convex', 'proximable', 'smooth(L)', 'minimizer'] };
const NOISY = { assumes: ['finite-sum(n)', 'smooth(L)@each', 'unbiased', 'bounded-variance(sigma2)', 'minimizer'] };

describe('on f(x) = |x|^2/2 from a point of norm 8, three steps of', () => {
  // A proximal step of size s divides x by 1 + s.
  it.each([
    ['x+ = x - ∇f(x+)', 1 / 2],
    ['x+ = x - ∇f(x+)*3 + x', 2 / 4],
    ['x+ = argmin_u (f(u) + |u - x|^2/2 + f(x))', 1 / 2],
    ['x+ = argmin_u (f(u)*3 + 0.5*|x - u|^2)', 1 / 4],
    ['x+ = argmin_u (f(u) + |u - x|^2/6)', 1 / 4],
    ['x+ = argmin_u (|u - x|^2 - <u - x, -∇f(x)>)', 1 / 2],
    ['x+ = argmin_{u in ℝ^d} (<∇f(x), u> + 2*|u - x|^2)', 3 / 4],
    ['x^{k+1} = argmin_x f(x) + |x - x^k|^2/2', 1 / 2],
    ['x+ = argmin_u (f(u) - (-|u - x|^2)/2)', 1 / 2],
    ['x+ = prox(f, x)', 1 / 2],
    ['p(z) = ∇f(z); x+ = x - p(x/2)', 1 / 2],
    ['p(z) = z - ∇f(z)/2; x+ = p(p(x))', 1 / 4],
    ['x+ = x - |x0 - x*|/16*∇f(x)', 1 / 2],
    ['x+ = x - (f(x0) - f(x*))/64*∇f(x)', 1 / 2],
    ['x+ = x - (f(x0) - f*)/64*∇f(x)', 1 / 2],
  ])('%s each multiply x by %d', (method, factor) =>
    expect(valueOnRun('|x|', { ...PROXIMABLE, method })).toBeCloseTo(8 * factor ** 3, 10),
  );

  it.each([
    // The iterates are 8, 4, 1 and -7/6.
    ['x_{k+1} = x_k - mean_{j<=k} ∇f(x_j)/2', 7 / 6],
    // The points y are 8, 2 and -1/2, and the iterates 8, 4, 1 and -1/4.
    ['y_k = x_k + (x_k - x-)/2; x_{k+1} = y_k - ∇f(y_k)/2', 0.25],
    // The momenta m are 8, 8 and 4.
    ['m_k = m-/2 + ∇f(x_k); x_{k+1} = x_k - m_k/2', 2],
    // The sums a are 2, 4, 6 and 8, and the iterates 8, 6, 5 and 35/8.
    ['a_{-1} = 0; a_k = a_{k-1} + 2 + 0*|x_{k-1}|; x_{k+1} = x_k - ∇f(x_k)/a_{k+1}', 35 / 8],
    // The averages m are 4, 4 and 2.
    ['m_0 = y_0 = 0; m_{k+1} = (m_k + ∇f(x_k))/2; y_{k+1} = y_k + m_{k+1}; x_{k+1} = x_0 - y_{k+1}', 2],
  ])('%s end at the norm %d', (method, norm) => expect(valueOnRun('|x|', { method })).toBeCloseTo(norm, 10));
});

describe('an update rule', () => {
  const CONSTRAINED = { assumes: ['convex', 'smooth(L)'] };

  it.each<[string, string, Fields?]>([
    ['x+ = argmin_{u in X} |u - (x - ∇f(x)/L)|', 'x_{k + 1} = proj(x_k - ∇f(x_k)/L)', CONSTRAINED],
    ['x+ = argmin_{u in X} (<∇f(x), u> + L*|u - x|^2)', 'x_{k + 1} = proj(x_k - ∇f(x_k)/(2*L))', CONSTRAINED],
    ['x+ = argmin_{u in X} (<∇f(x), u> + 2*<∇f(x0), u>)', 'x_{k + 1} = lmo(∇f(x_k) + 2*∇f(x_0))', CONSTRAINED],
    ['x_{k+1} = Π_X(x_k - g_k/L)', 'g_k = ∇f(x_k); x_{k + 1} = proj(x_k - g_k/L)', CONSTRAINED],
    ['x_{k+1} = x_k - ∇f_k(x_k)/L', 'x_{k + 1} = x_k - g(x_k)/L', NOISY],
    [
      'x_{k+1} = proj(x_k - g(x_k))',
      'proj(x_k - ∇l_k(x_k))',
      { assumes: ['online-losses', 'bounded-set(diam)'], claim: '|x| <= diam' },
    ],
    ['i ~ 1..2; x_{k+1} = x_k - i*g_k + (x_k - x_{k-1})/2', 'g_k = ∇f(x_k);'],
    ['any p, q; |p - ∇f(x)| <= |q|; x+ = x - p/L', 'any p_k, q_k; |p_k - ∇f(x_k)| <= |q_k|'],
    ['i = 1..n; y_i+ = sum_j W_ij*y_j - ∇f_i(y_i)/L; x+ = mean_i y_i+', 'y_{i, 0} = x_0', NOISY],
  ])('%s is read with %s', (method, text, fields) => expect(readingOf({ method, ...fields })[0]).toContain(text));

  const STEP = 'x_{k+1} = x_k - ∇f(x_k)/L';
  it.each<[string, string, Fields?]>([
    [`k >= 0; ${STEP}; k >= 1`, 'the lines of the method start at different iterations'],
    [`${STEP}; k >= 2`, 'this range gives the initial point the index 2'],
    ['x_2 = x; x+ = x', 'the initial value of x has the index 0'],
    ['x- = x - ∇f(x)', 'this value cannot be assigned'],
    ['y^i = x; x+ = x', 'a superscript other than the iteration is not supported'],
    [`(i) ~ 1..n; ${STEP}`, 'only a variable can be given a value here'],
    [`y_{i,j} = x_k; ${STEP}`, 'at most one subscript besides the iteration'],
    ['x_k+ = x_k - ∇f(x_k)', 'the iteration is given twice'],
    [STEP, 'k counts the iterations, and is also declared as a parameter', { parameters: { k: '1..3' } }],
    ['y0 = x0; y = ∇f(x); x+ = x - y', 'y has an initial value, so it is kept between iterations'],
    [`2*i ∈ {1, ..., n}; ${STEP}`, 'an index must be a single symbol'],
    [`i = 1, 2, ...; ${STEP}`, 'the range of an index needs an end'],
    [`f(x_k); ${STEP}`, 'this line is neither an assignment nor a condition on chosen vectors'],
    [`M_k = L*I; ${STEP}`, 'M can only be a number or a vector'],
    [`y_0 = x_1; y_{k+1} = y_k - ∇f(y_k); ${STEP}`, 'the initial value or the result of the first iteration'],
    ['x_{k+1} = x_{k+2} - ∇f(x_k)', '"x_{k+2}" belongs to a later iteration'],
    ['x+ = x + ∇f(x+)', '"x+" is used before it is computed'],
    ['x+ = x - ∇f(x+/2)', '"x+" is used before it is computed'],
    ['x_{k+1} = g_k/L', 'it is not clear at which point the gradient g_k is taken'],
    ['x_{k+1} = x_k - g_{k+1}/L', '"g_{k+1}" is not defined'],
    ['i_k ~ 0..n; x_{k+1} = x_k - ∇f_{i_k}(x_k)', 'the components are numbered from 1', NOISY],
    ['x_{k+1} = x_k - ∇f(x_k, ξ_k) - ∇f(x_k, ζ_k)', '"ζ_k" is a second sample', NOISY],
    ['y+ = y - ∇f(y); z+ = z - ∇f(z)', 'it is not clear which variable is the iterate: y or z'],
    ['s = argmin_{s >= 0} f(x + s*∇f(x)); x+ = x + s*∇f(x)', 'supported only in a line search along the gradient'],
    ['x+ = argmin_{u in X} |u - x|_1', 'a minimum of this form over a set is not supported', CONSTRAINED],
    ['x+ = argmin_{u in X} <u, u>', 'a minimum of this form over a set is not supported', CONSTRAINED],
    ['x+ = argmin_{u in X} <x, u>*<x, u>', 'a minimum of this form over a set is not supported', CONSTRAINED],
    ['x+ = argmin_{u in X} 1/<x, u>', 'a minimum of this form over a set is not supported', CONSTRAINED],
    ['x+ = argmin_{u in X} f(2*u)', 'a minimum of this form over a set is not supported', CONSTRAINED],
  ])('%s is rejected: %s', (method, message, fields) =>
    expectRejection(() => readingOf({ method, ...fields }), message),
  );

  it.each(['f(u) - |u - x|^2', '<∇f(x), u> + |u - x|^2/(-2)', '|u - x|^2/4 - f(u)'])(
    'cannot minimize %s',
    (objective) =>
      expectRejection(
        () => readingOf({ method: `x+ = argmin_u (${objective})` }),
        'a minimum with a negative multiple',
      ),
  );
});

describe('along a flow', () => {
  const FLOW = { method: "x' = -∇f(x)", parameters: { t: '[1, 2]' } };
  const rateOf = (V: string): string | undefined => readingOf({ ...FLOW, where: { V }, claim: "V' <= 0" }).at(-1);

  it.each([
    ['f(x) - f*', '<∇f(x_k), -∇f(x_k)>'],
    ['f* - f(x)', '-<∇f(x_k), -∇f(x_k)>'],
    ['L + |x - x*|^2', '2*<x_k - x*, -∇f(x_k)>'],
    ['-f(x) + t', '-<∇f(x_k), -∇f(x_k)> + 1'],
    ['t*f(x)', 'f(x_k) + t*<∇f(x_k), -∇f(x_k)>'],
    ['f(x)*t^3', '<∇f(x_k), -∇f(x_k)>*t^3 + f(x_k)*(3*t^2)'],
    ['<x, x*>/L', '<-∇f(x_k), x*>/L'],
    ['f(x)/t', '<∇f(x_k), -∇f(x_k)>/t - f(x_k)/t^2'],
  ])('the derivative of %s is %s', (V, rate) => expect(rateOf(V)).toBe(`${rate} <= 0`));

  it('the derivative of a gradient is not known', () =>
    expectRejection(() => rateOf('|∇f(x)|^2'), 'the derivative of "∇f(x)" along the flow is not known from gradients'));

  it.each([
    ["x' = v; v = -∇f(x)", 'every line of a flow must give a derivative'],
    ["v' = -∇f(v)", 'no line gives the derivative of x'],
  ])('%s is rejected', (method, message) => expectRejection(() => readingOf({ method }), message));
});
