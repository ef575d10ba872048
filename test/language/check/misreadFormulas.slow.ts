/** Formulas that were once misread: each gives the value computed by hand, or is refused with a hint. */

import { on } from 'boundlab';
import { quadratic } from 'boundlab/scenarios';
import { describe, expect, it } from 'vitest';
import { check } from '../../../src/api/check.ts';
import { simulateTestCase } from '../../../src/api/experiments/simulateTestCase.ts';
import { worstCase } from '../../../src/api/worstCase.ts';
import { BoundlabError } from '../../../src/common/errors.ts';
import { formulaText } from '../../../src/language/print/formula.ts';
import { assumption } from '../../../src/model/problems/assumption.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import type { TestText } from '../../support/stated.ts';

type Spec = Partial<TestText>;
/** A label, and a function that evaluates one side of a claim. */
type Input = readonly [label: string, evaluate: () => number | undefined];

const tex = String.raw;
const CONVEX = ['convex', 'smooth(L)', 'minimizer'];
const STRONGLY_CONVEX = ['strongly-convex(mu)', 'smooth(L)', 'minimizer'];
const GD = 'x+ = x - 0.25*∇f(x)';
const SPECTRUM = [2, 1, 0.5];
const START = [1, -2, 3];

const total = (terms: readonly number[]): number => terms.reduce((sum, term) => sum + term, 0);
const iterate = (k: number): number[] => START.map((start, i) => start * (1 - SPECTRUM[i] / 4) ** k);
const square = (k: number): number => total(iterate(k).map((entry) => entry ** 2));
const gap = (k: number): number => total(iterate(k).map((entry, i) => (SPECTRUM[i] * entry ** 2) / 2));

const define = (spec: Spec) => theorem(spec as never);

function evaluate(spec: Spec, side: 'left' | 'right', k?: number): number | undefined {
  const { rows } = simulateTestCase(define(spec), { tight: true });
  return rows.find(({ at }) => at.k === k)!.claims[0]?.[side];
}

const label = (formula: string, spec?: object): string => (spec ? `${formula} with ${JSON.stringify(spec)}` : formula);

/** The right side after 3 steps of gradient descent on x_1^2 + x_2^2/2 + x_3^2/4 from (1, -2, 3), so that L = 2. */
function onRun(claim: string, spec?: Spec): Input {
  const tried = on(quadratic({ spectrum: SPECTRUM, start: START }), { T: 4 });
  return [
    label(claim, spec),
    () => evaluate({ assumes: STRONGLY_CONVEX, method: GD, claim, examples: tried, ...spec }, 'right', 3),
  ];
}

/** A quantity after k steps on a user-defined function, from (1, 2, 3). */
function onFunction(f: string, quantity: string, k: number, spec?: Spec): Input {
  const whole = { method: GD, claim: `${quantity} <= 1`, ...spec, where: { 'f(x)': f, ...spec?.where } };
  return [
    label(`${quantity} on f = ${f}`, spec),
    () => evaluate({ examples: on({ x0: [1, 2, 3], T: 3 }), ...whole }, 'left', k),
  ];
}

/** An expression in A = [[1, 2], [3, 4]], u = (1, -2), v = (3, 5) and T = 2. */
function onData(formula: string, where?: Spec['where']): Input {
  const parameters = { n: '2..2', A: '[-9, 9]^(n x n)', u: '[-9, 9]^n', v: '[-9, 9]^n', T: '0..5' };
  // biome-ignore format: a matrix on one line
  const tried = on({ A: [[1, 2], [3, 4]], u: [1, -2], v: [3, 5], T: 2 });
  return [
    label(`${formula} on data`, where),
    () => evaluate({ parameters, where, claim: `-|u| <= ${formula}`, examples: tried }, 'right'),
  ];
}

function expectRefusal(attempt: () => unknown, message: string): void {
  expect(attempt).toThrow(BoundlabError);
  expect(attempt).toThrow(message);
}

function evaluates(...cases: (readonly [Input, number])[]): void {
  for (const [[name, value], expected] of cases)
    it(`evaluates ${name}`, () => expect(value()).toBeCloseTo(expected, 10));
}

function refuses(message: string, ...inputs: Input[]): void {
  for (const [name, value] of inputs) it(`refuses ${name}`, () => expectRefusal(value, message));
}

const HALF_SQUARE = '|x|^2/2';
const DOUBLING = { w_0: '1', 'w_{t+1}': '2*w_t' };

