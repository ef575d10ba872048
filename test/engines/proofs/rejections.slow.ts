/** Tests each reason for which the checker rejects a theorem or a proof, and rules that few stored proofs use. */

import { describe, expect, it } from 'vitest';
import { checkClaim } from '../../../src/engines/proofs/prove.ts';
import { coupledRuns } from '../../../src/model/library/computations/coupled.ts';
import { backtrackingGradientDescent } from '../../../src/model/library/methods/backtrackingGradientDescent.ts';
import { gradientDescent, stochasticGradientDescent } from '../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { withMethodObject } from './verdicts.ts';

/** Gradient descent on a smooth convex function, with a claim that needs no inequality. */
const BASE = {
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: 'x+ = x - ∇f(x)/L',
  claim: '0 <= |∇f(x)|^2',
  proof: {},
};

type Changes = Record<string, unknown>;

function verdict(changes: Changes): string {
  const defined = theorem({ ...BASE, ...changes } as never);
  const result = checkClaim(defined, defined.claims[0]);
  return result.status === 'proved' ? 'proved' : result.why;
}

const rejects = (rows: readonly (readonly [reason: string, changes: Changes])[]): void =>
  it.each(rows)('%s', (reason, changes) => expect(verdict(changes)).toContain(reason));

const BACKTRACKING = Object.fromEntries(
  Object.values(backtrackingGradientDescent.parameters).map(([, name]) => [name, '(0, 1/2)']),
);
const H = { parameters: { h: '[0, 1]' } };
const SUM = ['finite-sum(n)', 'smooth(L)@each', 'minimizer'];
const NOISY = ['smooth(L)', 'unbiased', 'bounded-variance(sigma2)'];
const COMPOSITE = ['convex', 'smooth(L)', 'composite'];
const SET = ['convex', 'smooth(L)', 'constrained', 'bounded-set(diam)'];
const ONLINE = { assumes: ['online-losses', 'bounded-set(diam)'], method: 'x+ = proj(x - ∇l(x))' };

/** A claim that makes the checker execute the first iteration. */
const run = (method: string, changes: Changes = {}): Changes => ({
  method,
  claim: '0 <= |x - x0|^2 when k = 1',
  ...changes,
});
const randomRun = (method: string, assumes = BASE.assumes, changes: Changes = {}): Changes =>
  run(method, { assumes, claim: 'E[|x - x0|^2] >= 0 when k = 1', ...changes });
/** A claim that makes the checker evaluate a formula. */
const value = (formula: string, changes: Changes = {}): Changes => ({ claim: `0*gap <= ${formula}`, ...changes });
const using = (inequality: string, changes: Changes = {}): Changes => ({
  proof: { conclusion: { [inequality]: '1' } },
  ...changes,
});
const twoRuns = (of: Parameters<typeof coupledRuns>[0]): Changes => ({
  method: undefined,
  computation: coupledRuns(of),
  claim: 'apart <= apart0',
});
const block = (matrix: string[], rows: [string, number][], weight = '1'): Changes => ({
  proof: { conclusion: { squares: [{ weight, rows, matrix }] } },
});

it('proves the theorem that the other tests change', () => {
  expect([{}, run(BASE.method), randomRun('x+ = x - g(x)/L', NOISY), value('1')].map(verdict)).toEqual(
    Array(4).fill('proved'),
  );
});

describe('a theorem is rejected', () => {
  rejects([
    [
      'not about the runs of a method',
      { assumes: undefined, method: undefined, parameters: { a: '[0, 1]' }, claim: 'a^2 <= a' },
    ],
    ['the method is a program', { method: backtrackingGradientDescent, parameters: BACKTRACKING }],
    ['one deterministic line', twoRuns(stochasticGradientDescent({ eta: '1/L' }))],
    ['about one function', { assumes: undefined, method: 'x+ = x - ∇f(x)', where: ['f(x) = x^2/2'] }],
    ['composed of other functions', { assumes: ['smooth(L)@p', 'convex@q'], where: ['f(x) = p(x) - q(x)'] }],
    ['an equivalence', { claim: 'gap <= 0 <=> |∇f(x)| <= 0' }],
    ['an online problem has no x*', { ...ONLINE, claim: '|x - x*| <= diam' }],
    [
      'an online problem has no x*',
      { ...ONLINE, assumes: [...ONLINE.assumes, 'minimizer'], claim: '|x - x0| <= diam' },
    ],
    ['must be about one time', { method: "x' = -∇f(x)", claim: 'f(x) <= f(x0)' }],
    ['several minima over all points', { ...ONLINE, claim: 'min_u sum_{j<k} l_j(u) <= min_u sum_{j<=k} l_j(u)' }],
    [
      'depends on the index of a sum',
      { ...ONLINE, claim: '|x - x0| <= diam', proof: { invariant: 'sum_{j<k} min_u l_j(u) <= 0' } },
    ],
    ['do not model "min', { ...ONLINE, claim: '|x - x0| <= diam', proof: { invariant: 'min_u l_k(u) <= 0' } }],
    ['assumptions about p', { assumes: ['smooth(L)', 'convex@p'] }],
    ['must name its operator', { assumes: ['smooth(L)', 'monotone'] }],
    ['both components and coordinates', { assumes: [...SUM, 'coordinates(n)'] }],
    ['one late iteration', { claim: 'gap <= Delta when k = 20' }],
    ['has a fixed k', { assumes: NOISY, method: 'x+ = x - g(x)/L', claim: 'E_k[|x+ - x|^2] >= 0 when k = 3' }],
  ]);
});

