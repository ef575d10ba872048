/**
 * The verdicts on a theorem's claims with an unspecified constant, such as `gap = O(1/k)`, and on their mutants
 * (deliberately false variants). The test looks for growth of the constant on larger and larger problems.
 */

import { withBudget, workDone, workLeft } from '../../../common/work.ts';
import type { AsymptoticClaim } from '../../../model/definitions/claim.ts';
import { firstAsymptoticIndex } from '../../../model/definitions/theorem.ts';
import { textsOf } from '../../../model/problems/assumption.ts';
import type { TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { mutationRunner } from '../audit/mutationTesting.ts';
import { buildCounterexample, type ReplaySettings, withReplayCommand } from '../confirm/counterexample.ts';
import { type AsymptoticOptions, testAsymptoticClaim } from '../scaling/asymptoticStage.ts';
import type { ClaimVerdict, Counterexample, MutantResult, OrderResult, Outcome } from '../verdict/verdict.ts';
import type { SearchStageOptions } from './searchStage.ts';

export interface AsymptoticVerdicts {
  readonly claims: readonly ClaimVerdict[];
  readonly mutants: readonly MutantResult[];
  /** The result with the worst status. */
  readonly order?: OrderResult;
  readonly counterexample?: Counterexample;
}

/** The verdict for each status, the worst first. A growing constant is only evidence, and not a counterexample. */
const OUTCOMES: Readonly<Record<OrderResult['status'], Outcome>> = {
  violated: 'violated',
  grows: 'inconclusive',
  inconclusive: 'inconclusive',
  bounded: 'holds',
};

export function checkAsymptoticClaims(
  runner: TestRunner,
  circumstances: ReplaySettings,
  { maxConstant, onProgress }: AsymptoticOptions & Pick<SearchStageOptions, 'onProgress'>,
): AsymptoticVerdicts {
  const start = workDone();
  const total = workLeft();
  const options: AsymptoticOptions = {
    maxConstant,
    onProgress: (step) => onProgress?.(step, Math.min(1, (workDone() - start) / total)),
  };
  const { theorem } = runner.underTest;
  let counterexample: Counterexample | undefined;
  // The claims and their mutants share the budget equally, since each plans to use its part.
  let remaining = theorem.asymptoticClaims.reduce((count, { mutants }) => count + 1 + mutants.length, 0);
  const test = (tester: TestRunner, claim: AsymptoticClaim, given: AsymptoticOptions) =>
    withBudget(workLeft() / remaining--, () => testAsymptoticClaim(tester, claim, given)).value;
  const claims = theorem.asymptoticClaims.map((claim, i): ClaimVerdict => {
    const { order, reason, violation: refutation } = test(runner, claim, options);
    const index = firstAsymptoticIndex(theorem) + i;
    if (refutation && !counterexample) {
      const { underTest, violation, constant } = refutation;
      const ofExplicitClaim = buildCounterexample(underTest, { ...violation, claim: 0 }, circumstances);
      counterexample = withReplayCommand({ ...ofExplicitClaim, claim: index, constant }, circumstances.displayName);
    }
    const {
      text,
      claim: { assumes },
    } = claim;
    return {
      index,
      text,
      statement: text,
      relation: '<=',
      ...(assumes.length > 0 && { assumes: textsOf(assumes) }),
      verdict: OUTCOMES[order.status],
      expected: 'holds',
      tightness: null,
      testMethod: 'growth of the constant',
      reason: reason ?? (order.growth && `the constant keeps growing along ${order.growth.direction}`),
      flags: [],
      order,
    };
  });
  const mutants = theorem.asymptoticClaims.flatMap((claim) =>
    claim.mutants.map(({ claim: mutant, reason }): MutantResult => {
      const { order, reason: whyUndecided } = test(mutationRunner(runner), mutant, { onProgress: options.onProgress });
      const isKilled = order.status === 'grows' || order.status === 'violated';
      const detail = isKilled ? undefined : (whyUndecided ?? 'its constant levels off');
      return { claim: mutant.text, reason, status: isKilled ? 'killed' : 'survived', ratio: null, detail };
    }),
  );
  return { claims, mutants, order: worstOrder(claims), counterexample };
}

export function worstOrder(claims: readonly ClaimVerdict[]): ClaimVerdict['order'] {
  const [order] = Object.keys(OUTCOMES).flatMap((status) =>
    claims.flatMap((claim) => (claim.order?.status === status ? claim.order : [])),
  );
  return order;
}
