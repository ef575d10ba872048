/** Tests the notation of main theorems: open constants, noise that changes, and the objects that are not modeled. */

import { describe, expect, it } from 'vitest';
import { errorOf } from '../../../../src/common/errors.ts';
import { withSolver } from '../../../../src/engines/solvers/withSolver.ts';
import { type TheoremJson, theoremFromJson } from '../../../../src/model/reader/json.ts';
import { applySuggestion } from '../../../../src/model/reader/suggest.ts';

const tex = String.raw;
const DESCENT = { method: 'x_{k+1} = x_k - ∇f(x_k)/L', assumes: ['convex', 'smooth(L)'], claim: 'gap <= L*D^2/k' };
const SGD = { method: 'x_{k+1} = x_k - g(x_k)/L', claim: 'E[f(x_k)] <= f(x_0)' };
const noise = (...assumes: string[]) => ({ ...SGD, assumes: ['smooth(L)', 'unbiased', ...assumes] });

const read = (changes: Partial<TheoremJson>): string =>
  theoremFromJson({ ...DESCENT, ...changes })
    .reading()
    .join('\n');
const refusal = (changes: Partial<TheoremJson>) => errorOf(() => read(changes))!;

describe('a constant that is not specified', () => {
  it.each([
    [
      tex`f(x_k) - f^* \le \frac{C L D^2}{k} + C_2 D, \text{ for some constants } C, C_2 > 0`,
      'f(x_k) - f* = O(L*D^2/k + D)',
    ],
    ['gap <= C(L*D^2/k + D) for some C > 0', 'gap = O(L*D^2/k + D)'],
    ['gap <= D + L*C*D^2/k for some C > 0', 'gap <= D + O(L*1*D^2/k)'],
    ['P[gap <= C*D/k] >= 0.9 for some C > 0', 'P[gap = O(D/k)] >= 0.9'],
  ])('is a factor in %s', (written, standard) => {
    expect(read({ claim: written })).toBe(read({ claim: standard }));
    expect(read({ claim: written })).toContain('O(');
  });

  it.each<Partial<TheoremJson>>([
    { claim: 'gap <= C*exp(-c*k)*Delta for some C, c > 0' },
    { claim: 'gap <= L*D^2/(C*k) for some C > 0' },
    { claim: 'gap >= C*D/k for some C > 0' },
    { claim: 'gap <= L*D^2/k for some L > 0' },
    { claim: 'gap <= C*D when k >= C for some C > 0' },
    { claim: 'gap <= C*D for some C < 1' },
    { method: 'x+ = x - c*∇f(x)/L', claim: 'gap <= c*L*D^2/k for some c > 0' },
    { method: 'x+ = x - eta*∇f(x)', claim: 'gap <= L*D^2/k for some step size eta' },
    { method: 'x+ = x - eta*∇f(x)', where: ['eta > 0 sufficiently small'] },
    { claim: 'there is C > 0 such that gap <= C*D' },
  ])('is never read as any value in %j', (changes) => {
    expect(refusal(changes).problem).toContain('a value that the author chooses');
  });
});

