/**
 * Stores once what several claims of a theorem have in common, such as the method or a long derivation.
 *
 * @example
 * shareParts({ claims: [{ rule: ['x'] }, { rule: ['x'] }] }); // { claims: [{ rule: ['x'] }, { rule: 0 }] }
 */

import type { ClaimEntry } from './data.ts';

const PARTS = ['opening', 'rule', 'derivation'] as const;
type Part = (typeof PARTS)[number];
type Parts = Partial<Pick<ClaimEntry, Part>>;

/** An entry in which a number stands for the same part of the claim with that index. */
export type StoredEntry = { readonly claims: readonly { readonly [P in Part]?: ClaimEntry[P] | number }[] };

export function shareParts<Entry extends { readonly claims: readonly Parts[] }>(
  entry: Entry,
): Omit<Entry, 'claims'> & StoredEntry {
  const claims: Record<string, unknown>[] = entry.claims.map((claim) => ({ ...claim }));
  for (const part of PARTS) {
    const texts = entry.claims.map((claim) => JSON.stringify(claim[part]));
    for (const [i, text] of texts.entries()) if (text && texts.indexOf(text) < i) claims[i][part] = texts.indexOf(text);
  }
  return { ...entry, claims };
}

/** Undoes `shareParts`. */
export function restoreParts<Entry extends StoredEntry>(entry: Entry): Entry {
  const claims = entry.claims.map((claim) => {
    const shared = PARTS.filter((part) => typeof claim[part] === 'number');
    return { ...claim, ...Object.fromEntries(shared.map((part) => [part, entry.claims[claim[part] as number][part]])) };
  });
  return { ...entry, claims };
}