describe('an inner product as a divisor', () => {
  evaluates([onData("u'*v/(v'*v)"), -7 / 34], [onData('1/2 u^\\top u'), 2.5]);
  refuses('needs parentheses', onData("u'*v/v'*v"), onData('1/u^\\top u'), onData('1/u·u'), onData("1/u'*A*u"));
});

describe('a maximum over pairs', () => {
  evaluates([onData('max_{1 <= i < j <= n} (v_j - v_i)'), 2]);
});

describe('abs', () => {
  evaluates(
    [onFunction(HALF_SQUARE, 'x[1]', 1, { method: 'x+ = x - 0.25*∇f(x)/(abs(∇f(x)) + 1)' }), 0.875],
    [onRun('gap <= |abs(x)|_1'), 2.978515625],
    [onRun('gap <= V', { where: { V: '<abs(x), x>' } }), total(iterate(3).map((entry) => entry * Math.abs(entry)))],
    [onRun('gap <= abs(f(x) - 3)'), 3 - gap(3)],
    [onFunction('<abs(x), x>', 'f(x)', 0), 14],
    [onFunction('|x/(abs(x) + 1)|', 'f(x)', 0), Math.hypot(1 / 2, 2 / 3, 3 / 4)],
    [onFunction(HALF_SQUARE, '|x/(abs(x) + 1)|', 0), Math.hypot(1 / 2, 2 / 3, 3 / 4)],
    [onFunction('sum_i abs(x_i - 2)', 'x[1]', 1), 1.25],
    [onData('|abs(u)|_1'), 3],
  );
  refuses('is a vector of size d, but a number is needed', onRun('abs(x - x*) <= D'), onRun('gap <= abs(∇f(x))^2'));
});

describe('logarithms and arguments', () => {
  evaluates(
    [onRun('gap <= log_L(8)'), 3],
    [onRun('gap <= 1/log_L(8)'), 1 / 3],
    [onRun('gap <= c', { where: { c: 'log_L(8)' } }), 3],
    [onRun(tex`gap \le \log_{10} 1000`), 3],
    [onRun('gap <= log₂(8)'), 3],
    [onRun('gap <= |x|^2', { method: 'x+ = x - log_b(2)*∇f(x)', parameters: { b: '16' } }), square(3)],
    [onFunction('|x|^2 + log_b(8)', 'f(x)', 0, { parameters: { b: '2' } }), 17],
    [onFunction(HALF_SQUARE, 'log_b(8)*f(x)', 0, { parameters: { b: '2' } }), 21],
    [onData('log_n(8)'), 3],
  );
  refuses('Write the logarithm to base b as log_b(x)', onFunction('|x|^2 + log(8, 2)', 'f(x)', 0));
  refuses('sqrt takes 1 argument', onRun('gap <= |sqrt(x, x)|'), onData('|sqrt(u, v)|'));
  refuses('sign takes 1 argument', onData('|sign(u, v)|'));
  refuses('mod takes 2 arguments', onFunction('|x|^2 + mod(8)', 'f(x)', 0));
  refuses('max takes at least 2 arguments', onFunction('max(x)', 'f(x)', 0));
  refuses('exp takes no subscript', onRun('gap <= exp_L(1)'));
  refuses('f takes 1 argument', onFunction(HALF_SQUARE, 'f(x, x)', 0));
  refuses('"i" is not defined', onFunction(HALF_SQUARE, 'f_i(x)', 0));

  it('refutes a bound that is false because of the base', () => {
    const spec = { assumes: CONVEX, method: 'x+ = x - ∇f(x)/L', parameters: { b: '16' } };
    const { claims } = check(define({ ...spec, claim: 'gap <= log_b(2)*L*D^2' }), { quick: true });
    expect(claims[0].verdict).toBe('violated');
  });

  it('uses the base in a worst case', () => {
    const spec = { assumes: CONVEX, method: 'x+ = x - log_b(2)*∇f(x)/L', parameters: { b: '4' } };
    const { value } = worstCase(define({ ...spec, claim: 'gap <= L*D^2' }), { steps: 3, valueOnly: true });
    // L D^2/(4 k h + 2) with h = 1/2 (Drori and Teboulle 2014)
    expect(value).toBeCloseTo(1 / 8, 5);
  });
});