describe('a bound on the noise that changes', () => {
  it.each([
    ['bounded-variance(sigma^2/(k + 1))', '1/sqrt(k + 1)', 'bounded-variance(sigma^2)'],
    ['E|g(x_k) - ∇f(x_k)|^2 <= 2*s/(3*(k + 1)^2)', '1/(k + 1)', 'bounded-variance(2*s/3)'],
    ['|g(x_k) - ∇f(x_k)| <= c*0.5^k', '0.5^k', 'bounded-noise(c)'],
    ['noise-moment(p, c/(k + 1))', '1/(k + 1)', 'noise-moment(p, c)'],
  ])('scales the noise in the method: %s', (written, factor, constant) => {
    const method = `x_{k+1} = x_k - (∇f(x_k) + ${factor}*(g(x_k) - ∇f(x_k)))/L`;
    expect(read(noise(written))).toBe(read({ ...noise(constant), method }));
  });

  const CHANGING = 'bounded-variance(s/(k + 1))';
  it.each<[string, Partial<TheoremJson>]>([
    ['a second moment', noise('E|g(x)|^2 <= G^2/(k + 1)')],
    ['a second bound', noise(CHANGING, 'surely-bounded-gradient(G)')],
    ['a gradient in the claim', { ...noise(CHANGING), claim: 'E[|g(x_k)|^2] <= s' }],
    ['an earlier point', { ...noise(CHANGING), method: 'x_k = x_{k-1} - g(x_{k-1})/L' }],
    [
      'a system',
      { ...noise(CHANGING), method: 'y_{k,0} = x_k; y_{k,j+1} = y_{k,j} - g(y_{k,j})/L; x_{k+1} = y_{k,2}' },
    ],
    ['a method of the library', { ...noise(CHANGING), method: 'stochasticGradientDescent', where: ['eta = 1/L'] }],
  ])('is refused with %s', (_, changes) => {
    expect(refusal(changes).problem).toContain('cannot depend on the iteration');
  });

  it('is refused for a solver, which would get noise of a constant size', () => {
    expect(() => withSolver(theoremFromJson(noise(CHANGING)), (_, x) => x)).toThrow('depends on the iteration');
  });
});

it.each<[string, Partial<TheoremJson>]>([
  [
    'a stochastic differential equation',
    { method: tex`\mathrm{d}X_t = -\nabla f(X_t) \mathrm{d}t + \sigma \mathrm{d}W_t` },
  ],
  ['an ℓp norm', { assumes: ['|∇f(x) - ∇f(y)|_q <= L*|x - y|_p'] }],
  ['the density of the noise', noise('p(z) = p(-z)')],
  ['a stochastic Hessian', noise('E|∇²f(x; ξ) - ∇²f(x)|^2 <= s')],
  ['this subproblem', { method: 'x+ = argmin_y (<∇f(x), y - x> + L*|y - x|^3)' }],
])('names %s, and links to an example in code', (object, changes) => {
  const { problem, reference } = refusal(changes);
  expect(problem).toContain(`do not model ${object}`);
  expect(reference).toMatch(/check-a-paper\.md#.*-in-code$/);
});

describe('short forms', () => {
  it.each([tex`\nabla f is L-Lipschitz`, "f' is L-Lipschitz continuous", 'the gradient is L-Lipschitz'])(
    'reads %s',
    (text) => {
      expect(read({ assumes: ['convex', text] })).toBe(read({}));
    },
  );

  it('refuses another property of a gradient', () => {
    expect(refusal({ assumes: ['∇f is convex'] }).problem).toBe('convex is not a property of a gradient');
  });

  it('reads f_k as a value, unless f has components', () => {
    expect(read({ claim: 'f_k <= f_0' })).toBe(read({ claim: 'f(x_k) <= f(x_0)' }));
    expect(refusal({ method: 'x_{k+1} = x_k - mean_i ∇f_i(x_k)/L', claim: 'f_k <= f_0' })).toBeDefined();
  });

  it('corrects ∇f_k', () => {
    const short = { ...DESCENT, method: 'x_{k+1} = x_k - ∇f_k/L' };
    expect(applySuggestion(short as never, refusal(short).suggestions[0])?.method).toBe(DESCENT.method);
  });

  it('reads a chain on stability whose last link has only numbers', () => {
    const method = 'x+ = x - g(x)/L';
    const assumes = ['convex@each', 'smooth(L)@each', 'lipschitz(G)@each'];
    expect(read({ method, assumes, claim: 'E[argStability] <= 2*G*k/(L*n) <= 2*G*k/L' })).toContain('<= 2*G*k/L');
  });

  it('finds a constant that only a product has', () => {
    const claim = 'gap <= Delta*prod_{j=0}^{k-1} (1 - mu/L)';
    expect(theoremFromJson({ ...DESCENT, assumes: ['pl(mu)', 'smooth(L)'], claim }).unused).toEqual([]);
  });
});
