/** Pairs of a false variant of a handbook theorem and a proof that is a small change to the proof of the true one. */

import { applyChange } from '../../../src/model/definitions/applyChange.js';
import type { Claim } from '../../../src/model/definitions/claim.js';
import type { Proof } from '../../../src/model/definitions/proof.js';
import type { Theorem } from '../../../src/model/definitions/theorem.js';
import { seededStreams } from '../../../src/numerics/random.js';
import { library } from '../../support/library.js';

export interface FalseVariant {
  readonly name: string;
  readonly theorem: Theorem;
  readonly claim: Claim;
  readonly proof: Proof;
}

/** The mutants that the handbook refutes, of the claims that have a proof. */
export const falseVariants = (): FalseVariant[] =>
  Object.entries(library.theorems).flatMap(([id, original]) =>
    original.mutants.flatMap((mutant, i) => {
      const { proof } = original.claims[mutant.claim ?? 0];
      if (!proof || mutant.anyClaim) return [];
      const theorem = applyChange(original, mutant);
      return { name: `${id}, mutant ${i}`, theorem, claim: theorem.claims[0], proof };
    }),
  );

const FACTORS = ['0', '-1', '2', '1/2', '0.999', '1.001', '0.9', 'k', '(k + 1)'];

/** Changes one to three strings or numbers of a proof. */
export function mutated(proof: Proof, seed: string): Proof {
  const stream = seededStreams(seed).of('mutation');
  const pick = <T>(list: readonly T[]): T => list[stream.index(list.length)];
  const copy = JSON.parse(JSON.stringify(proof));
  const fieldsOf = (node: Record<string, unknown>): [Record<string, unknown>, string][] =>
    Object.entries(node).flatMap(([key, value]) =>
      typeof value === 'object'
        ? fieldsOf(value as Record<string, unknown>)
        : [[node, key] as [Record<string, unknown>, string]],
    );
  for (let count = 1 + stream.index(3); count > 0 && fieldsOf(copy).length > 0; count--) {
    const [node, key] = pick(fieldsOf(copy));
    const value = node[key];
    if (typeof value !== 'string') node[key] = typeof value === 'number' ? Math.max(0, value + pick([-1, 1])) : !value;
    else if (value.includes('= ')) node[key] = value.replace(/= (.*)$/, `= ${pick(FACTORS)}*($1)`);
    else if (Array.isArray(node)) node[key] = value.replace(/\d+/, (digits) => `${digits}1`);
    else if (stream.index(4) > 0) node[key] = `${pick(FACTORS)}*(${value})`;
    else node[key.replace(/\((.*), (.*)\)$/, '($2, $1)')] = value;
  }
  return copy;
}
