/**
 * Tests conditional expectations and the scope of claims: their values against closed forms, their readings and their
 * errors.
 */

import { describe, expect, it } from 'vitest';
import { compile } from '../../../../src/language/ir/formula.ts';
import { theoremFromJson } from '../../../../src/model/reader/json.ts';
import { drawTestCase } from '../../../../src/model/simulation/cases/generateTestCase.ts';
import { scenarioCombinations } from '../../../../src/model/simulation/cases/scenarioCombinations.ts';
import { prepare } from '../../../../src/model/simulation/run/prepareRuns.ts';
import { seededStreams } from '../../../../src/numerics/random.ts';
import { floatField } from '../../../../src/numerics/spaces/float64.ts';
import { roundTripChanges } from '../../../support/roundTrip.ts';
import { stated, type TestText } from '../../../support/stated.ts';

const SGD = {
  assumes: ['smooth(L)', 'unbiased', 'bounded-variance(s)'],
  method: 'g_k = ∇f(x_k; ξ_k); x_{k+1} = x_k - g_k/(2*L)',
};
/** A counter of successes, whose conditional moments are known. */
const COINS = {
  assumes: ['smooth(L)'],
  method: 'a_0 = 1; c_k ~ bernoulli(1/4); a_{k+1} = a_k + c_k; x_{k+1} = x_k - c_k*∇f(x_k)/L',
};
const ROUNDS = {
  assumes: ['finite-sum(n)', 'smooth(L)@each', 'unbiased', 'bounded-variance(s)'],
  method:
    'y_{i,t,0} = x_t; y_{i,t,j+1} = y_{i,t,j} - ∇f_i(y_{i,t,j}; ξ_{i,t,j})/(4*L); x_{t+1} = mean_{i=1}^{n} y_{i,t,2}',
};

const readingOf = (text: TestText): string => stated(text).theorem.reading().join('\n');

/** Returns both sides of a claim in the iterations 1 to 8 of one run. */
function sidesOf(text: TestText, scenario = ''): number[][] {
  const underTest = stated(text);
  const combination = scenarioCombinations(underTest).find(({ name }) => name.includes(scenario))!;
  const testCase = drawTestCase(underTest, combination, 1, 0, [8, 8]);
  const { rows, scope } = prepare(underTest, testCase, 'float64').run(seededStreams('histories'));
  const { left, right } = underTest.theorem.claims[0];
  const sideIn = (row: object) => (side: typeof left) => compile(side, floatField)({ ...scope, ...row }) as never;
  return rows.slice(1).map((row) => [left, right].map(sideIn(row)));
}

describe('a conditional expectation', () => {
  it.each<[string, TestText, string?]>([
    ['squared', { ...COINS, claim: 'E_k[a_{k+1}]^2 = (a_k + 1/4)^2' }],
    ['over two steps', { ...COINS, claim: 'E_k[a_{k+2}^2] = a_k^2 + a_k + 1/4 + 3/8' }],
    ['given two iterations', { ...COINS, claim: 'E_k[a_{k+1}] - E_{k-1}[a_{k+1}] + 1 = c_{k-1} + 3/4' }],
    ['inside another one', { ...COINS, claim: 'E_k[(a_{k+1} - E_k[a_{k+1}])^2] = 3/16' }],
    ['inside a sum', { ...COINS, claim: 'sum_{j=0}^{k} (a_{j+1} - E_j[a_{j+1}]) + k/4 = a_{k+1} - 5/4' }],
    ['in a definition', { ...COINS, where: ['m_k = E[a_{k+1} | F_k]'], claim: 'm_k = a_k + 1/4' }],
    ['of a vector', { ...SGD, claim: '|E_k[g_k]|^2 = |∇f(x_k)|^2' }, 'spike'],
    ['of a sample', { ...SGD, claim: 'E_k[|∇f(x_k; ξ_k) - ∇f(x_k)|^2]^2 = s^2' }, 'rademacher'],
    [
      'given an inner step',
      { ...ROUNDS, claim: '|E_{t,1}[y_{1,t,2}]|^2 = |y_{1,t,1} - ∇f_1(y_{1,t,1})/(4*L)|^2' },
      'rademacher',
    ],
  ])('has its exact value for each history, %s', (_, text, scenario) => {
    for (const [left, right] of sidesOf(text, scenario)) expect(left / right).toBeCloseTo(1, 10);
  });

  it('differs between histories', () => {
    const values = sidesOf({ ...COINS, method: COINS.method.replace('1/4', '1/2'), claim: 'E_k[a_{k+1}]^2 <= 1' });
    const increments = values.slice(1).map(([left], k) => Math.sqrt(left) - Math.sqrt(values[k][0]));
    expect(new Set(increments)).toEqual(new Set([0, 1]));
  });

  it('is tested only on noise with finitely many outcomes', () => {
    const names = scenarioCombinations(stated({ ...SGD, claim: '|E_k[g_k]| <= 1' })).map(({ name }) => name);
    expect(names.some((name) => name.includes('spike'))).toBe(true);
    expect(names.some((name) => name.includes('noise/gaussian'))).toBe(false);
  });

  it.each([
    ['F_k', 'E[f(x_{k+1}) | F_k]^2 <= f(x_k)^2'],
    ['F_{k-1}', 'E[f(x_{k+1}) | F_{k-1}]^2 <= f(x_k)^2'],
    ['x_k', 'E[f(x_{k+1}) | x_k]^2 <= f(x_k)^2'],
  ])('given %s is read as E_k if nothing else fits', (_, claim) => {
    expect(readingOf({ ...SGD, claim })).toContain(
      'E_k[f(x_{k + 1})]^2 <= f(x_k)^2\nhere E_k is conditional on the draws up to x_k',
    );
  });

  it('leaves an update rule as it is if the claim is linear', () => {
    expect(stated({ ...SGD, claim: 'E_k[f(x_{k+1})] <= f(x_k) + s/L' }).theorem.system).toBeUndefined();
  });

  it.each<[Partial<TestText>, string]>([
    [{ claim: 'E[f(x_{k+1}) | F_{k-1}]^2 <= 1' }, 'it is not clear whether F_{k-1} includes the sample'],
    [{ claim: 'E_{ξ_k}[f(x_{k+1})]^2 <= 1' }, 'not the run up to some step'],
    [
      {
        method: 'm_0 = 0; m_{k+1} = m_k/2 + ∇f(x_k; ξ_k); x_{k+1} = x_k - m_{k+1}/L',
        claim: 'E[f(x_{k+1}) | x_k] <= f(x_k)',
      },
      'conditional on x_k alone',
    ],
    [
      {
        assumes: ['finite-sum(n)', 'smooth(L)@each'],
        method:
          's_k ~ permutation(n); y_{k,0} = x_k; y_{k,i} = y_{k,i-1} - ∇f_{s_k[i]}(y_{k,i-1})/L; x_{k+1} = y_{k,n}',
        claim: 'E_{k,1}[f(y_{k,2})] <= f(y_{k,1})',
      },
      'it is not clear how much of s_k is known',
    ],
    [{ where: ['q ~ 0..T'], claim: 'E_k[f(x_{q+1})]^2 <= 1' }, 'it is not clear how much of q is known'],
  ])('is refused in %j', (text, message) => {
    expect(() => stated({ ...SGD, ...text })).toThrow(message);
  });
});

