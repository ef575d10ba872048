/**
 * One spelling has one meaning: a text is read as it was meant, or is refused with a correction that gives that
 * reading.
 */

import { describe, expect, it } from 'vitest';
import { describeSuggestion } from '../../../../src/common/edits.ts';
import type { BoundlabError } from '../../../../src/common/errors.ts';
import type { Rules, TheoremSpec } from '../../../../src/model/reader/fields/theoremSpec.ts';
import { applySuggestion } from '../../../../src/model/reader/suggest.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { roundTripChanges } from '../../../support/roundTrip.ts';

type Spec = TheoremSpec<Rules>;

const statement = (method: string, where: string[] = [], fields: Partial<Spec> = {}): Spec => ({
  assumes: ['strongly-convex(mu)', 'smooth(L)'],
  method,
  where,
  claim: 'f(x_k) <= f(x_0)',
  ...fields,
});

const readingOf = (spec: Spec): string => theorem(spec).reading().join('\n');

function errorOf(spec: Spec): BoundlabError {
  try {
    theorem(spec);
  } catch (error) {
    return error as BoundlabError;
  }
  return expect.unreachable(`read as ${readingOf(spec)}`);
}

const DESCENT = 'x_{k+1} = x_k - ∇f(x_k)/L';
const STEP = 'x_{k+1} = x_k - h*∇f(x_k)';
const STEPS = 'x_{k+1} = x_k - h_k*∇f(x_k)';
const IN_PLACE = 'm ← m/2 + ∇f(x); x ← x - m/L';
const INNER = 'y_{k,0} = x_k; y_{k,j+1} = y_{k,j} - h*∇f(y_{k,j}); x_{k+1} = y_{k,H}';
const NOISE: Spec['assumes'] = ['smooth(L)', 'unbiased', 'bounded-variance(s)'];
const SARAH =
  'v_0 = ∇f(x_0); x_1 = x_0 - v_0/L; v_k = ∇f_{i_k}(x_k) - ∇f_{i_k}(x_{k-1}) + v_{k-1}; x_{k+1} = x_k - v_k/L';
const COUPLED = 'x_{k+1} = y_k - ∇f(y_k)/L; z_{k+1} = z_k - ∇f(y_k)/L; y_{k+1} = (x_{k+1} + z_{k+1})/2';
const MAP: Partial<Spec> = { assumes: ['nonexpansive@T'] };
const SUM: Partial<Spec> = { assumes: ['finite-sum(n)', 'smooth(L)@each'] };
const IN_MEAN = { claim: 'E[f(x_k)] <= f(x_0)' };

