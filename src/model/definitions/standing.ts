/** The standing of a claim: whether it is published, proved by machine, derived in writing, or only conjectured. */
import type { Proof } from './proof.js';
import { citation, type Work } from './reference.js';

/** What the `standing` field of a claim declares. */
export type DeclaredStanding =
  | { readonly kind: 'published'; readonly source: string; readonly seen?: string; readonly differs?: string }
  | { readonly kind: 'derived'; readonly derivation: string }
  | { readonly kind: 'conjectured'; readonly remark?: string };

/** The declared standing together with the stored proof. A published or derived claim can be proved by machine too. */
export interface Standing {
  readonly kind: 'published' | 'proved' | 'derived' | 'conjectured';
  /** For example 'attributed to Drori, Teboulle 2014, Theorem 3.1 (not seen); proved by machine'. */
  readonly text: string;
  /** For a published claim: the key of the bibliography, with the locator if one is known. */
  readonly source?: string;
  /** The version of that source with which the claim was compared. Without it, the claim is only attributed. */
  readonly seen?: string;
  /** How the hypotheses are weaker than those of that source. */
  readonly differs?: string;
  /** For a derived claim: the argument, or the section of a page in docs/explanation that has it. */
  readonly derivation?: string;
}

/** Parses the `standing` field. Returns undefined if the text has none of its three forms. */
export function parseStanding(text: string, seen?: string, differs?: string): DeclaredStanding | undefined {
  const [, kind, detail] = /^(derived|conjectured)(?:: (.+))?$/s.exec(text) ?? [];
  if (kind === 'conjectured') return { kind, remark: detail };
  if (kind === 'derived') return detail ? { kind, derivation: detail } : undefined;
  return /^[a-z]+\d{4}\w*(, .+)?$/i.test(text) ? { kind: 'published', source: text, seen, differs } : undefined;
}

/** Returns the standing of a claim, or undefined if it neither declares one nor has a proof. */
export function standingOf(
  { standing, proof }: { readonly standing?: DeclaredStanding; readonly proof?: Proof },
  works: Readonly<Record<string, Work>>,
): Standing | undefined {
  const proved = proof ? '; proved by machine' : '';
  if (standing?.kind === 'published') {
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
