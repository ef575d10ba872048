/**
 * Tests how lists of assumptions, averages, initial parameters and recursions of numbers are read, and what is refused.
 */

import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { roundTripChanges } from '../../../support/roundTrip.ts';
import { stated, type TestText } from '../../../support/stated.ts';

const tex = String.raw;
const STEP = 'x_{k+1} = x_k - ∇f(x_k)/L';
const INNER = 'y_{k,0} = x_k; y_{k,j+1} = y_{k,j} - ∇f(y_{k,j})/L; x_{k+1} = y_{k,2}';
const DESCENT = { assumes: ['smooth(L)'], method: STEP, claim: 'f(x_k) <= f(x_0)' };
const SGD = { method: 'x_{k+1} = x_k - ∇f_{i_k}(x_k)/L', claim: 'E[f(x_k)] <= f(x_0)' };
const GOSSIP = {
  method: 'x_{i,k+1} = sum_{j=1}^n W_{i,j}*x_{j,k} - ∇f_i(x_{i,k})/L, i = 1..n',
  claim: 'f(x_{1,k}) >= f*',
};
const NORMS = 'b_{k+1} = b_k + |∇f(x_k)|^2';
const ADAPTIVE = { ...DESCENT, method: `${NORMS}; x_{k+1} = x_k - ∇f(x_k)/b_{k+1}` };
const BY_COORDINATE = { ...DESCENT, method: `${NORMS}; x_{k+1,i} = x_{k,i} - ∇_i f(x_k)/b_{k+1}` };
const HALVES = 'a_{k+1} <= a_k/2';
const lemma = (...where: string[]): TestText => ({ where, claim: 'a_k <= 1' });

function readingOf(text: TestText): string {
  const { theorem } = stated(text);
  expect(roundTripChanges(theorem)).toEqual([]);
  return theorem.reading().join('\n');
}

describe('a list of assumptions', () => {
  it.each<[TestText, string, string[]]>([
    [DESCENT, 'convex, L-smooth', ['convex', 'smooth(L)']],
    [DESCENT, 'convex L-smooth', ['convex', 'smooth(L)']],
    [DESCENT, 'L-smooth pl(mu)', ['smooth(L)', 'pl(mu)']],
    [DESCENT, tex`$\mu$-strongly convex and $L$-smooth`, ['strongly-convex(mu)', 'smooth(L)']],
    [{ ...DESCENT, method: INNER }, 'convex, minimizer, and smooth(L)', ['convex', 'minimizer', 'smooth(L)']],
    [SGD, 'convex, L-smooth@each', ['convex', 'smooth(L)@each']],
    [SGD, 'convex, each f_i is L-smooth', ['convex', 'smooth(L)@each']],
    [SGD, 'each f_i is convex, G-Lipschitz and L-smooth', ['convex@each', 'lipschitz(G)@each', 'smooth(L)@each']],
    [GOSSIP, 'each f_i is L-smooth and W is doubly stochastic', ['smooth(L)@each', 'doubly-stochastic']],
  ])('reads like its items: %#', (text, list, assumes) => {
    expect(readingOf({ ...text, assumes: [list] })).toBe(readingOf({ ...text, assumes }));
  });

  it.each([
    ['convex or L-smooth', 'not an assumption that boundlab knows'],
    ['not convex and L-smooth', 'not an assumption that boundlab knows'],
    ['smooth convex', 'not an assumption that boundlab knows'],
    ['L-smooth,', 'not an assumption that boundlab knows'],
    ['convex and L-smooth@each', 'to which of these properties'],
    ['each f_i is L-smooth, minimizer', 'whether minimizer is about the components'],
    ['each f_i is L-smooth and unbiased', 'not a property of a component'],
    ['each h_i is L-smooth', 'not a component of the objective'],
    ['each f_k is L-smooth', 'not a component of the objective'],
    ['some f_i is L-smooth', 'can precede a property'],
    ['W is L-smooth', 'not a property of the mixing matrix'],
  ])('is refused: %s', (list, message) => {
    expect(() => stated({ ...SGD, assumes: [list] })).toThrow(message);
  });

  it('suggests the property that follows a constant', () => {
    expect(() => check(stated({ ...DESCENT, method: 'x+ = x - ∇f(x)', assumes: ['L-smoth'] }).theorem)).toThrow(
      'Did you mean "L-smooth"?',
    );
  });
});

describe('an average in the method', () => {
  it.each([
    ['xbar_T = 1/T*sum_{k=1}^T x_k', 'xbar_T'],
    ['xbar = mean_{k<T} x_k', 'xbar'],
    ['xbar_K = (x_1 + ... + x_K)/K', 'xbar_K'],
    ['xbar_k = 1/k*sum_{j=1}^k x_j', 'xbar_k'],
  ])('reads like a definition: %s', (line, point) => {
    const text = { ...DESCENT, claim: `f(${point}) <= f(x_0)` };
    expect(readingOf({ ...text, method: `${STEP}; ${line}` })).toBe(readingOf({ ...text, where: [line] }));
  });

  it('can name the horizon of a system', () => {
    const method = `${INNER}; xbar_K = 1/K*sum_{k=1}^K x_k`;
    expect(readingOf({ ...DESCENT, method, claim: 'f(xbar_K) <= f(x_0)' })).toContain('K >= 1');
  });
});

