/** Rejects claims that would mistake a computation's random estimate for the expectation that it estimates. */

import { DefinitionError } from '../../../common/errors.ts';
import { freeSymbols, isAffine } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import type { Claim } from '../../definitions/claim.ts';
import type { Theorem } from '../../definitions/theorem.ts';

/** @throws {@link DefinitionError} unless each estimate occurs only linearly, in an expectation on the left side. */
export function expectAveragedEstimates(
  claims: readonly Omit<Claim, 'nonNegative'>[],
  observe: Theorem['computation'],
): void {
  if (!observe?.estimates) return;
  const estimates = new Set(observe.estimates);
  const findEstimate = (formula?: Expr) => formula && freeSymbols(formula).find((symbol) => estimates.has(symbol));
  for (const { left, right, when, quantifier } of claims) {
    const isAveraged = quantifier.kind === 'in-expectation' && isAffine(left, estimates);
    const misused = findEstimate(right) ?? findEstimate(when) ?? (isAveraged ? undefined : findEstimate(left));
    if (misused)
      throw new DefinitionError({
        where: 'claim',
        problem: `the computation only estimates the expectation of ${misused}`,
        advice: `Write E[${misused}] on the left side, and apply no nonlinear function to it.`,
      });
  }
}