describe('norms and literals', () => {
  evaluates(
    [onData('10^-0.5'), 10 ** -0.5],
    [onRun('gap <= 10^{-1.5}'), 10 ** -1.5],
    [onFunction('|x|^2*10^-0.5', 'f(x)', 0), 14 * 10 ** -0.5],
    [onRun('gap <= |[L, 2*L]|'), Math.sqrt(20)],
    [onRun('gap <= |[x[1], x[3]]|^2'), square(3) - iterate(3)[1] ** 2],
    [onData('|u|_10^2'), (1 + 2 ** 10) ** 0.2],
    [onFunction('|x|_p', 'f(x)', 0, { parameters: { p: '3' } }), 36 ** (1 / 3)],
  );
  refuses('this is not a norm', onRun('gap <= |L|_0'));
  refuses('|x|_A with a square matrix', onData('|u|_u'));
});

describe('user-defined functions', () => {
  const a = { parameters: { a: '2' } };
  evaluates(
    [onFunction('sum_i abs(x_i - a)', 'f(x)', 0, a), 2],
    [onFunction('sum_i |x_i - a|', 'f(x)', 0, a), 2],
    [onFunction('|x|^2*|a|', 'f(x)', 0, a), 28],
    [onFunction('|x|^2 + |sum_i x_i - a|', 'f(x)', 0, a), 18],
    [onFunction('|x|^2 + |c - b|', 'f(x)', 0, { parameters: { b: '3', c: '2' } }), 15],
    [onFunction('|c - b|^2 + |x - c|^2', 'f(x)', 0, { parameters: { b: '3', c: '2' } }), 3],
    [onFunction('|c - b|^2 + |x - c|^2', 'f(x)', 0, { parameters: { b: '3', c: '{2}^d' } }), 5],
    [onFunction('|x|^2 + |c|^2', 'f(x)', 0, { parameters: { c: '{2}^d' } }), 26],
    [onFunction('sum_i (x_i > 1)*x_i', 'f(x)', 1), 1.75 + 2.75],
    [onFunction(HALF_SQUARE, '|x^k|', 2), Math.sqrt(14) * 0.75 ** 2],
    [onFunction(HALF_SQUARE, 'abs(x[1])', 1), 0.75],
  );
  evaluates(
    [onFunction(HALF_SQUARE, 'min_{j<=T} |x_j|', 3), Math.sqrt(14) * 0.75 ** 3],
    [onFunction(HALF_SQUARE, 'sum_{j<k-1} |x_j|', 3), Math.sqrt(14) * 1.75],
    [onFunction(HALF_SQUARE, '|x_1|^2', 3), 14 * 0.75 ** 2],
    [onFunction(HALF_SQUARE, '|x_1 - x_0|', 3), Math.sqrt(14) / 4],
    [onFunction(HALF_SQUARE, '|x_T|', 3), Math.sqrt(14) * 0.75 ** 3],
    [onFunction('(x_1^2 + x_2^2 + x_3^2)/2', '|x_1|^2', 1), 0.75 ** 2],
  );
  refuses('could be an iteration or a coordinate', onFunction(HALF_SQUARE, 'sum_{j=1}^{2} |x_j|', 3));
  refuses('the index 4 is not between 1 and 3', onFunction('sum_i (x_{i+1} - x_i)^2', 'f(x)', 0));
  refuses('from at least 4', onFunction('|x|^2 + x_4', 'f(x)', 0, { parameters: { d: '3..3' } }));
  refuses('declares a dimension d', onFunction('|x|^2 + 2*x', 'f(x)', 0, { parameters: { d: '3..3' } }));
  refuses('"x*" is not defined', onFunction('|x - x*|^2', 'f(x)', 0));
  refuses('"q" is not defined', onFunction(HALF_SQUARE, 'gap', 0, { where: { 'f*': 'q' } }));
});

