/** The use case `list` for callers that do not have the index that the build wrote. */

import { buildIndex } from './catalog/buildIndex.js';
import { type HandbookIndex, type ListResult, list as listInIndex } from './list.js';

let index: HandbookIndex | undefined;

/**
 * Selects theorems of the handbook by ids and patterns (in handbook order) or by keywords (best match first).
 * The first call parses the entire handbook, which takes a few seconds.
 *
 * @param query - Without any, all theorems are returned.
 * @example
 * list(['heavy', 'ball']).entries.map(({ id }) => id);
 */
export function list(query: string | readonly string[] = []): ListResult {
  index ??= buildIndex();
  return listInIndex(index, [query].flat());
}
