/**
 * Tests methods that are systems of indexed equations: their values against plain loops, their readings and their
 * errors.
 */

import { describe, expect, it } from 'vitest';
import { BoundlabError } from '../../../../src/common/errors.ts';
import { soleSymbol } from '../../../../src/language/ir/formula.ts';
import { drawTestCase } from '../../../../src/model/simulation/cases/generateTestCase.ts';
import { scenarioCombinations } from '../../../../src/model/simulation/cases/scenarioCombinations.ts';
import { prepare } from '../../../../src/model/simulation/run/prepareRuns.ts';
import { buildSetup } from '../../../../src/model/simulation/setup/buildSetup.ts';
import { seededStreams } from '../../../../src/numerics/random.ts';
import { floatField } from '../../../../src/numerics/spaces/float64.ts';
import { formulasIn, tableRows } from '../../../docs/pages.ts';
import { roundTripChanges } from '../../../support/roundTrip.ts';
import { stated, type TestText } from '../../../support/stated.ts';
import { verdictWithoutSearch } from '../../../support/verdictWithoutSearch.ts';

const tex = String.raw;
const SMOOTH = ['smooth(L)', 'minimizer'];
const SUM = ['finite-sum(n)', 'smooth(L)@each', 'minimizer'];
const NOISY = [...SMOOTH, 'unbiased', 'bounded-variance(s)'];
const INNER = 'y_{k,0} = x_k; y_{k,j+1} = y_{k,j} - ∇f(y_{k,j})/L; x_{k+1} = y_{k,2}';
const BASE = { assumes: SMOOTH, method: INNER, claim: 'f(x_k) <= f(x_0)' };

/** Runs a theorem on a generated problem, and returns the left side in each row with the oracles of that problem. */
function run(text: Partial<TestText>, scenario = '', index = 0) {
  const underTest = stated({ ...BASE, ...text });
  expect(underTest.theorem.system).toBeDefined();
  const combination = scenarioCombinations(underTest).find(({ name }) => name.includes(scenario))!;
  const testCase = drawTestCase(underTest, combination, 1, index, [3, 3]);
  const { rows, scope } = prepare(underTest, testCase, 'float64').run(seededStreams('systems'));
  const { start, objective, components } = buildSetup(underTest, testCase.instance).problem!;
  const gradient = (x: readonly number[], i?: number): number[] => {
    const out = [...x];
    (i === undefined ? objective! : components![i]).inArithmetic!(floatField).gradient(x as never, out as never);
    return out;
  };
  const values = rows.map((row) => row[soleSymbol(underTest.theorem.claims[0].left)!] as number);
  return { values, start, gradient, ...(scope as unknown as { L: number; n: number }) };
}

const step = (x: readonly number[], by: number, g: readonly number[]): number[] => x.map((xi, i) => xi - by * g[i]);

