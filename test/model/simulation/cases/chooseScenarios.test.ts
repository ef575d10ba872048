import { describe, expect, it } from 'vitest';
import { checkWellFormed } from '../../../../src/engines/testing/stages/validation.ts';
import { gradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import type { AssumptionText } from '../../../../src/model/reader/fields/theoremSpec.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { chooseCombinations } from '../../../../src/model/simulation/cases/chooseScenarios.ts';
import { scenarioCombinations } from '../../../../src/model/simulation/cases/scenarioCombinations.ts';
import { drawPool } from '../../../../src/model/simulation/cases/testCasePool.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { factNames } from '../../../../src/model/simulation/setup/registry.ts';
import { theoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../../support/library.ts';

const underTest = theoremUnderTest(
  'test',
  theorem({
    title: 'test',
    assumes: ['smooth(L)', 'pl(mu)', 'bounded-below'],
    method: gradientDescent,
    parameters: { eta: '1/L' },
    claim: 'gap <= Delta',
  }),
  library,
);
const all = scenarioCombinations(underTest);
const MOST = 8;
const SEEDS = Array.from({ length: 100 }, (_, seed) => seed);

describe('scenarioCombinations', () => {
  const names = (assumes: AssumptionText[], method: string): string[] =>
    scenarioCombinations(theoremUnderTest('test', theorem({ assumes, method, claim: 'gap <= Delta' }), library)).map(
      ({ name }) => name,
    );

  it.each([
    ['constrained', 'x+ = proj(x - ∇f(x)/L)'],
    ['composite', 'x+ = prox(h/L, x - ∇f(x)/L)'],
  ] as const)('is unchanged if a %s problem is also assumed to have a minimizer', (kind, method) => {
    const expected = names(['convex', 'smooth(L)', kind], method);
    expect(expected).toContain('convex/linear-on-half-line');
    expect(names(['convex', 'smooth(L)', 'minimizer', kind], method)).toEqual(expected);
  });
});

describe('chosen', () => {
  it('keeps all combinations if there are few', () => {
    expect(chooseCombinations(underTest, all, all.length, 1)).toEqual(all);
  });

  it('always includes non-convex functions that satisfy the assumptions', () => {
    expect(all.length).toBeGreaterThan(MOST);
    for (const seed of SEEDS) {
      const tried = chooseCombinations(underTest, all, MOST, seed);
      expect(new Set(tried).size).toBe(MOST);
      const objectives = tried.map(({ parts }) => parts[0][2]);
      expect(objectives.some((objective) => !factNames(library, objective).has('convex'))).toBe(true);
    }
  });

  it('always includes user-defined scenarios', () => {
    for (const { name, parts } of all) {
      const [[, brought]] = parts;
      const its = { ...underTest, library: { ...library, userScenarios: [brought] } };
      const tried = chooseCombinations(its, all, MOST, 1).map((setting) => setting.parts[0][1]);
      expect(tried, name).toContain(brought);
    }
  });

  it('includes every combination for some seed', () => {
    const met = new Set(SEEDS.flatMap((seed) => chooseCombinations(underTest, all, MOST, seed)));
    expect(met.size).toBe(all.length);
  });
});

describe('drawPool', () => {
  it.each<{ assumes: AssumptionText[]; method: string; ofClaim: AssumptionText[] }>([
    {
      assumes: ['smooth(L)', 'bounded-below'],
      method: 'x+ = x - ∇f(x)/L',
      ofClaim: ['quadratic', 'strongly-convex(mu)'],
    },
    {
      assumes: ['smooth(L)', 'bounded-below', 'unbiased'],
      method: 'x+ = x - g(x)/L',
      ofClaim: ['quadratic', 'bounded-noise(B)'],
    },
  ])('has a test case for a claim that assumes $ofClaim on every seed', ({ assumes, method, ofClaim }) => {
    const claims = { general: { claim: 'gap >= 0' }, special: { claim: 'gap <= Delta', assumes: ofClaim } };
    const underTest = theoremUnderTest('test', theorem({ assumes, method, claims }), library);
    const effort = { ...effortOf({}), settings: 2, testCases: 2 };
    for (const seed of SEEDS.slice(0, 10))
      expect(() => checkWellFormed(underTest, drawPool(underTest, seed, effort))).not.toThrow();
  });
});

it('draws from more combinations if none of a few satisfies the hypotheses', () => {
  const id = 'second-order/lbfgs-multi-batch-nonconvex';
  const effort = { ...effortOf({}), settings: 1, testCases: 4 };
  const pool = drawPool(theoremUnderTest(id, library.theorems[id], library), 1, effort);
  expect(pool.map(({ origin }) => origin)).toContain('drawn');
});
