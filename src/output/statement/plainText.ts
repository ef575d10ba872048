/**
 * What `show` prints about a theorem besides its "Read as": each claim with its standing, and a method's pseudocode.
 */

import { mathText } from '../../common/mathText.ts';
import { contains, isQuery } from '../../language/ir/traverse.ts';
import { formulasOf, partsOfKind } from '../../model/definitions/parts.ts';
import { allClaims } from '../../model/definitions/theorem.ts';
import { printReading } from '../../model/reader/parts/reading.ts';
import { creditOf } from './credit.ts';
import { hasNoise } from './displayedParts.ts';
import { type Stated, typesetTheorem } from './typesetTheorem.ts';

export interface ClaimText {
  readonly statement: string;
  readonly isFalse: boolean;
  /**
   * The definitions that "Read as" lacks because only a false claim has them, the summary, the standing, and the
   * derivation.
   */
  readonly remarks: readonly string[];
}

export function claimTexts(stated: Stated): ClaimText[] {
  const { parts, asWritten = String } = stated.theorem;
  const shown = parts().map(({ text }) => text);
  return allClaims(stated.theorem).map((claim) => {
    const all = parts(claim);
    const own = all.filter((part) => part.kind === 'claim' || ('isOfClaim' in part && part.isOfClaim));
    const missing = partsOfKind(all, 'definition').filter(({ text }) => !shown.includes(text));
    const isFalse = 'expected' in claim && claim.expected === 'violated';
    const { text, inFull } = creditOf(stated, claim);
    const standing = isFalse ? `false, ${text}` : inFull;
    const remarks = [
      ...printReading(missing).map(asWritten),
      claim.summary,
      standing && `Standing: ${standing}`,
      claim.standing?.kind === 'derived' && `Derived: ${claim.standing.derivation}`,
    ];
    return { statement: asWritten(printReading(own)[0]), isFalse, remarks: remarks.flatMap((line) => line || []) };
  });
}

/**
 * Writes ∇f for the stochastic gradient g in the first line of "Read as", if no claim assumes noise. The engines then
 * run the method with exact gradients, and the claims may be false for any other g.
 */
export function withExactGradientText({ theorem, library }: Stated, reading: readonly string[]): readonly string[] {
  const steps = partsOfKind(theorem.parts(), 'step').flatMap(formulasOf);
  const callsG = steps.some((step) => contains(step, (part) => isQuery(part, 'sample') && !part.of));
  if (!callsG || allClaims(theorem).some((claim) => hasNoise(theorem.parts(claim), library))) return reading;
  const gradient = `∇${theorem.notation?.objective ?? 'f'}(`;
  return reading.with(0, reading[0].replace(/\bg(_\w+)?\(/g, gradient));
}

/** Returns the lines of a method in code, of which "Read as" has only the name. */
export function pseudocodeText(stated: Stated): string[] {
  const [claim] = allClaims(stated.theorem);
  if (partsOfKind(stated.theorem.parts(claim), 'code').length === 0) return [];
  return typesetTheorem(stated, claim).rule.map((line) => mathText(`$${line}$`));
}