describe('a text with one meaning', () => {
  it.each<[reading: string, Spec]>([
    ['g_k = ∇f(x_k); g_k = g_k + mu*x_k', statement('g_k = ∇f(x_k); g_k = g_k + mu*x_k; x_{k+1} = x_k - g_k/L')],
    ['s_k = 0; 2 times: s_k = s_k + ∇f(x_k)', statement('s = 0; 2 times: s = s + ∇f(x); x+ = x - s/L')],
    ['h in (0, 1/L]', statement(STEPS, ['h_k = h', 'h_k <= 1/L'])],
    [
      'E[|x_k - x*|^2] <= E*|x_0 - x*|^2',
      statement(DESCENT, ['E ∈ ℕ'], { claim: '\\mathbb{E}\\|x_k - x^*\\|^2 \\le E\\|x_0 - x^*\\|^2' }),
    ],
    [
      'E[f(x_k) - f*] <= E*(f(x_0) - f*)',
      statement(DESCENT, ['E ∈ ℕ'], { claim: '𝔼(f(x_k) - f*) <= E*(f(x_0) - f*)' }),
    ],
    [
      'E[|x_k - x*|^2] <= |x_0 - x*|^2',
      statement('x+ = x - g(x)/L', ['E_k = \\mathbb{E}\\|x_k - x^*\\|^2'], { assumes: NOISE, claim: 'E_k <= E_0' }),
    ],
    ['x_k - s_k*∇f(x_k)/L', statement('s_k ~ uniform; x_{k+1} = x_k - s_k*∇f(x_k)/L')],
    ['x_k - s_k*∇f(x_k)/L', statement('s_k ~ exponential; x_{k+1} = x_k - s_k*∇f(x_k)/L')],
    ['s_k ⊙ ∇f(x_k)', statement('s_k ~ normal; x_{k+1} = x_k - s_k ⊙ ∇f(x_k)/L')],
    [
      '(sum_{t=1}^{T} f(x_t)) - f*',
      statement('x_{t+1} = x_t - ∇f(x_t)/L', [], { claim: 'sum_{t=1}^T f(x_t) - f* <= 1' }),
    ],
    ['for k = 1, 2, ...', statement(STEPS, ['h_k = D/sqrt(k)'], { claim: 'sum_{k=1}^T (f(x_k) - f*) <= D*T' })],
    ['[by default: i_k ~ 1..n]', statement(SARAH, [], { assumes: ['finite-sum(n)', 'smooth(L)@each'], ...IN_MEAN })],
    ['u_k ~ normal(0, c*I)^(d)', statement(`u_k ~ N(0, c*I_d); ${DESCENT} + u_k`, ['c > 0'], IN_MEAN)],
    ['|T(x_k)| >= |x_k|', statement('x+ = T(x)', [], { ...MAP, claim: '\\|T(x_k)\\| \\ge \\|x_k\\|' })],
    ['h in (0, 1/(L*E)]', statement(INNER.replace('H', 'E'), ['E ∈ ℕ', 'h <= 1/(L*E)'])],
    ['z_0 = x_0; y_0 = z_0', statement(COUPLED, ['y_0 = z_0 = x_0'])],
    ['exp(2)*Delta/log(exp(1) + k)', statement(DESCENT, [], { claim: 'gap <= e^2*Delta/log(e + k)' })],
    ['h in (0, 1/(exp(1)*L)]', statement(STEP, ['h <= 1/(e*L)'])],
    [
      'where Delta = L/mu\nf(x_0) - f* <= Delta',
      statement(DESCENT, ['Delta = L/mu'], { claim: 'f(x_0) - f* <= Delta' }),
    ],
    ['where kappa = 4*L/mu', statement(DESCENT, ['kappa = 4*L/mu'], { claim: 'gap <= Delta*kappa' })],
    [
      'b_k = 0 if k = 0 else b if k > 0',
      statement('b_k = \\begin{cases} 0 & k = 0 \\\\ b & k > 0 \\end{cases}; x_{k+1} = x_k - b_k \\nabla f(x_k)', [
        'b > 0',
      ]),
    ],
    [
      'dissimilarity(s)',
      statement(DESCENT, ['s > 0'], {
        assumes: ['finite-sum(N)', 'smooth(L)', '1/N*sum_{i=1}^N |∇f_i(x) - ∇f(x)|^2 <= s'],
      }),
    ],
    ['\nE[gap_k] -> 0', statement('x+ = x - g(x)/(k + 1)', [], { assumes: NOISE, claim: 'E[gap] -> 0' })],
    ['\nx_k -> x*', statement(DESCENT, [], { assumes: ['quadratic', 'smooth(L)'], claim: 'x_k -> x*' })],
  ])('is read with %j', (part, spec) => {
    expect(readingOf(spec)).toContain(part);
    expect(roundTripChanges(theorem(spec))).toEqual([]);
  });

  it.each([
    statement('x_{k+1} = x_k - sum_{j=0}^{k} 2^(j - k)*∇f(x_j)/L'),
    statement('g_k = ∇f(x_k); x_{k+1} = x_0 - sum_{j=0}^{k-tau} g_j/L', ['tau ∈ ℕ']),
    statement('x_{k+1} = x_k - ∇²f(x_k)*∇f(x_k)/L^2'),
    statement(DESCENT, [], { claim: '<x_k, ∇²f(x_k)*x_k> >= 0' }),
  ])('is a system if the simulator of update rules cannot run it: $method, $claim', (spec) => {
    expect(theorem(spec).kind).toBe('system');
  });

  it('warns of a parameter that only its limit mentions', () => {
    expect(theorem(statement(STEP, ['gamma <= mu/L^2'])).unused).toEqual(['gamma, other than its limits']);
    expect(theorem(statement(STEP, ['h <= gamma', 'gamma <= mu/L^2'])).unused).toEqual([]);
  });
});

