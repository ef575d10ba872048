/** Tests that the parts of a check keep to their budgets, and that a lack of work never gives a wrong verdict. */

import { describe, expect, it } from 'vitest';
import { WORK_PER_SECOND, WORK_PER_TEST_CASE, withBudget, workDone } from '../../../../src/common/work.ts';
import { proveClaim } from '../../../../src/engines/proofs/prove.ts';
import { testAsymptoticClaim } from '../../../../src/engines/testing/scaling/asymptoticStage.ts';
import { search, targets } from '../../../../src/engines/testing/search/search.ts';
import { testClaim } from '../../../../src/engines/testing/testClaim.ts';
import type { Theorem } from '../../../../src/model/definitions/theorem.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { drawPool } from '../../../../src/model/simulation/cases/testCasePool.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { theoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { explainVerdict } from '../../../../src/output/format/explain.ts';
import { check } from '../../../support/checkByTests.ts';
import { library } from '../../../support/library.ts';

const descent = (claim: string): Theorem =>
  theorem({ assumes: ['convex', 'smooth(L)', 'minimizer'], method: 'x+ = x - ∇f(x)/L', claim });
const gaussianMatrix = (n: number, factor: number): Theorem =>
  theorem({
    parameters: { n: `${n}..${n}` },
    where: { A: '~ normal^(n x n)' },
    claim: `E[sigmaMax(A)] <= ${factor}*sqrt(n)`,
  });

function setUp(stated: Theorem, work = effortOf({}).work) {
  const underTest = theoremUnderTest('test/budget', stated, library);
  const effort = { ...effortOf({}), work, settings: 6, testCases: 6 };
  return { runner: new TestRunner(underTest, 1, effort), pool: drawPool(underTest, 1, effort) };
}

function randomTests(stated: Theorem, total?: number) {
  const { runner, pool } = setUp(stated, total);
  return testClaim(runner, stated.claims[0], pool);
}

function workOf(compute: () => unknown): number {
  const before = workDone();
  compute();
  return workDone() - before;
}

describe('the counted work', () => {
  it.each(['gd/pl-linear', 'sgd/pl-constant-step', 'decentralized/d-psgd'])('of %s does not depend on caches', (id) => {
    const once = (): number => {
      const { runner, pool } = setUp(library.theorems[id]);
      return workOf(() => search(runner, targets(library.theorems[id].claims), { work: 40, seen: pool }));
    };
    const cold = once();
    expect(cold).toBeGreaterThan(40 * WORK_PER_TEST_CASE);
    expect(once()).toBe(cold);
  });

  it('grows with the cost of a matrix decomposition', () => {
    const workAtSize = (n: number) => {
      const { runner, pool } = setUp(gaussianMatrix(n, 2));
      return workOf(() => runner.ensemble(pool[0].testCase).ensure(20));
    };
    const small = workAtSize(4);
    const large = workAtSize(16);
    expect(large).toBeGreaterThan(20 * small);
  });

  it('has a total that --quick and --level scale', () => {
    const options = [{ quick: true }, {}, { level: 'full' }, { level: 'deep' }] as const;
    expect(options.map((option) => effortOf(option).work / WORK_PER_SECOND)).toEqual([20, 100, 500, 5000]);
  });
});

describe('with too little work', () => {
  it('the search stops, and says so', () => {
    const stated = descent('gap <= L*D^2/(k + 1)');
    const { runner } = setUp(stated);
    const limit = 100 * WORK_PER_TEST_CASE;
    const work = workOf(() =>
      expect(withBudget(limit, () => search(runner, targets(stated.claims), { work: 4000 })).isCutShort).toBe(true),
    );
    expect(work).toBeLessThan(2 * limit);
  });

  it('a statistical test is inconclusive', () => {
    const stated = gaussianMatrix(4, 2);
    expect(randomTests(stated).outcome).toBe('holds');
    for (const limit of [0, 15 * WORK_PER_TEST_CASE])
      expect(withBudget(limit, () => randomTests(stated).outcome)).toEqual({ value: 'imprecise', isCutShort: true });
  });

  it('an excess that high precision has not confirmed is inconclusive', () => {
    const stated = descent('gap <= L*D^2/(100*k + 2)');
    expect(randomTests(stated)).toMatchObject({ outcome: 'violated', violation: { digits: 60 } });
    expect(randomTests(stated, 1000)).toMatchObject({
      outcome: 'excess',
      reason: expect.stringContaining('high precision'),
    });
  });

  it('a statistical counterexample says that it was confirmed in float64 only', () => {
    const stated = gaussianMatrix(3, 1);
    expect(randomTests(stated).violation).toMatchObject({ digits: 60, arithmetic: 'stochastic' });
    const { violation } = randomTests(stated, 1000);
    expect([violation?.digits, violation?.arithmetic]).toEqual([16, undefined]);
  });

  it('a false O(...) claim is not bounded', () => {
    const stated = descent('gap = O(L*D^2/k^2)');
    const { runner } = setUp(stated);
    for (const testCases of [1, 30, 100, 300]) {
      const test = () => testAsymptoticClaim(runner, stated.asymptoticClaims[0]).order.status;
      expect(withBudget(testCases * WORK_PER_TEST_CASE, test)).toEqual({
        value: expect.stringMatching(/^(inconclusive|grows)$/),
        isCutShort: true,
      });
    }
  });

  it('a true O(...) claim is not bounded either', () => {
    const stated = descent('gap = O(L*D^2/k)');
    const test = () => testAsymptoticClaim(setUp(stated).runner, stated.asymptoticClaims[0]);
    const { order, reason } = withBudget(300 * WORK_PER_TEST_CASE, test).value;
    expect([order.status, order.family?.length]).toEqual(['inconclusive', 1]);
    expect(reason).toContain('unfinished');
  });

  it('the proof search names its budget', () => {
    const stated = descent('gap <= L*D^2/(2*k) when k >= 1');
    expect(proveClaim(stated, stated.claims[0], { work: 1 })).toMatchObject({
      status: 'not found',
      why: 'the budget of work is spent',
    });
  });
});

it('reports a false claim about large matrices within the total of --quick', { timeout: 60_000 }, () => {
  const before = workDone();
  const verdict = check('test/budget', gaussianMatrix(12, 1.2), library, { quick: true });
  expect(workDone() - before).toBeLessThan(effortOf({ quick: true }).work);
  expect(explainVerdict(verdict)).toMatch(/^VIOLATED.*confirmed with new seeds, in float64 only/s);
  expect(explainVerdict({ ...verdict, cutShort: ['shrinking'] })).toMatch(/Budget +cut short: shrinking/);
});