describe('an initial value with limits', () => {
  it.each([ADAPTIVE, BY_COORDINATE])('is a parameter: %#', (text) => {
    const reading = readingOf({ ...text, where: ['b_0 >= L'] });
    expect(reading).toContain('b_0 = bInitial');
    expect(reading).toContain('bInitial in [L, inf)');
    expect(readingOf({ ...text, method: `b_0 >= L; ${text.method}` })).toBe(reading);
  });

  it.each([ADAPTIVE, BY_COORDINATE])('does not make a later term a parameter: %#', (text) => {
    expect(() => stated({ ...text, where: ['b_0 > 0', 'b_3 >= L'] })).toThrow('a limit on b_3 is not supported');
  });

  it.each([STEP, INNER])('is refused for a vector: %s', (steps) => {
    const method = `v_{k+1} = v_k + ∇f(x_k)^2; ${steps}`;
    expect(() => stated({ ...DESCENT, method, where: ['v_0 > 0'] })).toThrow(/v is (a vector|not a number)/);
  });
});

describe('a recursion of numbers', () => {
  const CHUNG = 'a_{k+1} <= (1 - c/k)*a_k + b/k^2';
  const SIGNS = ['a_k >= 0', 'b, c > 0'];

  it.each<Partial<TestText>>([
    { where: [CHUNG, ...SIGNS] },
    { assumes: [CHUNG], where: SIGNS },
    { method: CHUNG, where: SIGNS },
    { where: [tex`a_{k+1} \le (1 - \frac{c}{k}) a_k + \frac{b}{k^2}, \forall k \ge 1`, ...SIGNS] },
  ])('can be an inequality in any field: %#', (fields) => {
    const reading = readingOf({ ...fields, claim: 'a_k <= 1' });
    expect(reading).toContain('a_1 = aInitial; a_{k + 1} in [0, (1 - c/k)*a_k + b/k^2]; k = 1, 2, ...');
    expect(reading).toContain('aInitial in [0, inf)');
  });

  it.each<[TestText, string]>([
    [{ method: 'a+ = a/2', where: ['a0 > 0'], claim: 'a <= a0' }, 'a_0 = aInitial; a_{k + 1} = a_k/2'],
    [{ method: 'x_{k+1} = x_k/2', where: ['x_0 ∈ ℝ'], claim: 'x_k <= 1' }, 'xInitial in (-inf, inf)'],
    [{ method: 'x_{k+1} = x_k/2', claim: '|x_k| <= |x_0|' }, 'x_{k + 1} = x_k/2, for k = 0, 1, ...'],
    [lemma(HALVES, 'a_0 = c', 'c ∈ ℝ', 'a_k >= 0'), 'c in [0, inf)'],
    [lemma(HALVES, 'a_0 > 0'), 'a_{k + 1} in (-Infinity, a_k/2]'],
    [lemma('0 <= a_k <= a_{k-1}/2', 'a_0 ∈ ℝ'), 'aInitial in (-inf, inf)'],
    [lemma(HALVES, 'a_k >= -k'), 'a_{k + 1} in [-(k + 1), a_k/2]'],
  ])('is read as written: %#', (text, part) => {
    expect(readingOf(text)).toContain(part);
  });

  it.each([
    [['a_{k+1} - a_k <= -a_k^2', 'a_k >= 0'], 'a_{k+1} alone on one side'],
    [['a_{k+1} <= a_k - a_{k+1}^2', 'a_k >= 0'], 'a_{k+1} alone on one side'],
    [[HALVES, 'a_k^2 <= 1'], 'a_k alone on one side'],
    [[HALVES, 'a_k ∈ ℕ'], 'a_k alone on one side'],
    [[HALVES], 'a needs an initial value'],
    [[`${HALVES}, ∀ k >= m`, 'a_k >= 0', 'm ∈ ℕ'], 'only these terms'],
    [[HALVES, 'a_k >= 0, ∀ k >= 3'], 'only these terms'],
    [[`${HALVES}, ∀ k >= 3`, 'a_0 = 1'], 'leaves out a_{k+1} for the index 1'],
    [[HALVES, 'a_k >= 0', 'a_5 >= 1'], 'a limit on a_5 is not supported'],
    [[HALVES, 'a_j >= 0', 'a_0 > 0'], 'only some terms'],
  ])('is refused: %s', (where, message) => {
    expect(() => stated(lemma(...where))).toThrow(message);
  });
});

it('needs no initial value for a sum of all gradients so far', () => {
  const method = 'a_k = ∇f(x_k); y_{k,0} = x_k; y_{k,j+1} = y_{k,j} - (sum_{l=0}^{k} a_l)/L; x_{k+1} = y_{k,2}';
  expect(readingOf({ ...DESCENT, method })).toContain('sum_{l=0}^{k} a_l');
  expect(() => stated({ ...DESCENT, method: method.replace('a_l', 'a_{l-1}') })).toThrow('a needs an initial value');
});