describe('limits of sums', () => {
  evaluates(
    [onRun('gap <= sum_{1<=j<=k} |x_j|^2'), square(1) + square(2) + square(3)],
    [onRun('gap <= sum_{j=1}^k gap_j'), gap(1) + gap(2) + gap(3)],
    [onRun('gap <= sum_{j<k} 0.5^(k - j)*gap_j'), gap(0) / 8 + gap(1) / 4 + gap(2) / 2],
    [onFunction('sum_{i=1}^n x_i^2', 'f(x)', 0), 14],
    [onFunction(HALF_SQUARE, 'sum_{i=1}^{4} i^2', 0), 30],
    [onData('sum_{t=0}^T w_t', DOUBLING), 7],
    [onData('sum_{t=1}^T w_t', DOUBLING), 6],
    [onData('sum_{t<=T} w_{t-1}', DOUBLING), 3],
    [onData('sum_{i<=n} u_i'), -1],
  );
  evaluates(
    [onRun('gap <= sum_{j<k, j>0} |x_j|^2'), square(1) + square(2)],
    [onRun('gap <= sum_{0<j<k} |x_j|^2'), square(1) + square(2)],
    [onFunction('sum_{i<=d, i>1} x_i^2', 'f(x)', 0), 13],
    [onFunction('sum_{i=1}^n x_i^2', 'f(x)', 0, { parameters: { n: '2', d: '3..3' } }), 5],
    [onFunction('sum_k x_k^2', 'f(x)', 0), 14],
    [onData('sum_{t<=T} w_t', DOUBLING), 7],
    [onData('sum_{t<T} w_t', DOUBLING), 3],
    [onData('max_{t<=T} w_t', DOUBLING), 4],
    [onData('mean_{t<T} w_t', DOUBLING), 1.5],
  );
  refuses(
    'whether j starts at 0 or at 1',
    onData('sum_{j<T} 1/(j + 1)'),
    onFunction(HALF_SQUARE, 'sum_{j<3} 1/(j + 1)', 0),
  );
  refuses(
    'must be a single symbol',
    onRun('gap <= sum_{2*j<k} |x_j|^2'),
    onRun('gap <= max_{|u| <= D} f(x + u)'),
    onData('max_{|w| <= 1} <w, u>'),
  );
  refuses('where the upper limit ends', onRun('gap <= sum_{j=0}^k-1 |x_j|^2'));
});

describe('scope', () => {
  evaluates(
    [onData('exp(u_1)/(sum_j exp(u_j))*v_1'), (3 * Math.E) / (Math.E + Math.exp(-2))],
    [onData('(prod_i v_i)*prod_j u_j'), -30],
    [onData('prod_i (v_i*prod_j u_j)'), 60],
    [onRun('gap <= prod_{j<k} (1 - 0.5/(j + 1))*Delta'), (1 / 2) * (3 / 4) * (5 / 6) * gap(0)],
    [onData('1/sum_j u_j*v_j'), -1 / 7],
    [onData('sum_i v_i*sum_j u_j'), -8],
    [onData('max_i sum_j A_ij*v_i'), 35],
    [onRun('gap <= max_{j<=k} (gap_j*L)'), 2 * gap(0)],
    [onRun('gap <= 1/2 |x|^2'), square(3) / 2],
    [onRun('gap <= |1/L x|^2'), square(3) / 4],
  );
  refuses(
    'whether this factor is inside the sum, product, minimum or maximum',
    onData('exp(u_1)/sum_j exp(u_j)*v_1'),
    onData('prod_i v_i * prod_j u_j'),
    onData('prod_i v_i * prod_i u_i'),
    onData('prod_i (v_i + 1)/2'),
    onData('1/prod_i (v_i + 1)*2'),
    onData('max_i u_i*u_2/2'),
    onData('√sum_j v_j*v_1'),
    onRun('gap <= 1/sum_{j<k} gap_j*L'),
  );
  refuses(
    'Write a/(b*c)',
    onRun('gap <= 1/L|x|'),
    onRun('gap <= 1/2√L'),
    onRun('gap <= 1/L f(x)'),
    onFunction('1/2x^2', 'f(x)', 0),
  );
  refuses('Write √(a*b) or √(a)*b', onRun('gap <= √2L'));
  evaluates(
    [onRun('gap <= L^k (1 + L)'), 8 * 3],
    [onRun('gap <= L^-k (1 + L)^2'), 9 / 8],
    [onRun('gap <= √L (k + 1)'), Math.SQRT2 * 4],
    [onRun('gap <= L^min(k, 2)'), 4],
    [onData('u^T (u + v)'), 5 - 7],
    [onData('(u + v)^T(u - v)'), 5 - 34],
  );
  refuses('whether this factor is part of the exponent', onRun('gap <= L^k(1 + L)'));
  refuses('where the argument of sqrt ends', onRun('gap <= √L(k + 1)'));
});

