/** Loads and searches the index of the handbook, which is much faster than loading the theorems themselves. */

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { Finder } from '../../api/catalog/finder.ts';
import type { HandbookIndex } from '../../api/list.ts';
import { FileError, systemReason } from '../../common/fileError.ts';

export const INDEX_PATH = fileURLToPath(new URL('../handbook.json', import.meta.url));
export const INDEX_WRITER = fileURLToPath(new URL('../cli/writeIndex.js', import.meta.url));

/** Writes the index if it is missing, which happens only after an edit of the handbook. This parses all theorems. */
export function ensureIndex(): void {
  // The program that writes it exists only in the bundle.
  if (!existsSync(INDEX_PATH) && existsSync(INDEX_WRITER))
    spawnSync(process.execPath, [INDEX_WRITER], { stdio: ['ignore', 'ignore', 'inherit'] });
}

let index: HandbookIndex | undefined;

/** Returns the index of the handbook. */
export function handbook(): HandbookIndex {
  if (index) return index;
  try {
    ensureIndex();
    index = JSON.parse(readFileSync(INDEX_PATH, 'utf8')) as HandbookIndex;
  } catch (error) {
    throw new FileError({
      where: INDEX_PATH,
      problem: `cannot read the index of the handbook: ${systemReason(error)}`,
      advice: 'Run `npm run build index`.',
    });
  }
  return index;
}

let finder: Finder | undefined;

function handbookFinder(): Finder {
  finder ??= new Finder(handbook().terms);
  return finder;
}

/** Returns the ids of the theorems that match a query, best match first. */
export const findInHandbook = (query: string): string[] => handbookFinder().find(query);
