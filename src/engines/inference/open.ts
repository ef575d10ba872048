/**
 * Lists the questions that `ask` answers for a theorem: one for its parameters with a `?`, and one for each such bound.
 */

import { hasPlaceholder } from '../../language/ir/formula.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import type { Answer } from './answer.ts';
import { parameterQuestion, withParameter } from './bestValues.ts';
import { type Question, questionOf } from './query.ts';
import { withSteps } from './steps.ts';
import { openParameters } from './unknown.ts';

/**
 * Yields the questions in order, and receives the answer to each, because a bound depends on the parameters that were
 * found. For a theorem without a `?`, the question is whether its bound can be improved.
 *
 * @param claim - The index of the only claim to consider.
 */
export function* openQuestions(underTest: TheoremUnderTest, claim?: number): Generator<Question, void, Answer> {
  const { theorem } = underTest;
  const open = theorem.claims.flatMap(({ right }, i) => (hasPlaceholder(right) ? [i] : []));
  const indices = claim !== undefined ? [claim] : open.length > 0 ? open : [0];
  const parameters = openParameters(theorem);
  let stated = underTest;
  if (parameters.length > 0) {
    const { formulas } = yield parameterQuestion(underTest, indices[0], parameters);
    if (formulas === undefined) return;
    for (const { name, eachStep } of parameters)
      stated = (eachStep ? withSteps : withParameter)(stated, name, theorem.parse(formulas[name]));
  }
  for (const index of indices) yield questionOf(stated, index);
}
