import { surveys } from '../../theorems/surveys.js';
import { findables } from '../api/catalog/findables.js';
import { indexed } from '../api/catalog/indexed.js';
import * as handbook from '../api/handbook.js';
import { BoundlabError } from '../common/errors.js';
import { citation } from '../simulation/reference.js';
import type { Library } from '../simulation/registry.js';
import type { HandbookFile } from './handbook.js';
import { listEntry } from './listEntry.js';

/** What lists and searches need of the handbook, made from its theorems. One that has a fault does the others no harm. */
export function handbookFile(
  library: Library = handbook.library,
  unreadable: Readonly<Record<string, Error>> = handbook.unreadable,
): HandbookFile {
  const findable = findables(library);
  const faults = Object.fromEntries(Object.entries(unreadable).map(([id, { message }]) => [id, message]));
  const made = Object.keys(library.theorems).flatMap((id) => {
    try {
      return [{ entry: listEntry(id, library), terms: indexed(findable(id)) }];
    } catch (error) {
      if (!(error instanceof BoundlabError)) throw error;
      faults[id] = error.message;
      return [];
    }
  });
  return {
    theorems: made.map(({ entry }) => entry),
    terms: made.map(({ terms }) => terms),
    unreadable: faults,
    surveys: Object.fromEntries(
      Object.entries(surveys).map(([key, order]) => [key, { ...order, cited: citation(key, library.works).text }]),
    ),
  };
}
