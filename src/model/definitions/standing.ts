/** The standing of a claim: published, attributed, proved by machine, derived in writing, or only conjectured. */
import type { Proof } from './proof.ts';
import { citation, type Work } from './reference.ts';

/** A claim that a work states. It is 'published' if we have seen it there, and otherwise 'attributed'. */
interface CitedStanding {
  readonly kind: 'published' | 'attributed';
  readonly source: string;
  readonly seen?: string;
  readonly differs?: string;
}

/** What the `provenance` of a claim declares. */
export type DeclaredStanding =
  | CitedStanding
  | { readonly kind: 'derived'; readonly derivation: string }
  | { readonly kind: 'conjectured'; readonly remark?: string };

/** The declared standing together with the stored proof. A published or derived claim can be proved by machine too. */
export interface Standing {
  readonly kind: 'published' | 'attributed' | 'proved' | 'derived' | 'conjectured';
  /** For example 'attributed to Drori, Teboulle 2014, Theorem 3.1 (not seen); proved by machine'. */
  readonly text: string;
  /** For a published or attributed claim: the key of the bibliography, with the locator if one is known. */
  readonly source?: string;
  /** The version of that source with which the claim was compared. Without it, the claim is only attributed. */
  readonly seen?: string;
  /** How the hypotheses are weaker than those of that source. */
  readonly differs?: string;
  /** For a derived claim: the argument, or the section of a page in theorems/derivations that has it. */
  readonly derivation?: string;
}

/** Where a claim comes from. It has exactly one of `published`, `derived` and `conjectured`. */
export interface Provenance<Citation = string> {
  /** The work that states this very claim, such as 'drori2014, Theorem 3.1'. */
  readonly published?: Citation;
  /** The version of that work with which the claim was compared, such as 'arXiv v2'. Else it reads "attributed". */
  readonly versionRead?: string;
  /** How the hypotheses are weaker than those of that work. In the handbook, such a claim needs a `proof`. */
  readonly weakerHypotheses?: string;
  /** A complete argument, or the section of a page in theorems/derivations that has it. */
  readonly derived?: string;
  /** True, or a remark that names the conjectured part. */
  readonly conjectured?: true | string;
}

export function declaredStanding(provenance: Provenance = {}): DeclaredStanding | undefined {
  const { published, versionRead, weakerHypotheses, derived, conjectured } = provenance;
  const kind = versionRead ? 'published' : 'attributed';
  if (published) return { kind, source: published, seen: versionRead, differs: weakerHypotheses };
  if (derived) return { kind: 'derived', derivation: derived };
  return conjectured ? { kind: 'conjectured', remark: conjectured === true ? undefined : conjectured } : undefined;
}

/** Tests whether a claim is credited to a work, and hence is not ours. */
export const isCited = (standing?: { readonly kind: Standing['kind'] }): standing is CitedStanding =>
  standing?.kind === 'published' || standing?.kind === 'attributed';

/** Returns the standing of a claim, or undefined if it neither declares one nor has a proof. */
export function standingOf(
  { standing, proof }: { readonly standing?: DeclaredStanding; readonly proof?: Proof },
  works: Readonly<Record<string, Work>>,
): Standing | undefined {
  const proved = proof ? '; proved by machine' : '';
  if (isCited(standing)) {
    const source = citation(standing.source, works).short;
    const credit = standing.seen
      ? `published in ${source} (seen: ${standing.seen})`
      : `attributed to ${source} (not seen)`;
    return { ...standing, text: credit + (standing.differs ? `; extended by us: ${standing.differs}` : '') + proved };
  }
  if (standing?.kind === 'derived')
    return { ...standing, text: `derived${proof ? ' and proved by machine' : ''}: ${standing.derivation}` };
  if (proof) return { kind: 'proved', text: 'proved by machine' };
  return (
    standing && {
      kind: 'conjectured',
      text: `conjectured and only tested${standing.remark ? `: ${standing.remark}` : ''}`,
    }
  );
}
