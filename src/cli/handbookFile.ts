import { surveys } from '../../theorems/surveys.js';
import { findables } from '../api/catalog/findables.js';
import { indexed } from '../api/catalog/indexed.js';
import { library } from '../api/handbook.js';
import { citation } from '../simulation/reference.js';
import type { HandbookFile } from './handbook.js';
import { listEntry } from './listEntry.js';

/**
 * Builds the index that `list` reads, so that it need not parse any theorem.
 *
 * @throws DefinitionError if a theorem of the handbook is invalid.
 */
export function handbookFile(): HandbookFile {
  const ids = Object.keys(library.theorems);
  const findable = findables(library);
  return {
    theorems: ids.map((id) => listEntry(id, library)),
    terms: ids.map((id) => indexed(findable(id))),
    surveys: Object.fromEntries(
      Object.entries(surveys).map(([key, order]) => [key, { ...order, cited: citation(key, library.works).text }]),
    ),
  };
}
