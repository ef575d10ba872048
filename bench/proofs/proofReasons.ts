/**
 * Lists why the first claim of each handbook theorem has no proof, without searching:
 * `npm run bench -- missing-proofs`.
 */

import { library } from '../../src/api/handbook.ts';
import { WORK_PER_SECOND } from '../../src/common/work.ts';
import { proveClaim } from '../../src/engines/proofs/prove.ts';

/** This budget suffices to pose the first template, and so to meet everything that the checker does not model. */
const OPTIONS = { work: 0.09 * WORK_PER_SECOND, partial: false, simplify: false };

const idsByReason = new Map<string, string[]>();
for (const [id, theorem] of Object.entries(library.theorems)) {
  const [claim] = theorem.claims;
  const outcome = claim && !claim.proof ? proveClaim(theorem, claim, OPTIONS) : undefined;
  const isModeled = outcome && outcome.failure !== 'unsupported';
  const why = isModeled ? 'the checker models it, but no proof is stored' : outcome?.why;
  const reason = why ?? (claim ? 'proved' : 'it has only worst-case or asymptotic claims');
  const [formula] = /"[^"]*"/.exec(reason) ?? [];
  const kind = reason.replaceAll(/"[^"]*"/g, '"..."');
  idsByReason.getOrInsert(kind, []).push(formula ? `${id}: ${formula}` : id);
}
for (const [reason, ids] of [...idsByReason].sort(([, a], [, b]) => b.length - a.length))
  console.log([`${ids.length}: ${reason}`, ...ids].join('\n    '));
