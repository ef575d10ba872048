/** Builds the index of the handbook. */

import { library } from '../handbook.ts';
import type { HandbookIndex } from '../list.ts';
import { findables } from './findables.ts';
import { toIndexEntry } from './indexed.ts';
import { listEntry } from './listEntry.ts';

/**
 * Builds the index that `list` reads, so that it need not parse any theorem.
 *
 * @throws DefinitionError if a theorem of the handbook is invalid.
 */
export function buildIndex(): HandbookIndex {
  const isCore = (id: string): number => Number(library.theorems[id].tier === 'core');
  const ids = Object.keys(library.theorems).sort((a, b) => isCore(b) - isCore(a));
  const findable = findables(library);
  return {
    theorems: ids.map((id) => listEntry(id, library)),
    terms: ids.map((id) => toIndexEntry(findable(id))),
  };
}