describe('the iterates', () => {
  const claim = 'x_k[1] <= 1';

  it.each(['i_k ∈ 1..n; c_k = 1', 'i_k ~ 1..n; c_k ~ bernoulli(0.9)'])(
    'are the same if the finite sum is a formula: %s',
    (choices) => {
      const method = `${choices}; x_{k+1} = x_k - c_k*∇f_{i_k}(x_k)/L`;
      const where = ['f(x) = 1/n*sum_{i=1}^n f_i(x)'];
      const named = run({ assumes: ['smooth(L)@each', 'finite-sum(n)'], method, claim });
      expect(run({ assumes: ['smooth(L)@each'], where, method, claim }).values).toEqual(named.values);
    },
  );

  it('of an inner loop over the components are those of a plain loop', () => {
    const method = 'y_{k,0} = x_k; y_{k,i} = y_{k,i-1} - ∇f_i(y_{k,i-1})/L, i = 1..n; x_{k+1} = y_{k,n}';
    const { values, start, gradient, L, n } = run({ assumes: SUM, method, claim }, 'finite-sum/');
    let x = start;
    for (let i = 0; i < 3 * n; i++) x = step(x, 1 / L, gradient(x, i % n));
    expect(x[0]).not.toBeCloseTo(start[0], 3);
    expect(values[3]).toBeCloseTo(x[0], 12);
  });

  it('of workers with local steps are those of a plain loop', () => {
    const method = 'y_{i,k,0} = x_k; y_{i,k,j+1} = y_{i,k,j} - ∇f_i(y_{i,k,j})/L; x_{k+1} = mean_{i=1}^{n} y_{i,k,2}';
    const { values, start, gradient, L, n } = run({ assumes: SUM, method, claim }, 'finite-sum/');
    const local = (x: readonly number[], i: number): number[] => step(x, 1 / L, gradient(x, i));
    const ends = Array.from({ length: n }, (_, i) => local(local(start, i), i)[0]);
    expect(values[1]).toBeCloseTo(ends.reduce((a, b) => a + b) / n, 12);
  });

  it('of a rule for each coordinate use the whole previous point', () => {
    const { values, start, gradient, L } = run({ method: 'x_{k+1,i} = x_{k,i} - ∇_i f(x_k)/(i*L)', claim });
    const next = (x: readonly number[]): number[] => x.map((entry, i) => entry - gradient(x)[i] / ((i + 1) * L));
    expect(values[2]).toBeCloseTo(next(next(start))[0], 12);
  });

  it("of Newton's method on the components reach the minimizer of a quadratic", () => {
    const method = 'x_{k+1} = x_k - (mean_{i=1}^{n} ∇²f_i(x_k))^(-1)*∇f(x_k)';
    const { values } = run({ assumes: [...SUM, 'quadratic', 'strongly-convex(mu)'], method, claim: '|x_k - x*| <= 1' });
    expect(values[0]).toBeGreaterThan(1e-3);
    expect(values[1]).toBeLessThan(1e-9);
  });
});

describe('a sample', () => {
  const difference = (a: string, b: string): number =>
    run({ assumes: NOISY, method: `${INNER}; u_k = ${a} - ${b}`, claim: '|u_k| <= 1' }, 'gaussian').values[1];

  it('is shared by equal indices, and only by them', () => {
    expect(difference('∇f(x_k; ξ_{k,1})', '∇f(x_k; ξ_{k,2-1})')).toBe(0);
    expect(difference('∇f(x_k; ξ_{k,1})', '∇f(x_k; ξ_{k,2})')).toBeGreaterThan(0);
    expect(difference('∇f(x_k; ξ_k)', '∇f(x_k; ζ_k)')).toBeGreaterThan(0);
  });

  it('has only its written indices, so workers can share it', () => {
    const distance = (sample: string): number => {
      const method = `q ~ bernoulli(1/2); y_i = x - ∇f(x; ${sample})/L, i = 1..2; x+ = y_1`;
      return run({ assumes: NOISY, method, claim: '|y_1 - y_2| <= 1' }, 'gaussian').values[1];
    };
    expect(distance('ξ')).toBe(0);
    expect(distance('ξ_i')).toBeGreaterThan(0);
  });

  it.each(['', '; q_k ~ bernoulli(1/2)'])('needs the counter if the method has it%s', (line) => {
    const define = (gradient: string) => () =>
      stated({ ...BASE, assumes: NOISY, method: `x_{k+1} = x_k - ${gradient}/L${line}` });
    for (const gradient of ['∇f(x_k; ξ)', '∇f(x_k; ξ_1)', '(sum_{i=1}^{2} ∇f(x_k; z_i))', '∇f(x_k; ξ_{s_k})'])
      expect(define(gradient), gradient).toThrow('has the counter among its indices');
    for (const gradient of ['∇f(x_k; ξ_k)', '(sum_{i=1}^{2} ∇f(x_k; z_{i,k}))'])
      expect(define(gradient), gradient).not.toThrow();
  });
});