describe('transposes and dots', () => {
  evaluates(
    [onData("tr(A'*A)"), 30],
    [onData('tr(A^(T))'), 29],
    [onData('v_1^T'), 9],
    [onData('|A·u|'), Math.hypot(3, 5)],
    [onRun('gap <= |L·x|²'), 4 * square(3)],
  );
  refuses("Write A' for the transpose", onData('tr(A^T*A)'), onData('tr(A^{-T})'));
  evaluates(
    [onData('u^T v'), -7],
    [onData(tex`|u \cdot v|`), 7],
    [onFunction(HALF_SQUARE, 'x[1]', 1, { method: 'x+ = x - 0.25*∇f(x)/(∇f(x)^T ∇f(x))' }), 1 - 0.25 / 14],
    [onFunction(HALF_SQUARE, 'x[1]', 1, { method: ['m = ∇f(x)', 'x+ = x - m/(m·m)'] }), 1 - 1 / 14],
    [onFunction('c^T x', 'f(x)', 0, { parameters: { c: '{2}^d', T: '3' } }), 12],
    [onFunction('|x·x|', 'f(x)', 0), 14],
    [onFunction(HALF_SQUARE, '|x·x|', 0), 14],
    [onRun('gap <= x^T x'), square(3)],
    [onRun('gap <= xᵀx'), square(3)],
    [onRun(tex`gap \le x^\top x`), square(3)],
    [onRun('gap <= |m·m|', { method: [GD, 'm0 = 0', 'm+ = x'] }), square(2)],
  );
});

describe('steps', () => {
  evaluates(
    [onRun('gap <= 0.5^{t+1}', { parameters: { t: '5' } }), 0.5 ** 6],
    [onRun('gap <= c', { parameters: { t: '5', c: '0.5^{t+1}' } }), 0.5 ** 6],
    [onRun('gap <= |x|^2', { method: 'x+ = x - 0.5^{t+1}*∇f(x)', parameters: { t: '1' } }), square(3)],
    [onRun('gap <= |x|^2', { method: 'x^{t+1} = x^t - 0.25*∇f(x^t)' }), square(3)],
  );
  evaluates(
    [onRun('gap+ <= gap_{k-1}'), gap(1)],
    [onRun('gap+ <= gap-'), gap(1)],
    [onRun('gap+ <= gap when gap_{k-1} > 0'), gap(2)],
    [onRun('gap <= |x^1|^2'), square(1)],
    [onRun('gap <= |x^{k-2}|^2'), square(1)],
  );
});

describe('expectations', () => {
  refuses('Write E[z^2] or E[z]^2', onData('E(z)^2', { z: '~ 1..2' }), onRun('E(gap)^2 <= D'));
  refuses(
    'this function of an expectation is not supported',
    onRun('|E[x] - x*|^2 <= D^2'),
    onFunction(HALF_SQUARE, '|E[x]|', 0),
  );
});

describe('the brackets of a claim', () => {
  refuses(
    'takes one argument',
    onRun('P[gap <= Delta, gap <= 0] >= 0.9'),
    onRun('sup[gap, dist] <= Delta'),
    onRun('min[c, b] sup[gap] <= Delta'),
  );
  refuses('takes no subscript', onRun('P_i[gap <= Delta] >= 0.9'));
  refuses('the range of j', onRun('sup_j[gap] <= Delta'));
  refuses('cannot have a lower limit', onRun('P[for all k >= 2: gap <= Delta] >= 0.9'));
  refuses('this is not a worst case', onRun('min[c]/sup[gap] <= Delta'));
});

