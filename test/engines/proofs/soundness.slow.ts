/** Tests that no stored or mutated proof is accepted for a false variant of its theorem. */

import { describe, expect, it } from 'vitest';
import { checkClaim } from '../../../src/engines/proofs/prove.js';
import { byRun, oneIn } from '../../support/nightly.js';
import { falseVariants, mutated } from './mutations.js';

const variants = falseVariants();
const BATCH_SIZE = 100;
const batches = Array.from({ length: byRun({ regular: 1, nightly: 100 }) }, (_, batch) => batch);

describe('a false variant of a theorem', { timeout: 1_800_000 }, () => {
  it('is not proved by the proof of the theorem', () => {
    expect(variants).not.toHaveLength(0);
    const accepted = oneIn(4, variants, ({ name }) => name).filter(
      ({ theorem, claim, proof }) => checkClaim(theorem, { ...claim, proof }).status === 'proved',
    );
    expect(accepted.map(({ name }) => name)).toEqual([]);
  });

  it.each(batches)('is not proved by a mutation of that proof, in batch %i', (batch) => {
    const indices = Array.from({ length: BATCH_SIZE }, (_, i) => batch * BATCH_SIZE + i);
    const accepted = indices.filter((i) => {
      const { theorem, claim, proof } = variants[(7 * i) % variants.length];
      return checkClaim(theorem, { ...claim, proof: mutated(proof, String(i)) }).status === 'proved';
    });
    expect(accepted).toEqual([]);
  });
});
