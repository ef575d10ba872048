/** A parenthesis after a sequence is its index or is refused. It is a factor only if it cannot be an index. */

import { describe, expect, it } from 'vitest';
import { theoremFromJson } from '../../../src/model/reader/json.ts';

const CONVEX = ['convex', 'L-smooth'];
const read = (method: string, claim: string, where: string[] = [], assumes = CONVEX) =>
  theoremFromJson({ method, claim, where, assumes }).reading();

const ASCII = 'x+ = x - ∇f(x)/L';
const LATEX = 'x_{k+1} = x_k - \\frac{1}{L}\\nabla f(x_k)';
const SCHEDULED = 'x_{t+1} = x_t - \\alpha_t \\nabla f(x_t)';

describe('an index in parentheses', () => {
  it.each([
    [
      'LaTeX',
      ['x(t+1) = x(t) - \\frac{1}{L}\\nabla f(x(t))', 'f(x(t)) - f^* \\le \\frac{L\\|x(0) - x^*\\|^2}{5t + 2}'],
      ['x_{t+1} = x_t - \\frac{1}{L}\\nabla f(x_t)', 'f(x_t) - f^* \\le \\frac{L\\|x_0 - x^*\\|^2}{5t + 2}'],
    ],
    [
      'ASCII, with the earlier term on the right',
      ['w(k) = w(k-1) - grad f(w(k-1))/L', 'f(w(k)) - f* <= L*R^2/k', ['|w(0) - w*| <= R']],
      ['w_k = w_{k-1} - grad f(w_{k-1})/L', 'f(w_k) - f* <= L*R^2/k', ['|w_0 - w*| <= R']],
    ],
    [
      'Unicode, with a step size that is a sequence',
      ['x(t+1) = x(t) − α(t)·∇f(x(t))', 'f(x(t+1)) ≤ f(x(t))', ['α(t) = 1/(L(t+1))']],
      ['x_{t+1} = x_t − α_t·∇f(x_t)', 'f(x_{t+1}) ≤ f(x_t)', ['α_t = 1/(L(t+1))']],
    ],
    [
      'a sum, with a power before the index',
      [
        'x(t+1) = x(t) - \\alpha(t) \\nabla f(x(t))',
        'f(x(t)) - f^* \\le \\sum_{s=0}^t \\alpha^2(s)',
        ['\\alpha(t) > 0'],
      ],
      [SCHEDULED, 'f(x_t) - f^* \\le \\sum_{s=0}^t \\alpha_s^2', ['\\alpha_t > 0']],
    ],
    [
      'a network, after the index of a node',
      [
        'x_i(t+1) = \\sum_j W_{ij} x_j(t) - \\nabla f_i(x_i(t))/L',
        '\\|x_i(t+1) - x_i(t)\\| \\le 1',
        [],
        ['L-smooth@each', 'mixing(rho)'],
      ],
      [
        'x_{i,t+1} = \\sum_j W_{ij} x_{j,t} - \\nabla f_i(x_{i,t})/L',
        '\\|x_{i,t+1} - x_{i,t}\\| \\le 1',
        [],
        ['L-smooth@each', 'mixing(rho)'],
      ],
    ],
    [
      'the start, next to superscripts',
      ['x^{(k+1)} = x^{(k)} - \\nabla f(x^{(k)})/L', 'f(x^{(k)}) - f^* \\le L\\|x(0) - x^*\\|^2/k'],
      ['x^{(k+1)} = x^{(k)} - \\nabla f(x^{(k)})/L', 'f(x^{(k)}) - f^* \\le L\\|x^{(0)} - x^*\\|^2/k'],
    ],
    [
      'the first iterate',
      [ASCII, '|x - x*| <= |x(1) - x*| when k >= 1'],
      [ASCII, '|x - x*| <= |x_1 - x*| when k >= 1'],
    ],
    ['a potential', [LATEX, 'V_k \\le V(0)', ['V_k = f(x_k) - f^*']], [LATEX, 'V_k \\le V_0', ['V_k = f(x_k) - f^*']]],
  ] as [string, Parameters<typeof read>, Parameters<typeof read>][])('is a subscript in %s', (_, written, plain) => {
    expect(read(...written)).toEqual(read(...plain));
  });
});

describe('a parenthesis that could be an index or a factor', () => {
  it.each([
    [LATEX, 'f(x(k+1)) \\le f(x_k)', []],
    [LATEX, 'f(x (k - 1)) \\ge f(x_k)', []],
    [LATEX, 'f(x\\left(k+1\\right)) \\le f(x_k)', []],
    [LATEX, 'V(k+1) \\le V_k', ['V_k = f(x_k) - f^*']],
    [SCHEDULED, 'f(x_t) - f^* \\le \\frac{D^2}{2\\alpha(t+1)}', ['\\alpha_t = 1/L']],
    [
      SCHEDULED,
      'f(x_t) - f^* \\le \\frac{D^2}{2\\alpha(T+1)}',
      ['\\alpha_t = \\alpha/\\sqrt{t+1}', '\\alpha \\le 1/L'],
    ],
    ['x(t+1) = x(t) − α(t)·∇f(x(t))', 'f(x(t)) − f* ≤ D²/(α(t+1))', ['α(t) = α/√(t+1)', 'α ≤ 1/L']],
    [ASCII, 'f(x(2k)) <= f(x0)', []],
    [ASCII, 'sum_{j<k} |∇f(x(j))|^2 <= 2*L*Delta', []],
    [ASCII, 'gap(k+1) <= gap', []],
    [ASCII, 'gap <= gap(0)', []],
    [ASCII, 'V(T) <= V', ['V = f(x) - f*']],
    ['x+ = x - eta*∇f(x)', 'gap <= D^2/(eta(0)*k)', ['eta <= 1/L']],
  ])('is refused in %s with %s', (method, claim, where) => {
    expect(() => read(method, claim, where)).toThrow('a product or the value of');
  });
});

describe('a parenthesis that cannot be an index', () => {
  it.each([
    ['x_{t+1} = x_t - \\eta(1 - \\beta) \\nabla f(x_t)', 'f(x_t) \\le f(x_0)', ['\\eta \\le 1/L'], 'eta*(1 - beta)'],
    ['x+ = x(1 - eta*lambda) - eta*∇f(x)', 'gap <= Delta', ['eta > 0', 'lambda > 0'], 'x_k*(1 - eta*lambda)'],
    [
      'x_{t+1} = x_t - \\alpha \\nabla f(x_t)',
      'f(x_t) - f^* \\le D^2/(\\alpha(t+1))',
      ['\\alpha \\le 1/L'],
      'alpha*(t + 1)',
    ],
    [SCHEDULED, '(f(x_t) - f^*) \\alpha_t(t+1) \\le D^2', ['\\alpha_t = 1/L'], 'alpha_t*(t + 1)'],
  ])('is a factor in %s with %s', (method, claim, where, product) => {
    expect(read(method, claim, where).join('\n')).toContain(product);
  });
});
