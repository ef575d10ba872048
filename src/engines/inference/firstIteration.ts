/**
 * Gives a fitted bound its range of iterations. A PEP has at least one step, so the fit knows nothing about k = 0.
 *
 * For Nesterov's method the worst gaps at k = 1, 2, 3 are L*D^2 times 1/6, 1/10 and 1/15, and the fit is
 * 2*L*D^2/(k^2 + 5*k + 6). At k = 0 that is L*D^2/3, but the gap can be L*D^2/2. So the answer ends with `when k >= 1`.
 * The worst case at k = 0 is that of a method which stands still for one step.
 */

import { BoundlabError, UnsupportedError } from '../../common/errors.ts';
import { conjunction, literal } from '../../language/ir/build.ts';
import { freeSymbols, withValue } from '../../language/ir/formula.ts';
import { firstAllowedBy, fromIteration } from '../../language/ir/schedule.ts';
import { mapMethod } from '../../model/definitions/applyChange.ts';
import { theoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { worstCase } from '../pep/worstCase.ts';
import { MUTANTS, withStep } from '../testing/stages/vacuity.ts';
import { type Answer, printed } from './answer.ts';
import { withNumbers } from './confirm.ts';
import { type Question, withRight } from './query.ts';
import { EQUAL, type Observation } from './values.ts';

/** Adds the condition of the claim to an answer with a bound, and `k >= 1` unless the bound also holds at k = 0. */
export function withCondition(question: Question, found: Answer): Answer {
  if (found.bound === undefined) return found;
  const { when, left } = question.underTest.theorem.claims[question.claim];
  const points = [...new Map(found.values.map((value) => [JSON.stringify(value.at), value.at])).values()];
  const isCovered =
    found.where?.k !== undefined ||
    (when !== undefined && (firstAllowedBy(when) >= 1 || freeSymbols(when).includes('T'))) ||
    (!freeSymbols(left).includes('k') && points.every((at) => holdsAtStart(question, found, at)));
  const condition = conjunction([isCovered ? undefined : fromIteration(1), when]);
  if (!condition) return found;
  const text = printed(condition, question);
  return { ...found, when: text, result: `${found.result} when ${text}` };
}

function holdsAtStart(question: Question, found: Answer, at: Observation['at']): boolean {
  try {
    const bound = withValue(withNumbers(question, found, at, 0), 'k', literal(0));
    const { id, theorem, library } = withRight(question.underTest, question.claim, bound);
    const claims = theorem.claims.map((claim) => ({ ...claim, when: undefined }));
    const still = { ...mapMethod(theorem, (method) => withStep(method, MUTANTS.still)), claims };
    const worst = worstCase(theoremUnderTest(id, still, library), { horizon: 1, claim: question.claim, symbols: at });
    const excess = worst.least ? worst.bound - worst.value : worst.value - worst.bound;
    return worst.status === 'solved' && Number.isFinite(worst.bound) && excess <= EQUAL * Math.abs(worst.bound);
  } catch (error) {
    if (error instanceof UnsupportedError || error instanceof BoundlabError) return false;
    throw error;
  }
}
