/** Tries proofs on variants of theorems. */

import { expect, it } from 'vitest';
import { checkClaim } from '../../../src/engines/proofs/prove.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { method } from '../../../src/model/simulation/define/defineMethod.ts';

export type Spec = Record<string, unknown>;

/** Returns 'proved', or the reason for which the proof is rejected. */
export function verdict(spec: Spec): string {
  const defined = theorem({ assumes: ['smooth(L)'], proof: {}, ...spec } as never);
  const result = checkClaim(defined, defined.claims[0]);
  return result.status === 'proved' ? 'proved' : result.why;
}

/** The first row of each table is true, and shows that the rule applies to the others at all. */
export const expectVerdicts = (rows: readonly (readonly [name: string, expected: string, spec: Spec])[]): void =>
  it.each(rows)('%s: %s', (_, expected, spec) => {
    if (expected === 'proved') expect(verdict(spec)).toBe('proved');
    else expect(verdict(spec)).toContain(expected);
  });

/** Replaces texts in the statement and in the proof, so that a variant gets the proof that fits it. */
export function edited(spec: Spec, edits: Record<string, string>): Spec {
  let text = JSON.stringify(spec);
  for (const [from, to] of Object.entries(edits)) {
    if (!text.includes(from)) throw new Error(`The theorem has no "${from}".`);
    text = text.replaceAll(from, to);
  }
  return JSON.parse(text);
}

/** Defines the method on its own, so that a rule which cannot be simulated still reaches the checker. */
export const unsimulated = (steps: string | string[]) => method({ title: 'Attack', steps });

export const withMethodObject = (spec: Spec): Spec => ({ ...spec, method: unsimulated(spec.method as string[]) });
