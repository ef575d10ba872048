/** A change that keeps the meaning of a statement must not give it another reading. `run.ts` prints all counts. */

import { expect, it } from 'vitest';
import { isRelease, oneIn } from '../../../support/tiers.ts';
import { corpus } from './corpus.ts';
import { type Row, rowsOf } from './run.ts';

/** These changes make the text itself ambiguous. */
const AMBIGUOUS = [
  // With `x_t = x_{t-1} - ...` and t >= 1, the initial point may be x_0 as well as x_1.
  'count from 1: paper Nesterov without an x',
  // Next to a regret, ℓ is the loss of a round.
  'objective ell: printed online/dual-averaging',
];

const MAX_REFUSALS = 210;

const rows: Row[] = [];
const count = (outcome: string) => rows.filter((row) => row.outcome === outcome).length;

it.each(oneIn(20, corpus(), ({ id }) => id))('keeps the reading of $id', { timeout: 120_000 }, (entry) => {
  const own = rowsOf(entry);
  rows.push(...own);
  const different = own.filter(
    ({ outcome, transformation, id }) => outcome === 'different' && !AMBIGUOUS.includes(`${transformation}: ${id}`),
  );
  expect(different).toEqual([]);
});

it('reads most variants', () => {
  expect(count('same')).toBeGreaterThan((isRelease ? 0.9 : 0.75) * rows.length);
  expect(count('refused')).toBeLessThanOrEqual(MAX_REFUSALS);
});