describe('an arbitrary value', () => {
  const valuesOf = (where: string[], claim: string): number[][] =>
    Array.from({ length: 30 }, (_, index) => run({ where, claim }, '', index).values);

  it('stays within its limits, and reaches both', () => {
    const delays = valuesOf(['max(k - 2, 0) <= s_k <= k', 's_k ∈ ℕ_0'], 's_k <= 9').map((values) => values[3]);
    expect([...new Set(delays)].sort()).toEqual([1, 2, 3]);
  });

  it('respects an order of its terms', () => {
    const all = valuesOf(['0 < a_k <= 1', 'a_{k+1} <= a_k'], 'a_k <= 9');
    expect(all.every((values) => values.every((a, k) => a > 0 && a <= (values[k - 1] ?? 1)))).toBe(true);
    expect(all.some((values) => values[3] < values[0])).toBe(true);
  });
});

const readingOf = (text: Partial<TestText>): string => {
  const { theorem } = stated({ ...BASE, ...text });
  expect(theorem.system).toBeDefined();
  expect(roundTripChanges(theorem), JSON.stringify(text)).toEqual([]);
  return theorem.reading().join('\n');
};

describe('the reading', () => {
  it('exists for each construct of the reference', () => {
    const methods = tableRows('docs/reference/formulas.md')('To state').flatMap(([, write]) => formulasIn(write));
    expect(methods.length).toBeGreaterThan(7);
    for (const method of methods) {
      const where = ['eta > 0', 'p ∈ [0, 1]', 'c > 0', 'tau ∈ ℕ'].filter((line) =>
        new RegExp(`\\b${line.split(' ')[0]}\\b`).test(method),
      );
      readingOf({
        assumes: method.includes('W') ? [...SMOOTH, 'doubly-stochastic'] : SMOOTH,
        method,
        where,
        claim: 'f(x_0) >= f*',
      });
    }
  });

  it.each([
    [
      [
        'a_k ∈ [0, 1]',
        'a_k ∈ (0, 1]',
        'a_k ∈ [0, 2]',
        'a_k ~ uniform(0, 1)',
        'a_k ∈ {0, ..., 1}',
        'a_k ~ 0..1',
        'a_k ∈ [0, 1], a_{k+1} <= a_k',
        'a_k ∈ [0, 1], a_{k+1} >= a_k',
      ],
    ],
    [['a_k ∈ ℝ^d', 'a_k ∈ ℝ^d, |a_k| <= 1', 'a_k ∈ ℝ^d, |a_k| <= 2', 'a_k ~ normal^d', 'a_k ~ sphere^d']],
    [
      [
        'a_k ∈ permutation(3)',
        'a_k ~ permutation(3)',
        'a_k ∈ subset(3, 2)',
        'a_k ~ subset(3, 2)',
        'a_k ~ {1, ..., 3}^2',
      ],
    ],
  ])('notices each change of a hypothesis in %j', (variants) => {
    const readings = variants.map((line) => readingOf({ where: [line], claim: 'E[|a_k|] <= 1' }));
    expect(new Set(readings).size).toBe(variants.length);
  });

  it('depends neither on the spelling of the indices, nor on the order of the lines', () => {
    const lines = (text: Partial<TestText>): string[] => readingOf(text).split(/; |\n/).sort();
    const method = tex`x_{k+1} = y_k^{(2)}; y_k^{(j+1)} = y_k^{(j)} - \nabla f(y_k^{(j)})/L; y_k^{(0)} = x_k`;
    expect(lines({ method })).toEqual(lines({}));
  });

  it.each(['L', 'mu', 'D', 'Delta', 'gap', 'n', 'W', 'kappa'])('treats a parameter %s like any other', (name) => {
    const text = (Q: string) => ({
      assumes: ['smooth(M)'],
      method: INNER.replace('/L', `/${Q}`),
      parameters: { [Q]: '[M, inf)' },
    });
    expect(readingOf(text(name))).toBe(readingOf(text('Q')).replaceAll('Q', name));
  });

  it.each([
    [{ where: ['|x_0 - x*| <= R'], claim: 'f(x_k) - f* <= L*R^2' }, '|x_0 - x*|'],
    [{ method: INNER.replace('{k,2}', '{k,H}'), where: ['H ∈ {2, ..., 5}'] }, 'H in 2..5'],
    [{ method: `a_0 = 1; a_k = 1/k, k >= 1; ${INNER.replace('/L', '*a_k')}` }, 'k = 0, 1, ...'],
    [{ method: `x_0 = 0; ${INNER}` }, 'x_0 = 0_d'],
    [{ where: ['c_k = c', 'c_0 = 5', 'c > 0'], claim: 'c_k <= 1' }, 'c_0 = 5; c_k = c'],
    [{ method: `${INNER.replace('{k,2}', '{k,H}')}; j = 0..H-1` }, 'y_{k, H}'],
    [{ where: ['a_{k+1} <= a_k', 'a_0 <= 1'], claim: 'a_k <= 1' }, 'Infinity if k > 0 else 1'],
    [{ where: ['a_k >= a_{k-1}', 'a_k <= 2', 'a_0 >= 1'], claim: 'a_k <= 2' }, '-Infinity if k > 0 else 1), 2]'],
    [
      { method: `${INNER}; u_{i,k} = a_{i,k}*x_k, i = 1..2`, where: ['0 < a_{i,k} <= 1, i = 1..2'] },
      'a_{i, k} in (0, 1]',
    ],
  ])('keeps what %j says', (text, expected) => {
    expect(readingOf(text)).toContain(expected);
  });

  it('has a training set, its neighbor and the population', () => {
    const method = 'i_t ~ 1..n; w_{t+1} = w_t - ∇f(w_t; z_{i_t})/L; v_0 = w_0; v_{t+1} = v_t - ∇f(v_t; y_{i_t})/L';
    const where = ['z_1, ..., z_n ~ D', 'y_1 ~ D', 'y_i = z_i, i = 2..n', 'R(w) = E_{z~D}[f(w; z)]'];
    const reading = readingOf({ assumes: ['smooth(L)@each'], method, where, claim: 'E[R(w_T) - R(v_T)] <= 1' });
    expect(reading).toContain('z_{i <= n} ~ 1..N; y_1 ~ 1..N; y_{i <= n} = z_i');
    expect(reading).toContain('E[f(w_T) - f(v_T)] <= 1');
  });
});

