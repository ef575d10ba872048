/**
 * Prevents the verdict `violated` if the violation depends on something that boundlab has guessed: the reading of an
 * ambiguous formula, or an estimate of a function's constants.
 */

import { BoundlabError } from '../common/errors.js';
import { type ComposedInstance, theoremUnderTest } from '../simulation/experiment.js';
import { doubtfulAssumption } from '../simulation/hypotheses.js';
import type { Library } from '../simulation/registry.js';
import type { OtherReading, Theorem } from '../simulation/theorem.js';
import { doubtfulAssumptionOn } from './hypothesisGate.js';
import type { Verdict } from './verdict.js';

/** Checks a theorem. If its reading is a guess, a violation counts only if it also occurs under the other readings. */
export function withoutGuesses(theorem: Theorem, library: Library, check: (reading: Theorem) => Verdict): Verdict {
  const verdict = check(theorem);
  const isUnexpected = verdict.claims.some((claim) => claim.verdict === 'violated' && claim.expected === 'holds');
  if (isUnexpected && theorem.estimatedConstants?.length)
    return undecided(
      verdict,
      `the claim is violated with the estimate of ${theorem.estimatedConstants.join(' and ')}, which may be wrong. ` +
        'If you know the value, write it in the assumption and in the formulas, as in smooth(8)',
    );
  const unmet = isUnexpected && doubtAboutCounterexample(theorem, library, verdict);
  if (unmet) return undecided(verdict, `the claim fails on a test case, but ${unmet}`);
  const isSpared = ({ theorem: reading }: OtherReading): boolean => {
    try {
      const other = check(reading());
      return other.verdict !== 'violated' && other.scenarios.length > 0;
    } catch (error) {
      if (error instanceof BoundlabError) return false;
      throw error;
    }
  };
  const other = isUnexpected && theorem.otherReadings?.find(isSpared);
  return other
    ? undecided(verdict, `the claim is violated ${other.difference}. Say which is meant: ${other.advice}`)
    : verdict;
}

function doubtAboutCounterexample(
  theorem: Theorem,
  library: Library,
  { id, counterexample }: Verdict,
): string | undefined {
  const doubt = doubtfulAssumption(theorem);
  if (!doubt || !counterexample) return doubt;
  return doubtfulAssumptionOn(theoremUnderTest(id, theorem, library), counterexample.instance as ComposedInstance);
}

function undecided(verdict: Verdict, reason: string): Verdict {
  const weakened = <T extends string>(outcome: T) => (outcome === 'violated' ? 'inconclusive' : outcome);
  const { counterexample: _, ...rest } = verdict;
  return {
    ...rest,
    verdict: 'inconclusive',
    stages: Object.fromEntries(
      Object.entries(verdict.stages).map(([stage, outcome]) => [stage, weakened(outcome)]),
    ) as Verdict['stages'],
    claims: verdict.claims.map((claim) =>
      claim.verdict === 'violated' && claim.expected === 'holds'
        ? { ...claim, verdict: 'inconclusive', reason }
        : claim,
    ),
  };
}
