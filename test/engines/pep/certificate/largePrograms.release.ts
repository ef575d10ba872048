/** Tests the limit on the size of the programs that a check certifies. */
import { expect, it } from 'vitest';
import { exactEvidence } from '../../../../src/engines/pep/evidence.ts';
import { withOnlyClaim } from '../../../../src/model/simulation/cases/applyMutant.ts';
import { theoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../../support/library.ts';

it('solves a large PEP at the full level, and reports that it has no certificate', () => {
  // Ten iterations of three workers have 1,770 constraints. The other eleven points have at most 820.
  const id = 'distributed/easgd-strongly-convex';
  const theorem = library.theorems[id];
  const underTest = withOnlyClaim(theoremUnderTest(id, theorem, library), theorem.claims[1]);
  const [result] = exactEvidence(underTest, 'full');
  expect(result).toMatchObject({
    verdict: 'holds',
    certified: { attempts: 12, reason: 'the PEP has more than 1000 constraints, and needs --level deep' },
  });
  expect(result).toHaveProperty('worst.length', 12);
  expect(result).toHaveProperty('certified.records.length', 11);
});
