/**
 * Drops each outermost term of the survey's update rules, and lists the variants whose long runs stay within all
 * bounds.
 *
 * A survivor may be a true theorem, so the list is no score. A new survivor means that the long runs have lost power.
 */

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { formulaText } from '../../../../src/language/print/formula.ts';
import { oneIn } from '../../../support/tiers.ts';
import { listDrops, sample, survives, withRule } from './droppedTermsFixtures.ts';

it('has a snapshot for each theorem outside the sample', () => {
  const snapshots = readFileSync(new URL('__snapshots__/droppedTerms.robust.ts.snap', import.meta.url), 'utf8');
  const missing = withRule.filter((id) => !sample.includes(id) && !snapshots.includes(` in ${id} 1`));
  expect(missing, 'Record them with BOUNDLAB_RELEASE=1').toEqual([]);
});

// At these seeds, the problems with the minimizer 0 do not refute it.
it.each(oneIn(3, [1, 5, 6, 7]))('refutes a method that shrinks its iterates toward 0, at seed %d', (seed) => {
  const id = 'sharpness/entropy-sgd';
  const drop = listDrops(id).find(({ dropped }) => formulaText(dropped) === 'alpha*y_k')!;
  expect(survives(id, drop, seed)).toBe(false);
});
