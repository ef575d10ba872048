/** Compares a formula that `ask` has fitted with the worst case at a point that the fit did not use. */

import { BoundlabError, UnsupportedError } from '../../src/common/errors.ts';
import type { Answer } from '../../src/engines/inference/answer.ts';
import { spaceOf, stated, withNumbers } from '../../src/engines/inference/confirm.ts';
import type { Question } from '../../src/engines/inference/query.ts';
import { agree } from '../../src/engines/inference/regression/samples.ts';
import { sizeLimit } from '../../src/engines/inference/values.ts';
import { answer } from '../../src/engines/pep/worstCase.ts';

/** The index of the first new point in the sequence of sample points. The fit uses only earlier points. */
const FIRST_NEW_POINT = 100;
/** The largest number of constraints of the PEP at a new point. */
const MAX_CONSTRAINTS = 1500;
/** Values for the units. At 1, a wrong power of a unit would go unnoticed. */
const UNIT_SIZES = [0.37, 2.9, 0.61, 1.7, 4.3];

/**
 * Returns bound/worst case at a point that was not sampled, which is 1 if the formula is right. Every symbol that the
 * answer does not fix gets a new value, including the units and the integers.
 *
 * @param i - Selects one of the new points, from 0.
 * @returns Undefined if the PEP cannot be solved, or if the formula does not apply to this k.
 */
export function ratioAtNewPoint(question: Question, found: Answer, k: number, i = 0): number | undefined {
  const { k: [first, last] = [k, k], ...ranges } = found.where ?? {};
  if (k < first || k > last) return undefined;
  const { claim } = question;
  const space = spaceOf(question, found);
  const free = space.units.names.filter((name) => !(name in ranges));
  const sizes = Object.fromEntries(free.map((name, j) => [name, UNIT_SIZES[(i + 2 * j) % UNIT_SIZES.length]]));
  const usual = space.at(FIRST_NEW_POINT + i);
  const at = usual && space.scaled(usual, sizes);
  if (!at || found.bound === undefined) return undefined;
  try {
    const underTest = stated(question, withNumbers(question, found, at, k));
    const { worst, solution } = answer(
      underTest,
      { horizon: k, claim, symbols: at },
      { watch: sizeLimit(MAX_CONSTRAINTS) },
    );
    // A worst case near 0 has no significant digits.
    return worst.status === 'solved' && agree(solution.lower, solution.upper) ? worst.boundOverWorst : undefined;
  } catch (error) {
    if (error instanceof UnsupportedError || error instanceof BoundlabError) return undefined;
    throw error;
  }
}
