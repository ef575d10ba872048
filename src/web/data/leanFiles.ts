/** Collects the Lean files that the handbook page offers. */

import records from '../../../theorems/_data/lean.json' with { type: 'json' };
import { LEAN_VERSION, preludeText } from '../../proofs/lean/file.js';
import { exportClaim, type LeanRecord } from '../../proofs/lean/records.js';
import type { LeanFiles } from './data.js';
import type { ReportInput } from './input.js';

/** Exports the claims that the report's checks proved, and keeps those whose exact text Lean has accepted. */
export function leanFiles({ ids, library, verdicts }: Pick<ReportInput, 'ids' | 'library' | 'verdicts'>): LeanFiles {
  const accepted = (records as readonly LeanRecord[]).filter(({ status }) => status === 'accepted');
  const proofs: Record<string, string> = {};
  for (const id of ids)
    for (const { claim } of verdicts.get(id)?.proofs ?? []) {
      const record = accepted.find((one) => one.id === id && one.claim === claim);
      if (!record || !library.theorems[id].claims[claim].proof) continue;
      const { text, digest } = exportClaim(id, library.theorems[id], claim);
      if (text && digest === record.digest) proofs[`${id} ${claim}`] = text;
    }
  return { version: LEAN_VERSION, prelude: preludeText(), proofs };
}
