/**
 * Stores once what several claims of a theorem have in common, such as the method or a long derivation.
 *
 * @example
 * shareParts({ claims: [{ rule: ['x'] }, { rule: ['x'] }] }); // { claims: [{ rule: ['x'] }, { rule: 0 }] }
 */

import type { ClaimEntry, TheoremSummary } from './data.ts';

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

const without = (record: object, known: object = {}): object =>
  Object.fromEntries(Object.entries(record).filter(([field]) => !Object.hasOwn(known, field)));

const listedClaim = ({ claims }: TheoremSummary, i: number) => claims.find(({ index }) => index === i);

/** Removes what the lists of the page have already, so that the single file stores the record of a claim once. */
export const withoutSummary = (entry: StoredEntry, summary: TheoremSummary): StoredEntry => ({
  ...without(entry, summary),
  claims: entry.claims.map((claim, i) => without(claim, listedClaim(summary, i))),
});

/** Undoes `withoutSummary`. */
export const withSummary = (rest: StoredEntry, summary: TheoremSummary): StoredEntry => ({
  ...summary,
  ...rest,
  claims: rest.claims.map((claim, i) => ({ ...listedClaim(summary, i), ...claim })),
});

/** Undoes `shareParts`. */
export function restoreParts<Entry extends StoredEntry>(entry: Entry): Entry {
  const claims = entry.claims.map((claim) => {
    const shared = PARTS.filter((part) => typeof claim[part] === 'number');
    return { ...claim, ...Object.fromEntries(shared.map((part) => [part, entry.claims[claim[part] as number][part]])) };
  });
  return { ...entry, claims };
}
