/** The costly cases of droppedTerms.slow.ts. */
import { expect, it } from 'vitest';
import { formulaText } from '../../../../src/language/print/formula.ts';
import { listDrops, sample, survives, withRule } from './droppedTermsFixtures.ts';

// Vitest keeps the snapshot of a skipped test, and would report that of a missing one as obsolete.
for (const id of withRule)
  it.runIf(sample.includes(id))(`has no new survivor in ${id}`, () => {
    const survivors = listDrops(id).filter((drop) => survives(id, drop, 1));
    expect(survivors.map(({ sum, dropped }) => `${formulaText(dropped)} in ${formulaText(sum)}`)).toMatchSnapshot();
  });