describe('names', () => {
  for (const name of ['s', 'q', 'v', 'lambda', 'S', 'step'])
    evaluates([onFunction(`${name}*|x|^2`, `${name}*f(x)`, 0, { parameters: { [name]: '2' } }), 56]);
  evaluates(
    [onRun('gap <= c_1*eta_0*eta_max', { parameters: { c1: '2', eta0: '3' }, where: { etaMax: '5' } }), 30],
    [onRun('gap+ <= 2*lambda', { where: { lambda: '3' } }), 6],
    [onRun('gap <= 2kappa', { parameters: { kappa: '3' } }), 6],
    [onRun('gap <= 1e3*e3', { where: { e3: '2' } }), 2000],
    [onRun('gap <= floor*floor(2.5)', { where: { floor: '3' } }), 6],
    [onFunction(HALF_SQUARE, '|∇f(x)| + gradNorm', 0, { parameters: { gradNorm: '3' } }), Math.sqrt(14) + 3],
    [onRun('gap+ <= gap', { where: { gap: 'f(x) - f*' } }), gap(2)],
    [onRun('gap <= e^2'), Math.exp(2)],
    [onRun('gap <= c', { where: { c: 'e' } }), Math.E],
    [onRun('gap <= e^2', { parameters: { e: '3' } }), 9],
  );
  refuses('exp(a) for e^a', onRun('gap <= gap', { method: 'x^{k+1} = x^k - 0.25*(∇f(x^k) - e^k)' }));
  evaluates(
    [onData('log(4)', { 'log(w)': '7' }), 7],
    [onRun('gap <= c_1', { parameters: { c_1: '2' } }), 2],
    [onRun('gap <= eta_max', { where: { eta_max: '2' } }), 2],
    [onRun('gap <= |n*x|', { parameters: { n: '5' } }), 5 * Math.sqrt(square(3))],
    [
      onRun('gap <= sum_{j<k} c*gap_j', { parameters: { j: '7' }, where: { c: 'j' }, symbols: { j: 'a weight [1]' } }),
      7 * (gap(0) + gap(1) + gap(2)),
    ],
  );
  evaluates([onRun('gap <= pi', { parameters: { pi: '0.3' } }), 0.3]);
  refuses('both a parameter and a definition', onRun('gap <= c', { parameters: { c: '2' }, where: { c: '3' } }));
  it('lets a parameter win over the initial value of a measure', () => {
    const spec = {
      assumes: CONVEX,
      method: 'x+ = x - ∇f(x)/L',
      parameters: { stepSquared0: '3' },
      claim: 'stepSquared <= stepSquared0',
    };
    expect(simulateTestCase(define(spec), { set: { T: 1 } }).rows[1].claims[0]!.right).toBe(3);
  });
  refuses('"constructor" is not defined', onRun('gap <= constructor'));
  refuses('stores its step size', onRun('gap <= step'));

  it('does not take e for a constant of an assumption', () => {
    const growth = assumption({ axis: 'objective', definition: 'growth', holds: '|∇f(x)| <= e^2*G' });
    expect(growth.constants?.map(({ symbol }) => symbol)).toEqual(['G']);
  });
});

describe('composite objectives', () => {
  const leftSide = (left: string): string =>
    formulaText(
      define({ assumes: [...CONVEX, 'composite'], method: 'x+ = prox(h/L, x - ∇f(x)/L)', claim: `${left} <= L*D^2` })
        .claims[0].left,
    );

  it.each([
    'f(x) + h(x) - f*',
    'f(x) + h(x) - f(x*) - h(x*)',
    'f(x) + h(x) - h(x*) - f(x*)',
    'f(x) + h(x) - (f(x*) + h(x*))',
  ])('reads %s as the gap', (left) => expect(leftSide(left)).toBe('gap'));

  it('keeps f(x*) apart from the minimum of f + h', () => expect(leftSide('f(x) - f(x*)')).toBe('f(x_k) - f(x*)'));

  it.each(['f(x) - f*', 'f(x0) - f*'])('refuses %s', (left) =>
    expectRefusal(() => leftSide(left), 'f* is the minimum of f + h here'),
  );
});

describe('asymptotic notation', () => {
  refuses(
    'Elsewhere, write the constant',
    ...['gap <= D*O(1/k)', 'O(1/k) <= gap', 'gap = o(1)'].map((claim) => onRun(claim)),
    onRun('gap <= c', { where: { c: 'O(1/k)' } }),
  );
  refuses('only in a theorem about a method', onData('O(1/n)'));
  evaluates([onData('Theta(2)', { 'Theta(w)': 'w^2' }), 4]);
  it.each([
    ...['gap = O(1/k)', 'gap <= O(1/k)', 'gap ∈ O(1/k)', 'gap = 𝒪(1/k)', 'gap ≲ 1/k'].map((claim) => [claim, 'O']),
    ...['f(x) <= f* + O(1/k)', tex`gap \le \mathcal{O}\left(1/k\right)`].map((claim) => [claim, 'O']),
    ...['gap = Õ(1/k)', 'gap = O\u0303(1/k)'].map((claim) => [claim, 'Õ']),
    ...[tex`gap = \tilde{\mathcal{O}}(1/k)`, tex`gap = \widetilde{O}(1/k)`].map((claim) => [claim, 'Õ']),
    ['gap = Θ(1/k)', 'Θ'],
  ])('reads %s as a claim with %s', (claim, notation) =>
    expect(define({ assumes: CONVEX, method: GD, claim }).asymptoticClaims).toMatchObject([{ notation }]),
  );
  it('refuses a subscript', () =>
    expect(() => define({ assumes: CONVEX, method: GD, claim: 'gap = O_{L,D}(1/k)' })).toThrow(BoundlabError));
});