describe('a formula is rejected', () => {
  rejects([
    ['cannot be a coefficient', run('x+ = x - f(x)*∇f(x)')],
    ['a norm that is not squared', value('gap + |∇f(x)|')],
    ['not a comparison of two numbers', { proof: { invariant: '-1 < |∇f(x)|^2' } }],
    ['do not model "(f(x_k) - f*)*(f(x_k) - f*)"', value('gap*gap')],
    ['do not model "(f(x_k) - f*)^3"', value('gap^3')],
    ['do not model "tanh(k)"', value('tanh(k)')],
    ['may not be defined', value('log(h)', H)],
    ['may be 0', value('h^(-1)', H)],
    ['may be 0', value('h^(-k)', H)],
    ['may be 0', value('h^(-L)', H)],
    ['do not model "min(', value('min(1/h, 2/h)', { parameters: { h: '{0}' }, proof: { each: ['h'] } })],
    ['an exponent is too large', value('L^501')],
    ['a degree is too high', value('(L^300)^2')],
    ['too many symbols', value(Array.from({ length: 48 }, (_, i) => `sin(${i})`).join(' + '))],
    ['uses x*, but does not assume it exists', using('square(x*)', { assumes: ['smooth(L)'] })],
    ['uses f*, but does not assume it exists', { assumes: ['smooth(L)'], proof: { invariant: 'f* <= 0' } }],
    ['does not assume a composite problem', { proof: { invariant: 'h(x) <= 0' } }],
    ['is not near k', { claim: 'f(x_k) <= f(x_3)' }],
    ['is not near k', using('square(x_T)')],
    ['do not model "sum', using('square(sum_{j=0}^{T} x_j)')],
    ['too many iterations', using('square(x_{k+13})')],
    ['raise `history`', { method: 'v = ∇f(x); x+ = x - v/L', ...using('square(v_{k-1})') }],
    ['do not model "sum', value('sum_{j=k}^{k+1} f(x_j)')],
    ['do not model "sum', value('sum_{j<k} k*f(x_j)')],
    ['do not model "sum', value('sum_{j=0}^{3} f(x_j)')],
    ['do not model "sum', using('square(sum_{j=0}^{k+13} x_j)')],
    ['do not model "sum', using('square(sum_{j<k} g(x_j))', { assumes: NOISY })],
    ['may have no terms', using('square(mean_{j<k} x_j)')],
    ['do not model "max', value('max_{j<=k} f(x_j)')],
    ['do not model "prod', value('prod_{j<k} f(x_j)')],
    ['do not model "max', value('max_i f_i(x)', { assumes: SUM })],
    ['has another range', value('sum_{i=1}^{2} f_i(x)', { assumes: SUM })],
    ['may be less than 1', value('sum_{i=1}^{n-1} f_i(x)', { assumes: SUM })],
    ['only modeled in an iteration', using('square(g(x))', { assumes: NOISY })],
    ['do not model "∇f_i(x_k)"', using('square(∇f_i(x))')],
    ['depends on another index', value('mean_i mean_j f_i(∇f_j(x))', { assumes: SUM })],
    ['has an exponent that is too large', using('nonnegative(0e-401)')],
    ['do not model "x', using('nonnegative(x)')],
    ['D is a parameter', using('D', { ...twoRuns(gradientDescent({ eta: 'D/L' })), parameters: { D: '(0, 1]' } })],
    ['do not model "i + 1"', value('mean_i f_{i+1}(x)', { assumes: SUM })],
  ]);
});

