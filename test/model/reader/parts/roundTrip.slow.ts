/** Tests that "Read as" is the whole statement of each theorem of the handbook. */

import { expect, it } from 'vitest';
import { theorems } from '../../../../theorems/index.ts';
import { roundTripChanges } from '../../../support/roundTrip.ts';
import { oneIn } from '../../../support/tiers.ts';

it.each(oneIn(3, Object.keys(theorems)))('reads %s back without defaults', (id) => {
  expect(roundTripChanges(theorems[id])).toEqual([]);
});
