/** Builds the index of the handbook. */

import { library } from '../handbook.ts';
import type { HandbookIndex } from '../list.ts';
import { findables } from './findables.ts';
import { toIndexEntry } from './indexed.ts';
import { listEntry } from './listEntry.ts';

/**
 * Builds the index that `list` reads, so that it need not parse any theorem.
 *
 * @param known - Entries that are still current. Their theorems are not parsed.
 * @throws DefinitionError if a theorem of the handbook is invalid.
 */
export function buildIndex(known?: HandbookIndex): HandbookIndex {
  const entries = new Map(known?.theorems.map((entry) => [entry.id, entry]));
  const terms = new Map(known?.terms.map((entry) => [entry.id, entry]));
  const theorems = Object.keys(library.theorems)
    .map((id) => entries.get(id) ?? listEntry(id, library))
    .sort((a, b) => Number(b.tier === 'core') - Number(a.tier === 'core'));
  const findable = findables(library);
  return { theorems, terms: theorems.map(({ id }) => terms.get(id) ?? toIndexEntry(findable(id))) };
}
