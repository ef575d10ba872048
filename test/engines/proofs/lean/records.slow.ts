/**
 * Tests that scenarios/survey/results/lean.json is about the files that the export writes now. It does not run Lean.
 */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { exportClaim, isCurrent, type LeanRecord, provedClaims } from '../../../../src/engines/proofs/lean/records.ts';
import { library } from '../../../support/library.ts';
import { oneIn } from '../../../support/tiers.ts';

const ADVICE = 'Update the records: npm run test:external -- lean --changed --write';

const records: LeanRecord[] = JSON.parse(readFileSync('scenarios/survey/results/lean.json', 'utf8'));

it('has a current record for each claim with a proof', () => {
  expect(
    records.map(({ id, claim }) => ({ id, claim })),
    ADVICE,
  ).toEqual(provedClaims(library.theorems));
  // A change of the export makes most records stale. A record that is missed here is not shown as accepted on the page.
  const stale = oneIn(15, records, ({ id }) => id).filter(
    (record) => !isCurrent(record, exportClaim(record.id, library.theorems[record.id], record.claim)),
  );
  expect(stale, ADVICE).toEqual([]);
}, 180_000);