describe('other conventions for the iteration index', () => {
  const checked = (method: string) =>
    check(define({ assumes: CONVEX, method, claim: 'gap <= L*D^2/2' }), { quick: true });
  it.each(['x+ = x - ∇f(x)/(L*k)', 'w_{t+1} = w_t - 1/(L*sqrt(t))*∇f(w_t)'])('refuses the first step of %s', (method) =>
    expectRefusal(() => checked(method), 'counted from 0'),
  );
  it('accepts a division by k whose infinity is absorbed', () =>
    expect(checked('x+ = x - min(1, 1/k)*∇f(x)/L').verdict).toBe('holds'));

  const INDEXED = { method: 'x_{t+1} = x_t - 0.25*∇f(x_t)' };
  evaluates(
    [onRun('gap <= L*|x_1 - x*|^2'), 2 * square(1)],
    [onRun('f(x_k) <= f(x_1)'), gap(1)],
    [onRun('f(x_t) <= f(x_1)', INDEXED), gap(0)],
    [onRun('f(x_t) <= f(x_1) + 0*f(x_0)', INDEXED), gap(1)],
    [onRun('f(x_t) <= f(x_1)', { ...INDEXED, notation: { first: 0 } }), gap(1)],
    [onRun('f(x_t) <= f(x_1) + Delta', { method: ['m_1 = 0', 'm_{t+1} = x_t', INDEXED.method] }), 2 * gap(0)],
    [onRun('f(x_t) - f* <= t*Delta', { notation: { first: 1 } }), 4 * gap(0)],
  );
  refuses('notation: { first: 1 }', onRun('f(x_1) - f* <= L*D^2', INDEXED));

  it('tests a claim about x_T in the last iteration only', () => {
    const examples = on(quadratic({ spectrum: SPECTRUM, start: START }), { T: 4 });
    const { rows } = simulateTestCase(
      define({ assumes: CONVEX, method: GD, claim: 'f(x_T) - f* <= L*D^2/T', examples }),
      {
        tight: true,
      },
    );
    expect(rows.map(({ claims }) => claims[0]?.left)).toEqual([
      ...Array(4).fill(undefined),
      expect.closeTo(gap(4), 10),
    ]);
  });
});

describe('the counter as the index of a sum', () => {
  const atEnd = (left: string, spec?: Spec): Input => {
    const examples = on(quadratic({ spectrum: SPECTRUM, start: START }), { T: 3 });
    return [
      label(left, spec),
      () => evaluate({ assumes: CONVEX, method: GD, claim: `${left} <= T*Delta`, examples, ...spec }, 'left', 3),
    ];
  };
  evaluates(
    [atEnd('sum_{k<T} gap'), gap(0) + gap(1) + gap(2)],
    [atEnd('min_{k<T} f(x+) - f*'), gap(3)],
    [atEnd('sum_{k<T} c*gap_k', { where: { c: '1/(k + 1)' } }), gap(0) + gap(1) / 2 + gap(2) / 3],
    [atEnd('sum_{k=1}^T k*gap', { notation: { first: 1 } }), gap(0) + 2 * gap(1) + 3 * gap(2)],
  );
  refuses('do not depend on j', onRun('gap <= sum_{j<k} gap'));
  refuses('but not about both', onRun('sum_{j=k}^{T-1} gap_j <= Delta'), onRun('k*gap_T >= T*gap_T'));
});

describe('the first iterations of a claim', () => {
  it.each([
    ['mean_{j=1}^k gap_j', 1],
    ['min_{j<k} gap_j', 1],
    ['min_{1<j<k} gap_j', 3],
    ['sum_{j=k-2}^k gap_j', 2],
    ['sum_{j<k} gap_j', 0],
  ])('are skipped until %s has all its terms', (right, first) => {
    const examples = on(quadratic({ spectrum: SPECTRUM, start: START }), { T: 4 });
    const { rows } = simulateTestCase(define({ assumes: CONVEX, method: GD, claim: `gap <= ${right}`, examples }), {
      tight: true,
    });
    expect(rows.findIndex(({ claims }) => claims[0])).toBe(first);
  });
  refuses(
    'is before the start',
    onRun('gap <= sum_{j=0}^{k} gap_{j-2}'),
    onRun('gap <= sum_{j=0}^{k} gap_j', { notation: { first: 1 } }),
  );
  evaluates([onRun('f(x_t) <= f(x_1)', { method: 'x_t = x_{t-1} - 0.25*∇f(x_{t-1})' }), gap(1)]);
});