describe.each([
  ['an update rule', DESCENT],
  ['a system', 'y_{k,0} = x_k; y_{k,j+1} = y_{k,j} - ∇f(y_{k,j})/L; x_{k+1} = y_{k,2}'],
])('with %s', (_, method) => {
  it.each<[problem: string, Spec]>([
    ['an infinite range', statement(method, [], { claim: 'sum_{j=0}^{∞} f(x_j) <= 1' })],
    ['an infinite index', statement(method, [], { claim: '|x_k - x_∞| <= 1' })],
    ['in the space or in the feasible set', statement(method, ['x_0 \\in X^*'])],
    ['superscript of gap', statement(method, [], { claim: 'gap^k <= 1' })],
    ['an iterate or a coordinate', statement(method, ['V(x) = |x - x_1|'], { claim: 'V(x_k) <= 1' })],
    ['two subgradients', statement(`u_k ∈ ∂f(x_k); v_k ∈ ∂f(x_k); ${method}`, ['L > 0'], { assumes: ['convex'] })],
    [
      'which variable is the iterate',
      statement(`${method.replaceAll('x_', 'w_')}; z_{k+1} = z_k - ∇f(z_k)/L`, [], { claim: 'gap <= 1' }),
    ],
  ])('"%s" is refused', (problem, spec) => {
    expect(errorOf(spec).problem).toContain(problem);
  });
});

it('keeps both arbitrary initial points of a system', () => {
  const reading = readingOf(statement(`${INNER} + (x_k - x_{k-1})/2`, ['H ∈ ℕ', 'h > 0', 'x_{-1}, x_0 ∈ ℝ^d']));
  expect(reading).toContain('x_{-1} in ℝ^(d)');
});

