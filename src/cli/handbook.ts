import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { Finder } from '../api/catalog/finder.js';
import type { HandbookIndex } from '../api/list.js';
import { FileError, systemReason } from './usage.js';

const PATH = fileURLToPath(new URL('../handbook.json', import.meta.url));

let read: HandbookIndex | undefined;

/** All theorems of the handbook as the build found them. */
export function handbook(): HandbookIndex {
  if (read) return read;
  try {
    read = JSON.parse(readFileSync(PATH, 'utf8')) as HandbookIndex;
  } catch (error) {
    const facts = {
      where: PATH,
      problem: `cannot read the index of the handbook: ${systemReason(error)}`,
      advice: 'Run `npm run build`.',
    };
    throw new FileError({ ...facts, advice: 'Run `npm run build`.' });
  }
  return read;
}

let finder: Finder | undefined;

/** Finds theorems of the handbook. */
function handbookFinder(): Finder {
  finder ??= new Finder(handbook().terms);
  return finder;
}

/** Ids of theorems of the handbook that answer a query, the best first. */
export const findInHandbook = (query: string): string[] => handbookFinder().find(query);
