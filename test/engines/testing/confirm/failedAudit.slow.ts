/** No search drops an excess because its test case fails the audit, or because its confirmation throws. */
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { UnsupportedError } from '../../../../src/common/errors.ts';
import { testAsymptoticClaim } from '../../../../src/engines/testing/scaling/asymptoticStage.ts';
import { confirmExcess } from '../../../../src/engines/testing/scaling/confirmExcess.ts';
import { searchUnboundedRanges } from '../../../../src/engines/testing/scaling/unboundedRanges.ts';
import { CandidateFilter } from '../../../../src/engines/testing/search/candidateFilter.ts';
import { search, targets } from '../../../../src/engines/testing/search/search.ts';
import { dampedNewton } from '../../../../src/methods.ts';
import type { Problem } from '../../../../src/model/problems/problem.ts';
import { drawPool } from '../../../../src/model/simulation/cases/testCasePool.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { stream } from '../../../../src/numerics/random.ts';
import { library } from '../../../support/library.ts';
import { stated, type TestText } from '../../../support/stated.ts';

const effort = effortOf({});

describe('an excess on a problem that fails its audit', () => {
  const audit = () => 'the audit objects';
  const assumptions = Object.entries(library.assumptions).map(([name, assumption]) => [name, { ...assumption, audit }]);
  const objecting = { ...library, assumptions: Object.fromEntries(assumptions) };
  const objection = expect.stringContaining('the audit objects');

  function prepare(text: TestText) {
    const assumes = ['convex', 'smooth(L)', 'minimizer'];
    const underTest = stated({ assumes, method: 'x+ = x - ∇f(x)/(1000*L)', ...text }, objecting);
    const pool = drawPool(underTest, 1, effort).filter(({ origin }) => origin === 'drawn');
    const [claim] = underTest.theorem.claims;
    return { runner: new TestRunner(underTest, 1, effort), claim, pool, testCase: pool[0].testCase };
  }

  it('stays open in a long run', () => {
    const { runner, claim, testCase } = prepare({ claim: 'distSquared <= D^2/100' });
    expect(confirmExcess(runner, claim, testCase)).toMatchObject({ outcome: 'unknown', reason: objection });
  });

  it('stays open if it is a NaN', () => {
    const { runner, claim, testCase } = prepare({ claim: 'sqrt(-1 - distSquared) <= D' });
    expect(confirmExcess(runner, claim, testCase)).toMatchObject({ outcome: 'unknown', isUndefined: true });
  });

  it('stays open in the adversarial search', () => {
    const { runner, claim, pool } = prepare({ claim: 'distSquared <= D^2/100' });
    expect(search(runner, targets([claim]), { work: 50, seen: pool }).open.get(0)).toEqual(objection);
  });

  it('stays open among the sampled candidates', () => {
    const method = ['z_k ~ N(0, I)', 'x_{k+1} = x_k - ∇f(x_k)/L + D*z_k'];
    const { runner, claim, testCase } = prepare({ method, claim: 'E[|x_k - x*|] <= D/100 when k >= 1' });
    const filter = new CandidateFilter(runner, { index: 0, claim }, 1);
    filter.keep({ testCase, late: false, ratio: 100, workPerRun: 1 });
    expect(filter.testCandidates(0)).toEqual({ open: objection });
  });

  it('stays open in an unbounded range', () => {
    const { runner, claim, pool } = prepare({ where: ['c > 0'], claim: 'c*distSquared <= 10000*D^2' });
    expect(searchUnboundedRanges(runner, claim, pool.slice(0, 1)).whyUndecided).toEqual(objection);
  });

  it('stays open where an O(...) bound is 0', () => {
    const { runner } = prepare({
      assumes: ['convex', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
      method: 'x+ = x - g(x)/(2*L)',
      claim: 'E[gap] = O(sigma2/L)',
    });
    expect(testAsymptoticClaim(runner, runner.underTest.theorem.asymptoticClaims[0]).reason).toEqual(objection);
  });
});

it('leaves an excess open if its confirmation throws', () => {
  const underTest = stated({ assumes: ['convex', 'smooth(L)'], method: 'x+ = x - ∇f(x)/L', claim: 'gap <= 0' });
  const [{ testCase }] = drawPool(underTest, 1, effort);
  const spy = vi.spyOn(TestRunner.prototype, 'direct').mockImplementation(() => {
    throw new UnsupportedError('the run is refused');
  });
  onTestFinished(() => spy.mockRestore());
  const decision = confirmExcess(new TestRunner(underTest, 1, effort), underTest.theorem.claims[0], testCase);
  expect(decision).toMatchObject({ outcome: 'unknown', reason: expect.stringContaining('the run is refused') });
});

describe('next to a barrier', () => {
  const scenario = 'second-order/log-barrier';
  const instance = { scale: 1, weights: [1], start: [1e-12] };

  it('refutes a linear rate of the damped Newton method', () => {
    const underTest = stated({
      assumes: ['self-concordant(s)', 'twice-differentiable', 'minimizer'],
      method: dampedNewton,
      claim: 'gap <= 2*(19/20)^k*Delta',
    });
    const testCase = { instance: { objective: { scenario, instance, beyond: true as const } }, parameters: { T: 40 } };
    const decision = confirmExcess(new TestRunner(underTest, 1, effort), underTest.theorem.claims[0], testCase);
    expect(decision).toMatchObject({ outcome: 'violated' });
  });

  it('rejects a Hessian that is wrong by 1%', () => {
    const build = (scale: number) => library.scenarios[scenario].build({ ...instance, scale }) as Problem;
    const problem = { ...build(1), newton: build(1.01).newton, testPoints: [Float64Array.from(instance.start)] };
    expect(library.assumptions['twice-differentiable'].audit!({ problem }, [], stream('audit'), '')).toContain(
      'differs',
    );
  });
});
