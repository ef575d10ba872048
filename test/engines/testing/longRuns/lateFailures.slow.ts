/** False claims about a deterministic run that looks converged for a long time, and fails only then. */
import { expect, it } from 'vitest';
import { WORK_PER_SECOND, withBudget } from '../../../../src/common/work.ts';
import { TinyProblems } from '../../../../src/engines/testing/longRuns/tinyProblems.ts';
import { findHiddenViolation } from '../../../../src/engines/testing/longRuns/underflow.ts';
import { ALL_SEARCHES } from '../../../../src/engines/testing/stages/searches.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { stated, type TestText } from '../../../support/stated.ts';

const runnerOf = (text: TestText): TestRunner => new TestRunner(stated(text), 1, effortOf({ isNew: true }));

it('refutes a bound on the last iterate by a start near a local maximum', () => {
  const runner = runnerOf({
    assumes: ['smooth(L)', 'bounded-below'],
    method: 'x+ = x - ∇f(x)/(L*sqrt(T))',
    claim: '|∇f(x_T)|^2 <= 8*L*Delta/sqrt(T)',
  });
  const [{ title }] = new TinyProblems(runner.underTest, runner.underTest.theorem.claims, 'limits').limitsOfLongRuns();
  const task = { id: 'limits', work: 0.2 * WORK_PER_SECOND, claims: [0], pool: [], limits: [title] } as const;
  const { claims } = withBudget(task.work, () => ALL_SEARCHES.limits.run(runner, task, {})).value;
  expect(claims[0].violation?.record.entry.scenario).toBe('non-convex/hillside');
});

it.each([
  ['grows', '(1 + k/1000)/L', 'violated'],
  ['is constant', '0.999/L', undefined],
])('follows a run beyond its underflow if the step size %s', (_, eta, outcome) => {
  const runner = runnerOf({
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
    method: `x+ = x - ${eta}*∇f(x)`,
    claim: 'gap <= Delta',
  });
  const instance = { scale: 1, D: 1, d: 1, startRatio: 1, flattest: 1, kappa: 10, asymmetry: 0.9 };
  const objective = { scenario: 'products/parabola-single-free', instance, beyond: true };
  const underflowed = (T: number) => [{ instance: { objective }, parameters: { T } }];
  const found = findHiddenViolation(runner, runner.underTest.theorem.claims[0], underflowed, 'growing schedule');
  expect(found?.decision.outcome).toBe(outcome);
});
