/** Tests that each statement of the handbook is read as the original, or is refused, in each of the three spellings. */

import { describe, expect, it } from 'vitest';
import { BoundlabError } from '../../../../src/common/errors.ts';
import { theorems } from '../../../../theorems/index.ts';
import { partsOf, readBack } from '../../../support/roundTrip.ts';
import { SPELLINGS } from '../../../support/spellings.ts';
import { oneIn } from '../../../support/tiers.ts';

/** A reading repeats some formulas as they were written, such as an assumption in a plain statement. */
const inPlainSigns = (part: string): string =>
  part.replaceAll('≤', '<=').replaceAll('−', '-').replaceAll('gradf', '∇f');

/** In LaTeX, its `m = 1` is printed as a condition of each claim, and not as the value of a parameter. */
const PRINTED_DIFFERENTLY = ['LaTeX second-order/lbfgs-one-pair'];

describe.each(Object.entries(SPELLINGS))('in %s', (spelling, respell) => {
  const all = Object.keys(theorems).filter((id) => !PRINTED_DIFFERENTLY.includes(`${spelling} ${id}`));
  const ids = oneIn(32, all, (id) => spelling + id);
  const refused: string[] = [];

  it.each(ids)('reads %s as the original, or refuses it', (id) => {
    const expected = partsOf(readBack(theorems[id])).map(inPlainSigns).toSorted();
    try {
      expect(partsOf(readBack(theorems[id], respell)).map(inPlainSigns).toSorted()).toEqual(expected);
    } catch (error) {
      if (!(error instanceof BoundlabError)) throw error;
      refused.push(`${id}: ${error.problem}`);
    }
  });

  it('reads most statements', () => expect(refused.length, refused.join('\n')).toBeLessThan(ids.length / 4));
});