describe('a second claim', () => {
  it.each([
    ['E[f(x_{k+1}) | F_{k-1}]^2 <= f(x_k)^2', 'in one claim, but not in another'],
    ['E_k[f(x_k)]^2 <= 1', 'already known'],
    ['|x_k - x_0| <= 1', 'tested only on short runs'],
  ])('is refused if the first would change the reading or the tests of %s', (claim, message) => {
    const claims = { first: { claim: 'E[f(x_{k+1}) | F_k]^2 <= f(x_k)^2' }, second: { claim } };
    expect(() => theoremFromJson({ ...SGD, claims })).toThrow(message);
  });
});

describe('the scope of a claim', () => {
  it('has the samples of the method, also in a sum', () => {
    const claim = '|x_0 - sum_{j=0}^{k-1} ∇f(x_j; ξ_j)/(2*L)|^2 = |x_k|^2';
    for (const [left, right] of sidesOf({ ...SGD, claim }, 'gaussian')) expect(left / right).toBeCloseTo(1, 10);
  });

  it('has every worker, and the inner steps that a hypothesis or the method gives', () => {
    const claim = 'E_t[|y_{i,t,j} - x_t|^2] <= 1';
    expect(readingOf({ ...ROUNDS, where: ['j ∈ {0, ..., 2}'], claim })).toMatch(/j in 0\.\.2.*i <= n/);
    expect(readingOf({ ...ROUNDS, method: `${ROUNDS.method}; j = 0..1`, claim })).toContain('j in 0..1');
  });

  it.each([
    ['E_t[|y_{i,t,j} - x_t|^2] <= 1', 'it is not clear for which j the claim should hold'],
    ['|∇f_1(x_t; ξ_t)| <= 1', 'the method gives this sample 3 subscripts'],
  ])('refuses %s', (claim, message) => {
    expect(() => stated({ ...ROUNDS, claim })).toThrow(message);
  });

  it.each<TestText>([
    { ...SGD, claim: 'E[f(x_{k+1}) | F_k] <= f(x_k) + s/L' },
    { ...SGD, claim: '|E_k[g_k]|^2 <= E_k[|∇f(x_k; ξ_k)|^2]' },
    { ...ROUNDS, where: ['j ∈ {0, ..., 1}'], claim: 'E_{t,j}[|y_{i,t,j+1} - x_t|^2] <= 1' },
    { assumes: ['smooth(L)'], where: ['w, m ∈ ℝ^d', 'y = w - m'], claim: 'f(y) - f(w) <= |∇f(w)|*|m| + L/2*|m|^2' },
  ])('reads $claim back from "Read as"', (text) => {
    expect(roundTripChanges(stated(text).theorem)).toEqual([]);
  });
});