describe('a method is rejected', () => {
  const TABLE = 't_{i,0} = ∇f_i(x0); i ~ 1..n; t_i+ = ∇f_i(x)';
  const WORKERS = 'j = 1..n; y_j = x + ∇f_j(x)';
  const coins = ['a', 'b', 'c', 'p', 'q'];
  rejects([
    ['not known to be positive', run('x+ = prox(h*f, x)', H)],
    ['do not model "prox', run('x+ = prox((f + h)/L, x)', { assumes: COMPOSITE })],
    ['no proximal step of T', run('x+ = prox(T, x)', { assumes: ['nonexpansive@T', 'fixed-point@T'] })],
    ['a proximal step may not exist', run('x+ = prox(f, x)', { assumes: ['falling(L)', 'proximable'] })],
    ['a feasible set with a solution', using('square(proj(x))')],
    ['the projection of a table', using('square(proj(∇f_i(x)))', { assumes: [...SUM, 'constrained'] })],
    [
      'a line search needs a smooth objective',
      run('t = argmin_s f(x - s*∇f(x)); x+ = x - t*∇f(x)', { assumes: ['convex', 'lipschitz(G)'] }),
    ],
    ['do not model "argmin', withMethodObject(run('t = argmin_s f(x - s*s*∇f(x)); x+ = x - t*∇f(x)'))],
    [
      'do not model "(f(x_k) - f*)/|∇f(x_k)|^2"',
      run('x+ = x - (f(x) - f*)/|∇f(x)|^2*∇f(x)', { assumes: ['smooth(L)', 'minimizer'] }),
    ],
    ['do not model "1/|∇f(x_k)|^2"', run('x+ = x - 1/|∇f(x)|^2*∇f(x)')],
    ['do not model "∇²f', withMethodObject(run('x+ = x - ∇²f(x)*∇f(x)/L^2'))],
    ['must be fixed', run('u = x; m times: u = u - ∇f(u)/L; x+ = u', { parameters: { m: '1..5' } })],
    [
      'called twice at one point',
      randomRun('x+ = x - C(∇f(x))/L + (C(∇f(x))/L if k = 0 else 0*∇f(x))', [...NOISY, 'unbiased-compressor(omega)']),
    ],
    ['cannot be a coefficient', run('x+ = x - mean_i ∇f_i(x)/|∇f_i(x)|', { assumes: SUM })],
    [
      'do not model "(f(x_k) - f*)/|∇f(x_k)|^2"',
      run('x+ = x - mean_{i=1}^{n} (f(x) - f*)/|∇f(x)|^2*∇f(x)', { assumes: [...SUM, 'convex'] }),
    ],
    [
      'do not model "min',
      {
        method: 'c ~ 1..2; x+ = x if c = 1 else x0',
        claim: 'min_{j<=k} E[f(x_j)] <= f(x0) when k = 1',
        ...using('square(x)'),
      },
    ],
    ['too many rounds', run('u = x; 33 times: u = u - ∇f(u)/L; x+ = u')],
    ['is only modeled from 1', randomRun('c ~ 2..3; x+ = x if c = 2 else x0')],
    [
      'too many coins',
      randomRun(
        `${coins.map((c) => `${c} ~ 1..2`).join('; ')}; x+ = x - (${coins.map((c) => `(1 if ${c} = 1 else 0)`).join(' + ')})*∇f(x)/L`,
      ),
    ],
    ['do not model "c', randomRun('c ~ 1..2; x+ = x - c*∇f(x)/L')],
    ['both tested and used as a subscript', randomRun('i ~ 1..n; t_i+ = ∇f(x); x+ = x - t_i/L if i = 1 else x', SUM)],
    [
      'a point that depends on its draw',
      randomRun('i ~ 1..n; u = C(∇f_i(x)); x+ = x - ∇f_i(x + u/L)/L', [...SUM, 'unbiased-compressor(omega)']),
    ],
    [
      'a random index that it depends on',
      randomRun('i ~ 1..n; j = 1..n; y_j = C_j(x); x+ = y_i', [...SUM, 'unbiased-compressor(omega)']),
    ],
    ['can only be averaged', withMethodObject(randomRun(`${TABLE}; l ~ 1..n; x+ = x - t_l+/L`, SUM))],
    ['more than one entry', randomRun(`${TABLE}; l ~ 1..n; t_l+ = ∇f_l(x); x+ = x - mean_j t_j/L`, SUM)],
    ['which samples are shared', randomRun('j = 1..2; x+ = x - (g(x) + mean_j g_j(x))/L', NOISY)],
    ['a random subscript', randomRun('i ~ 1..n; x+ = x - ∇f(x; ξ_i)/L', [...SUM, 'unbiased'])],
    [
      'the workers share one random draw',
      randomRun(`${WORKERS}; x+ = mean_j C(y_j)`, [...SUM, 'unbiased-compressor(omega)']),
    ],
    ['do not model "s_', run('j = 1..n; s_j = f_j(x); x+ = x - mean_j s_j*∇f_j(x)', { assumes: SUM })],
    ['do not model "∇_{i_k} f', randomRun('i ~ 1..n; x+ = x - ∇_i f(x)/L', SUM)],
    [
      'do not model "W',
      run('i = 1..n; y_{i,0} = x0; y_i+ = sum_j W_{j,i}*y_j; x+ = mean_i y_i+', {
        assumes: [...SUM, 'doubly-stochastic'],
      }),
    ],
    ['do not model "l_', { ...ONLINE, claim: 'E[l_k(x)] <= 0' }],
  ]);
});

