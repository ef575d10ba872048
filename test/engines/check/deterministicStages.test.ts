/** Tests how an inconclusive worst case is weighed against a proof. */
import { expect, it } from 'vitest';
import { DeterministicStages } from '../../../src/engines/check/deterministicStages.ts';
import { type WorstCaseResult, worstCaseStage } from '../../../src/engines/testing/stages/worstCaseStage.ts';
import { effortOf } from '../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../src/model/simulation/run/testRunner.ts';
import { stated, type TestText } from '../../support/stated.ts';

const PROOF = { conclusion: { 'bounded-below(x)': '1' } };
const SUSPECT = { hasSignOfViolation: true };

it.each<[string, string, WorstCaseResult['unresolved'], TestText['proof']]>([
  ['not-applicable', 'nothing suggests a violation', { hasSignOfViolation: false }, undefined],
  ['inconclusive', 'an estimate exceeds the bound', SUSPECT, undefined],
  ['not-applicable', 'a complete proof outranks that estimate', SUSPECT, PROOF],
  ['inconclusive', 'the proof is partial', SUSPECT, [{ ...PROOF, when: 'L <= 1' }]],
  ['inconclusive', 'a resolved worst case contradicts the proof', undefined, PROOF],
])('is %s if %s', (outcome, _, unresolved, proof) => {
  const underTest = stated({
    assumes: ['smooth(L)', 'minimizer'],
    method: 'x+ = x - ∇f(x)/L',
    claim: 'gap >= 0',
    proof,
  });
  const result: WorstCaseResult = { verdict: 'inconclusive', worst: [], reason: 'the reason', unresolved };
  const runner = new TestRunner(underTest, 1, effortOf({}));
  const stages = new DeterministicStages(runner, 'full', {});
  const stage = worstCaseStage(runner, [result], stages.provedSuspects([result]), [3]);
  expect(stage).toMatchObject({ outcome, why: 'claim 3: the reason' });
  expect(stage.open.has(0)).toBe(outcome === 'inconclusive');
});

it('does not call the solver if worst cases are skipped', () => {
  const underTest = stated({ assumes: ['smooth(L)', 'minimizer'], method: 'x+ = x - ∇f(x)/L', claim: 'gap >= 0' });
  const runner = new TestRunner(underTest, 1, effortOf({}));
  const stage = new DeterministicStages(runner, 'full', { skip: ['worstCase'] }).worstCases();
  expect(stage).toMatchObject({ outcome: 'not-applicable', why: 'worst cases were skipped', worst: [] });
});