it.each<[string, Partial<TestText>]>([
  ['m needs an initial value', { method: `${INNER}; m_{k+1} = m_k/2 + ∇f(x_k)` }],
  [
    'whether f or r is the objective',
    { assumes: SUM, method: INNER.replace('∇f(y_{k,j})', '(∇f_1(y_{k,j}) + ∇r(y_{k,j}))') },
  ],
  ['a number or a multiple of a unit vector', { claim: '|sum_{i=1}^{d} (∇_i f(x_k))^2| <= 1' }],
  ['the loop over j has no initial value', { method: 'y_{k,j+1} = y_{k,j} - ∇f(x_k)/L; x_{k+1} = y_{k,2}' }],
  [
    'which random numbers',
    { assumes: NOISY, method: 'y_{k,0} = x_k; y_{k,j+1} = y_{k,j} - g(x_k)/L; x_{k+1} = y_{k,2}' },
  ],
  ['nothing is assumed about them', { method: INNER.replace('∇f(y_{k,j})', '∇f(y_{k,j}; ξ_{k,j})') }],
  ['the method has none', { assumes: NOISY }],
  ['may be random', { method: `${INNER} + u_k; u_k ~ normal`, claim: 'E[f(x_{k+1})] <= f(x_k)' }],
  ['added to a vector', { method: `${INNER} + u_k; u_k ~ normal(0, 1)` }],
  ['leaves out a_k for the index 0', { where: ['a_k > 0', 'a_k <= 1, ∀ k >= 3'], claim: 'a_k <= 1' }],
  ['only some terms of a', { where: ['a_k > 0', 'a_k <= 1, ∀ k <= 3'], claim: 'a_k <= 1' }],
  ['leaves out the last iterations', { where: ['a_k > 0', 'a_k <= 1, k = 0..T-2'], claim: 'a_k <= 1' }],
  ['without a range', { where: ['a_k > 0', 'a_k <= 1, k = 0..T-1'], claim: 'a_k <= 1' }],
  ['without a range', { where: ['a_k <= 1', '0 < a_k, k = 0..T-1'], claim: 'a_k <= 1' }],
  ['without a range', { method: `${INNER}; u_{i,k} = a_{i,k}*x_k, i = 1..3`, where: ['0 < a_{i,k} <= 1, i = 1..2'] }],
  ['the same plain indices', { where: ['a_{k,j} > 0', 'a_{k,k} <= 1'], claim: 'a_{k,1} <= 1' }],
  ['the same plain indices', { where: ['a_{k,j} > 0', 'a_{j,k} <= 1'], claim: 'a_{k,1} <= 1' }],
  ['the same plain indices', { where: ['0 < a_{k,j} <= 1', 'a_{k,1} >= 1/2'], claim: 'a_{k,1} <= 1' }],
  ['the same plain indices', { where: ['a_k > 0', 'a_{k+1} <= 1'], claim: 'a_k <= 1' }],
  ['the same plain indices', { where: ['a_k > 0', 'a_T <= 1'], claim: 'a_k <= 1' }],
  ['the first term a_0', { where: ['a_{k+1} <= a_k', 'a_3 <= 1'], claim: 'a_k <= 1' }],
  ['cannot be used here', { where: ['|x_k - x*| <= R'] }],
  ['about the initial point', { assumes: ['sublevel-smooth(L)'], method: `x_0 = 0; ${INNER}` }],
  ['cannot set it', { assumes: [...SMOOTH, 'quasar-convex(c)'], method: `x_0 = 0; ${INNER}` }],
  [
    'a further condition',
    { assumes: SUM, method: 'S_k ~ subset(n, 2); x_{k+1} = x_k - sum_{i ∈ S_k, i != 1} ∇f_i(x_k)/L' },
  ],
  ['leaves out c_k for the index 0', { where: ['c_k = c, k >= 3', 'c > 0'], claim: 'c_k <= 1' }],
  ['beyond the range that ends at 1', { method: `${INNER.replace('{k,2}', '{k,H}')}; j = 0..1` }],
  ['leaves out a_i for the index 1', { where: ['a_i = 1/i, i = 2..4'], claim: 'a_1 <= 1' }],
  ['both the index of an equation and a number', { where: ['0 <= j <= 5'] }],
  ['these conditions on u', { where: ['u_k ∈ ℝ^d', '|u_k| < 1'], claim: '|u_k| <= 1' }],
  ['a single chosen entry', { assumes: SUM, method: `${INNER}; i ~ 1..n; t_{i,0} = 0; t_{i,k+1} = ∇f_i(x_k)` }],
])('says "%s"', (message, text) => {
  expect(() => stated({ ...BASE, ...text })).toThrow(BoundlabError);
  expect(() => stated({ ...BASE, ...text })).toThrow(message);
});

it('skips an iteration for a divisor that is 0 only at the start', () => {
  const verdictOf = (claim: string) => verdictWithoutSearch(stated({ ...BASE, claim }).theorem);
  expect(verdictOf('f(x_k) - f(x_0) <= L*|x_0 - x*|^2/k')).toBe('holds');
  expect(verdictOf('f(x_k) - f(x_0) <= L*|x_0 - x*|^2/(k - 3) when k != 3')).toBe('violated');
});

it('compresses vectors in a theorem without a function', () => {
  const method = 'x_{i,0} ∈ ℝ^d; x_{i,k+1} = sum_{j=1}^{m} W_{i,j}*C(x_{j,k}), i = 1..m';
  const { values } = run({ assumes: ['doubly-stochastic', 'contraction(c)'], method, claim: '|x_{1,k}| <= 1' });
  expect(values.every(Number.isFinite)).toBe(true);
});

it('rejects an index beyond the range of the workers when it runs', () => {
  const method = 'x_{i,k+1} = x_{i+1,k} - ∇f(x_{i,k})/L, i = 1..3; u_k ~ bernoulli(1/2)';
  expect(() => run({ method, claim: 'f(x_{1,k}) <= 1' })).toThrow('x has no value at the index 4');
});