describe('a proof is rejected', () => {
  const MINIMUM = 'min_{j<=k} f(x_j)';
  rejects([
    ['only the last case', { proof: [{}, {}] }],
    ['a reserved name', { proof: { lemmas: { 'a+': { invariant: '0 <= 1' } } } }],
    ['has no invariant', { proof: { lemmas: { a: {} } } }],
    ['must be a variable of the method', { proof: { feasible: ['x0'] } }],
    ['equals a table', { assumes: SUM, proof: { state: ['x = ∇f_i(x)'] } }],
    ['an equation cannot follow', using('square(x)', { claim: 'gap = gap' })],
    ['the two sides differ', { claim: '|∇f(x)|^2 = 0' }],
    ['names no inequality', using('square(x) + 1')],
    ['an argument is missing', using('square')],
    ['"k - 1" may be negative', using('nonnegative(k - 1)')],
    ['no hypothesis with the bound "L"', using('bound(L)')],
    ['has no inequality "mixing"', using('mixing')],
    [
      'has no inequality',
      using('bounded-variance(k, 2)', { assumes: NOISY, method: 'x+ = x - g(x)/L', claim: 'E[|x|^2] >= 0' }),
    ],
    [
      'proofs do not model',
      using('assumption3', {
        assumes: ['smooth(L)', 'unbiased', '|g(x) - g(y)| <= L*|x - y|'],
        method: 'x+ = x - g(x)/L',
        claim: 'E[|x|^2] >= 0',
      }),
    ],
    ['not known to be feasible', using('diameter(x, x*)', { assumes: SET })],
    ['no such oracle call', using('convex(query(k, 2), x)')],
    ['no such oracle call', using('convex(query(k, k), x)')],
    ['no coordinate is drawn', using('coordinate-descent(x, 1)', { assumes: ['coordinate-smooth(L, n)'] })],
    ['needs a value for y', using('convex(x)')],
    ['has fewer free variables', using('convex(x, x, x)')],
    ['t in "', using('sublevel-descent(x0, -1)', { assumes: ['sublevel-smooth(L)'] })],
    ['needs a mean over iterations', using('jensen(x)')],
    ['needs a convex objective', using('jensen(mean_{j<=k} x_j)', { assumes: ['smooth(L)'] })],
    ['the weight "j - 1" may be negative', using('jensen(sum_{j<=k} (j - 1)*x_j)')],
    ['the weight "f(x_j)" may be negative', using('jensen(sum_{j<=k} f(x_j)*x_j)')],
    ['not a minimum over iterations', using('minimum(gap)')],
    ['may have no term "k + 1"', using(`minimum(${MINIMUM}, k + 1)`)],
    ['may have no term "0"', using(`minimum(${MINIMUM}, 0)`)],
    ['"1.5" is not an integer', block(['1.5'], [['1', 1]])],
    ['not a lower triangle', block(['1 0'], [['1', 1]])],
    ['a vector that does not exist', block(['1'], [['1', 9]])],
    ['the weight of a square', block(['1'], [['1', 1]], '-1')],
    [
      'not positive semidefinite',
      block(
        ['0', '1 0'],
        [
          ['1', 0],
          ['1', 1],
        ],
      ),
    ],
    ['in "gap <="', { proof: { invariant: 'gap <=' } }],
  ]);
});

