/** The use case `list`: selects and counts theorems in the index that the build wrote, without loading any of them. */

import { Finder } from './catalog/finder.ts';
import type { Indexed } from './catalog/indexed.ts';
import type { ListEntry } from './catalog/listEntry.ts';
import { isName, matchingIds } from './catalog/patterns.ts';

export interface HandbookIndex {
  readonly theorems: readonly ListEntry[];
  readonly terms: readonly Indexed[];
}

/** The result of {@link list}: the matches, or suggestions if there are none. */
export interface ListResult {
  readonly entries: readonly ListEntry[];
  /** If a keyword search found nothing: the closest theorems. */
  readonly nearest?: readonly ListEntry[];
  /** An id or pattern of the query that matches no theorem. */
  readonly unknownId?: string;
}

/**
 * Selects theorems by ids and patterns (the core first) or by keywords (best match first).
 *
 * @param query - Without any, all theorems are returned.
 * @example
 * list(index, ['heavy', 'ball']).entries.map(({ id }) => id);
 */
export function list(index: HandbookIndex, query: readonly string[] = []): ListResult {
  if (query.length === 0) return { entries: index.theorems };
  const byId = new Map(index.theorems.map((entry) => [entry.id, entry]));
  const lookUp = (ids: readonly string[]): ListEntry[] => ids.flatMap((id) => byId.get(id) ?? []);
  const matches = query.map((argument) => matchingIds(argument, [...byId.keys()]));
  const unknownId = query.find((argument, i) => matches[i].length === 0 && isName(argument));
  if (unknownId !== undefined) return { entries: [], unknownId };
  if (matches.every((ids) => ids.length > 0)) return { entries: lookUp([...new Set(matches.flat())]) };
  const finder = new Finder(index.terms);
  const entries = lookUp(finder.find(query.join(' ')));
  return entries.length > 0 ? { entries } : { entries, nearest: lookUp(finder.nearest(query.join(' '))) };
}

const EVIDENCE: readonly (readonly [label: string, applies: (entry: ListEntry) => boolean])[] = [
  ['tested numerically', ({ stages }) => stages.includes('randomTests')],
  [
    'with a claim compared with its source',
    ({ claims, otherClaims }) => [...claims, ...otherClaims].some(({ standing }) => standing?.seen),
  ],
  ['with a PEP formulation', ({ stages }) => stages.includes('worstCase')],
  ['whose worst case can be certified', ({ stages }) => stages.includes('certificate')],
  ['with a claim proved for every k', ({ claims }) => claims.some(({ proved }) => proved)],
  ['with the first claim proved for every k', ({ claims: [first] }) => first?.proved === true],
  ['with all claims proved for every k', ({ stages }) => stages.includes('proof')],
];

/** Counts the theorems with each kind of evidence. */
export const countEvidence = (entries: readonly ListEntry[]): { label: string; count: number }[] =>
  EVIDENCE.map(([label, applies]) => ({ label, count: entries.filter(applies).length }));
