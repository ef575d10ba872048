/** The costly cases of nearMisses.slow.ts. */
import { expect, it } from 'vitest';
import { BoundlabError } from '../../../../src/common/errors.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { roundTripChanges } from '../../../support/roundTrip.ts';
import { definitions, mutantsOf } from './nearMissesFixtures.ts';

it('reads a theorem that assumes a near miss back from its reading', () => {
  const theorems = definitions.flatMap(mutantsOf).flatMap((text) => {
    try {
      return theorem({ method: 'x_{k+1} = x_k - ∇f(x_k)', where: [text], claim: 'f(x_k) <= f(x_0)' });
    } catch (error) {
      if (error instanceof BoundlabError) return [];
      throw error;
    }
  });
  expect(theorems.length).toBeGreaterThan(200);
  expect(
    theorems.flatMap((defined) => roundTripChanges(defined).map((change) => `${defined.reading()[1]}: ${change}`)),
  ).toEqual([]);
});