describe('the checker decides', () => {
  it.each<[truth: string, falsehood: string, changes?: Changes]>([
    ['1 <= (1 if h >= 0 and not h > 1 else 0)', '1 <= (1 if h >= 0 and not h > 1/2 else 0)', H],
    ['1 <= (1 if L != 0 else 0)', '1 <= (1 if h != 0 else 0)', H],
    ['|-x + x0|^2 <= |x - x0|^2', '|-x + x0|^2 <= |x + x0|^2'],
    ['|x|^2*D <= D*|x|^2', '|x|^2*Delta <= D*|x|^2'],
    ['0 <= prod_{j<k} (j + h)', '0 <= prod_{j<k} (j - h)', H],
    ['prod_{j<=k} (j + 1) = (k + 1)*prod_{j<k} (j + 1)', 'prod_{j<=k} (j + 1) = k*prod_{j<k} (j + 1)'],
    ['(-h)^(2*k) <= h^(2*k)', '(-h)^k <= h^k', H],
    ['2^(T + 1) = 2*2^T', '2^(T + 1) = 2*2^k'],
    ['sqrt(8*k^2 + 4) = 2*sqrt(2*k^2 + 1)', 'sqrt(8*k^2 + 4) = 3*sqrt(2*k^2 + 1)'],
    ['min(h, L - 1) <= L - 1', 'L - 1 <= min(h, L - 1)', H],
    ['0 <= h^L', '1 <= h^L', H],
    ['sqrt(|x|^2 + |∇f(x)|^2) >= |x|', 'sqrt(|x|^2 - |∇f(x)|^2) <= |x|'],
    [
      '|x - x0|^2 <= 1/L^2 when k = 1',
      '|x - x0|^2 <= 1/(2*L^2) when k = 1',
      { method: 'x+ = x - (∇f(x)/|∇f(x)|)/L', proof: { conclusion: { 'normalized(0)': '1/L^2' } } },
    ],
    [
      '|x - x0|^2 <= a^2/L^2 when k = 1',
      '|x - x0|^2 <= a^2/(2*L^2) when k = 1',
      {
        method: 'any v: |v - ∇f(x)| <= a; x+ = x + (v - ∇f(x))/L',
        proof: { conclusion: { 'absolute-error(0)': '1/L^2' } },
      },
    ],
    [
      '|x - x*|^2 <= diam^2 when k = 1',
      '|x - x*|^2 <= diam^2/2 when k = 1',
      { assumes: SET, method: 'x+ = prox(h/L, x - ∇f(x)/L)', proof: { conclusion: { 'diameter(x, x*)': '1' } } },
    ],
    ['f(x0) - f(x) = 3*L/2*|x0|^2 when k = 1', 'f(x0) - f(x) = L*|x0|^2 when k = 1', { assumes: ['falling(L)'] }],
    ['|m|^2 <= 0 when k = 0', '|m|^2 <= 0 when k = 1', { method: 'm0 = 0; m+ = m + ∇f(x); x+ = x - m/L' }],
    ['0 <= |x - x0|^2 when k = 1', '|x - x0|^2 <= 0 when k = 1', { method: 'u ~ normal; x+ = x + u' }],
    [
      '|x - x*|^2 <= R^2 when k = 0',
      '2*|x - x*|^2 <= R^2 when k = 0',
      { where: ['|x_0 - x*| <= R'], proof: { conclusion: { 'bound(R)': '1' } } },
    ],
    ['1/L <= eta_k', '2/L <= eta_k', { method: 'x_{k+1} = x_k - eta_k*∇f(x_k)', where: ['1/L <= eta_k <= 2/L'] }],
    ['|y - x0|^2 <= 0 when k = 2', '|y - x|^2 <= 0 when k = 2', { method: 'y0 = x0; y+ = y; x+ = x - ∇f(y)/L' }],
    [
      'gap <= Delta when k = 0',
      'gap <= Delta/2 when k = 0',
      { assumes: ['smooth(D)', 'minimizer'], method: 'x+ = x - ∇f(x)/D', proof: { conclusion: { D: '0' } } },
    ],
    ['sum_{i=1}^{m} |x|^2 = 2*b*|x|^2', 'sum_{i=1}^{m} |x|^2 = b*|x|^2', { parameters: { b: '1..5', m: '2*b' } }],
  ])('%s, but not %s', (truth, falsehood, changes = {}) => {
    const accepted = verdict({ ...changes, claim: truth });
    const rejected = verdict({ ...changes, claim: falsehood });
    expect(accepted).toBe('proved');
    expect(rejected).toMatch(/^the conclusion/);
  });
});
