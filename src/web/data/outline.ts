/** Summarizes a proof in a few lines: its invariant, and the inequalities that a step uses. */

import { caseOutline } from '../../engines/proofs/print/latex.ts';
import type { Claim } from '../../model/definitions/claim.ts';
import type { Proof } from '../../model/definitions/proof.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';

/** A line of an argument, with its reason. */
export interface OutlineLine {
  readonly latex: string;
  /** Words, with LaTeX between dollars. */
  readonly by: string;
  /** Assumptions that the reason rests on, by name. */
  readonly needs: readonly string[];
}

/** Why a claim holds, in four lines at most. */
export interface Outline {
  readonly lines: readonly OutlineLine[];
  /** What the lines leave out. */
  readonly closing?: string;
}

/** Returns the invariant of the first case of a proof, and up to three inequalities that it rests on. */
export function outlineOf(theorem: Theorem, claim: Claim, proof: Proof): Outline | undefined {
  const { invariant, conditions, caseCount } = caseOutline(theorem, claim, proof);
  const sense = claim.quantifier.kind === 'in-expectation' ? ' in expectation' : '';
  const lines: OutlineLine[] = [
    ...conditions.slice(0, 3).map(({ latex, name, needs }) => ({ latex, by: name, needs })),
    ...(invariant ? [{ latex: invariant, by: `holds for every $k$${sense}, by induction`, needs: [] }] : []),
  ];
  const summary = `${invariant ? 'Each step' : 'The claim'} is a weighted sum of these inequalities and of squares.`;
  const closing = caseCount > 1 ? `${summary} This is the first of ${caseCount} cases.` : summary;
  return lines.length > 0 ? { lines, ...(conditions.length > 0 && { closing }) } : undefined;
}
