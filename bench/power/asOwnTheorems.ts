/**
 * Counts the true claims of the handbook that are inconclusive as a user's, because measured/bound grows or the tests
 * are vacuous: `npm run bench -- as-own [COUNT]`. Their written proofs are removed.
 */

import { library } from '../../src/api/handbook.ts';
import { check } from '../../src/engines/check/check.ts';
import type { Claim } from '../../src/model/definitions/claim.ts';
import type { Theorem } from '../../src/model/definitions/theorem.ts';
import { hash } from '../../src/numerics/random.ts';

const count = Number(process.argv[2] ?? 150);

const isUpperBound = ({ expected, is }: Claim): boolean => expected === 'holds' && is === '<=';

const sample = Object.entries(library.theorems)
  .filter(([, { method }]) => method)
  .flatMap(([id, theorem]) =>
    theorem.claims.flatMap((claim, index) => (isUpperBound(claim) ? { id, theorem, index } : [])),
  )
  .sort((a, b) => hash(a.id, a.index) - hash(b.id, b.index))
  .slice(0, count);

function alone(theorem: Theorem, index: number): Theorem {
  const { proof: _, ...claim } = theorem.claims[index];
  return { ...theorem, claims: [claim], asymptoticClaims: [], worstCaseClaims: [], mutants: [], ablations: [] };
}

let flagged = 0;
for (const { id, theorem, index } of sample) {
  const inconclusive = (options: Parameters<typeof check>[3]): string | undefined => {
    const [{ verdict, growth, vacuous, reason }] = check(id, alone(theorem, index), library, {
      isNew: true,
      ...options,
    }).claims;
    return verdict === 'inconclusive' && (growth || vacuous) ? reason : undefined;
  };
  // The quick check has both tests. Only the whole one also searches for a proof.
  const reason = inconclusive({ quick: true, searchesScales: true }) && inconclusive({});
  console.error(`${id}, claim ${index}: ${reason ?? 'not flagged'}`);
  if (reason) flagged++;
}
console.log(`${flagged} of ${sample.length} true claims are inconclusive as growing or vacuous`);