describe('a name with two meanings', () => {
  const ADAGRAD = 'b+ = b + |∇f(x)|^2; x+ = x - ∇f(x)/sqrt(b+)';
  const SUPERSCRIPTS = 'x^{k+1} = x^k - 0.25*∇f(x^k)';
  refuses(
    'the theorem also declares',
    onRun('gap <= Delta', { method: ADAGRAD, parameters: { b0: '9' } }),
    onRun('gap <= Delta', { method: ADAGRAD, where: { b_0: '9' } }),
    onRun('gap <= Delta', { method: ADAGRAD, parameters: { b: '9' } }),
  );
  refuses(
    'a method cannot call g',
    onRun('gap <= Delta', { method: 'x+ = x - 0.1*g(x)', where: { 'g(u)': '2*∇f(u)' } }),
  );
  refuses(
    'or a product with the number',
    onRun('gap <= Delta', { method: 'g = 0.1; x+ = x - g(x - x0/2)' }),
    onRun('gap <= Delta', { method: 'x+ = x - d(∇f(x))', parameters: { d: '0.1' } }),
  );
  refuses('an iteration or an exponent', onRun('gap <= f(x^2)', { method: SUPERSCRIPTS }));
  refuses(
    'or the value of eta in an iteration',
    onRun('gap <= Delta', { method: 'x+ = x - eta(k)*∇f(x)', where: { eta: '0.2/(k + 1)' } }),
  );
  refuses('is part of the exponent', onRun('gap <= 0.5^k(k + 1)*Delta'));
  refuses(
    'would start at 0 and stay there',
    onRun('gap <= Delta', { method: 's+ = min(s, 1/(k + 3)); x+ = x - s+*∇f(x)' }),
  );
  evaluates(
    [onRun('gap <= V^{k-1}', { method: SUPERSCRIPTS, where: { V: '2*gap' } }), 2 * gap(2)],
    [onRun('gap <= 0.5^k (k + 1)'), 0.5],
    [onRun('gap <= √L (k + 1)'), 4 * Math.SQRT2],
    [onRun('gap <= ∇f(x)^T (x - x*)'), 2 * gap(3)],
  );
});

describe('indices that could be taken for arithmetic', () => {
  refuses('whether this is an entry or a row', onData('sum_{j=1}^{n} |A_{1j}|'));
  evaluates(
    [onData('sum_{j=1}^{n} |A_{1,j}|'), 3],
    [onRun('gap <= |x[1] - x*[1]|'), 1 / 8],
    [onRun('gap <= |x[1] - x-[1]|'), 1 / 8],
    [onRun('gap <= f(x^{(2)}) + f(x^{(0)})'), gap(2) + gap(0)],
    [onRun('gap <= sum_{j<=k} gap_{j-1}'), gap(0) + gap(1) + gap(2)],
    [onRun('gap <= min_{j<=k} (gap_{j-1} - gap_j)'), gap(2) - gap(3)],
  );
  refuses('an iteration or an exponent', onRun('gap <= f(x^0) + f(x^2)'));
  refuses('is not supported', onRun('gap <= f(x^{2k})', { method: 'x^{k+1} = x^k - 0.25*∇f(x^k)' }));
});

describe('a symbol with two plausible roles', () => {
  const method = 'x_{t+1} = x_t - 0.25*∇f(x_t)';
  refuses(
    'the iterate or any point',
    onRun('f(x_{t+1}) <= f(x)', { method }),
    onRun('f(x) <= f(x_0)', { method, where: ['x ∈ X'] }),
    onRun('f(x_k) <= f(x)', { method: 'x+ = x - 0.25*∇f(x)' }),
    onRun('f(x_T) <= f(x)', { method: 'x+ = x - 0.25*∇f(x)', where: ['x ∈ ℝ^d'] }),
    onRun('V <= 1', { method: 'x+ = x - 0.25*∇f(x)', where: { V: 'f(x_k) - f(x)' } }),
    onRun('V_t <= 1', { method, where: ['V_t = f(x_{t+1}) - f(x)'] }),
    onRun('R <= 1', { method, where: ['x ∈ ℝ^d', 'R = f(x_T) - f(x)'] }),
    onRun('f(x_T) <= f(x) for all x', { method, assumes: [], where: { 'f(x)': '|x|^2' } }),
    onRun('R <= 1 for all x', { method, where: ['R = f(x_T) - f(x)'] }),
  );
  evaluates([onRun('f(x) <= f(x_{k-1})', { method: 'x+ = x - 0.25*min(1, k + 1)*∇f(x)' }), gap(2)]);
  evaluates([onRun('gap <= gap', { method: "x_{t+1} = x_t - 0.25*F'(x_t)" }), gap(3)]);
});