describe('a text with two meanings', () => {
  it.each<[problem: string, Spec, corrected: string]>([
    ['set m again', statement(IN_PLACE, ['m = 0']), 'm_0 = 0; m_{k + 1} = m_k/2'],
    ['set m again', statement(`m = 0; ${IN_PLACE}`), 'm_0 = 0; m_{k + 1} = m_k/2'],
    ['set m again', statement(`${IN_PLACE}; m = 0`), 'm_{k + 1} = m_k/2'],
    ['set m again', statement(`m = ∇f(x); ${IN_PLACE}`), 'm_0 = ∇f(x_0)'],
    ['set m again', statement('m = 0; m_k = m_{k-1}/2 + ∇f(x_k); x_{k+1} = x_k - m_k/L'), 'm_{k - 1}/2'],
    ['set t again', statement('t = 1; x+ = x - ∇f(x)/(L*t); t = t + 1'), 't_0 = 1'],
    ['a product or a new symbol', statement(DESCENT, ['T = KR', 'K ∈ ℕ', 'R ∈ ℕ']), 'T = K*R'],
    ['a product or a new symbol', statement(STEP, ['hL ≤ 1']), 'h*L <= 1'],
    ['a product or a new symbol', statement(STEP, ['hmu = 1/2']), 'h*mu = 1/2'],
    ['a product or a new symbol', statement(INNER, ['H ∈ ℕ', 'h > 0', 'hLH <= 1']), 'h*L*H <= 1'],
    ['T is the operator', statement('x+ = T(x)', [], { ...MAP, claim: '\\|T x_k\\| \\le 1' }), '|T(x_k)|'],
    ['must be an integer', statement('x_{k+1} = x_k - ∇f(x_{k - s_k})/L', ['0 <= s_k <= 3']), 's_k in {'],
    ['"e" is not defined', statement('x+ = x - e*∇f(x)/L'), 'exp(1)*∇f'],
    ["a parameter or Euler's number", statement(DESCENT, ['T >= e'], { claim: 'gap <= Delta*log(T)' }), 'e in (0, T]'],
    ['h changes between iterations', statement(STEPS, ['h_T = h', 'h <= 1/L']), 'h in (0, 1/L]'],
    ['a number, or one for each', statement('s ~ normal; x+ = x - (1 + s)/L*∇f(x)'), 'normal(0, 1)'],
    ['a number, or one for each', statement('u ~ uniform; v = 2*u - 1; x+ = x - ∇f(x + v)/L'), 'uniform(0, 1)'],
    [
      '+1 is part of the subscript',
      statement(INNER, ['H ∈ ℕ', 'h > 0'], { claim: 'f(x_k+1) <= f(x_k)' }),
      'f(x_{k + 1})',
    ],
    [
      'an iteration or an exponent',
      statement('x^{k+1} = x^k - \\alpha^k\\nabla f(x^k)', ['0 < \\alpha^k \\le 1/L'], { claim: 'gap <= Delta' }),
      'x_k - alpha_k*∇f(x_k)',
    ],
    [
      'a limit on a_0',
      statement('a_k = min(2*a_{k-1}, 1/L); x_{k+1} = x_k - a_k*∇f(x_k); x_1 = x_0 - a_0*∇f(x_0)', ['a_0 > 0']),
      'a_0 = c',
    ],
    [
      'need not be an integer',
      statement(DESCENT, ['T/2 ∈ ℕ'], { claim: 'sum_{k=T/2+1}^T (f(x_k) - f*) <= L*D^2' }),
      'floor(T/2 + 1)',
    ],
    ['before the first term of a', statement('a_0 = 1/2; a_k = 1/k; x_{k+1} = x_k - a_{k-1}*∇f(x_k)'), 'a_k*∇f(x_k)'],
    ['before the first term of a', statement('x_{k+1} = x_k - a_{k-1}*∇f(x_k)', ['a_0 = 1/2', 'a_k = 1/k']), 'a_k*∇f'],
  ])('is refused with "%s", and its correction is read: %j', (problem, spec, corrected) => {
    const error = errorOf(spec);
    expect(error.problem).toContain(problem);
    const [first] = error.suggestions;
    expect(readingOf(applySuggestion(spec, first)!), describeSuggestion(first)).toContain(corrected);
  });

  it.each<[problem: string, Spec]>([
    ['set s again', statement('y = x; 2 times: s = s + ∇f(y), y = y - s/L; x+ = y', ['s = 0'])],
    ['set y again', statement('y ← x_0; x+ = y - ∇f(y)/L; y ← x+ + (x+ - x)/2')],
    ['b needs an initial value', statement(DESCENT, ['b_k = min(b_{k-1}, f(x_k) - f*)'], { claim: 'b_k <= 0' })],
    ['b needs an initial value', statement(`${DESCENT}; b_{k+1} = max(b_k, f(x_k) - 1)`, [], { claim: 'b_k >= 0' })],
    ['b needs an initial value', statement('x+ = x - ∇f(x)/L; b+ = f(x) if f(x) < b else b', [], { claim: 'b <= 0' })],
    ['a product or a new symbol', statement(STEP, ['hL <= 1'], { claim: 'gap <= (1 - hL)^k*Delta' })],
    ['this e is your sequence', statement(DESCENT, ['e_k = f(x_k) - f*'], { claim: 'e_k <= e^{-k*mu/L}*e_0' })],
    ['"e" is not defined', statement(`${INNER} + e`, ['H ∈ ℕ', 'h > 0'])],
    ['the method has no such operator', statement(DESCENT, [], { claim: '\\|T(x_T - x^*)\\| \\le 1' })],
    ['t would have the same value', statement('x ← x - ∇f(x)/(L*t)', ['t = 1, ..., T'])],
    ['i would have the same value', statement(INNER.replace('∇f', '∇f_i'), ['H ∈ ℕ', 'h > 0', 'i ∈ 1..n'], SUM)],
    [
      'says that this is the diameter',
      statement('x_{t+1} = proj(x_t - B*∇f_t(x_t)/G)', ['diam(X) <= B'], {
        assumes: ['convex', 'G-Lipschitz'],
        claim: 'regret <= G*B*t',
      }),
    ],
    ['cannot differentiate', statement(DESCENT, ['F(x) = f(x) + |x|^2'], { claim: '|∇F(x_k)| <= 1' })],
    ['decided only on quadratics', statement(DESCENT, [], { claim: 'x_k -> x*' })],
    ['with a tolerance', statement(DESCENT, [], { claim: 'E[gap] -> 0 when k >= 9', tolerance: 0.1 })],
  ])('is refused with "%s": %j', (problem, spec) => {
    expect(errorOf(spec).problem).toContain(problem);
  });
});
