/** A checked proof settles what the tests leave undecided, but neither an excess nor a contradiction. */
import { describe, expect, it } from 'vitest';
import { CheckContext } from '../../../../src/engines/check/context.ts';
import { checkProofs, settleByProofs } from '../../../../src/engines/check/stages.ts';
import { type ClaimResult, type Undecided, verdictOf } from '../../../../src/engines/testing/verdict/claimResult.ts';
import { check, explainVerdict } from '../../../../src/index.ts';
import { theoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../../support/library.ts';
import { PROVED_BOUND, provedTheorem } from '../../../support/provedTheorem.ts';
import { oneIn } from '../../../support/tiers.ts';

type Changes = Parameters<typeof provedTheorem>[0];
const report = (changes: Changes): string => explainVerdict(check(provedTheorem(changes), { quick: true }));

describe('a theorem without a test case', () => {
  const where = ['d >= 1000'];

  it.each<Changes>([{ where }, { claim: `${PROVED_BOUND} when k >= 10^7` }])(
    'passes with a warning for %j',
    (changes) => {
      expect(report(changes)).toMatch(/^PROVED.*Warning +only the proof supports the claim; nothing was tested/s);
    },
  );

  it.each<[string, Changes]>(
    oneIn(3, [
      ['no proof', { where, proof: undefined }],
      ['an untested mutant', { where, mutants: { 'L*D^2/(5*k + 2)': 'too small' } }],
      ['contradictory ranges', { where: [...where, 'd <= 5'] }],
      ['a contradictory condition', { claim: `${PROVED_BOUND} when k < 0` }],
      ['contradictory assumptions', { assumes: ['strongly-convex(mu)', 'smooth(L)', 'lipschitz(G)'] }],
    ]),
  )('is inconclusive with %s', (_, changes) => {
    expect(report(changes)).toMatch(/^INCONCLUSIVE.*Reason/s);
  });

  it('fails with a wrong proof', () => {
    expect(report({ where, claim: 'gap <= L*D^2/(5*k + 2)' })).toMatch(/^PROOF REJECTED.*rejected: /s);
  });
});

it.each<[Undecided, string]>([
  ['imprecise', 'holds'],
  ['excess', 'inconclusive'],
])('turns the undecided result %j of a proved claim into %s', (outcome, expected) => {
  const context = new CheckContext(theoremUnderTest('test', provedTheorem({}), library), {});
  Object.assign(context.outcomes, { randomTests: 'inconclusive', certificate: 'inconclusive' });
  const result: ClaimResult = { outcome, reason: 'undecided', testMethods: [], flags: [], tallies: new Map() };
  expect(verdictOf(settleByProofs(context, [result], checkProofs(context))[0])).toBe(expected);
  expect(context.outcomes).toMatchObject({ randomTests: expected, certificate: 'not-applicable' });
});
