import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { Finder } from '../api/catalog/finder.js';
import type { Indexed } from '../api/catalog/indexed.js';
import type { ReadingOrder } from '../simulation/readingOrder.js';
import type { ListEntry } from './listEntry.js';
import { FileError, systemReason } from './usage.js';

/** What the build writes of the handbook, so that lists and searches read no theorem. */
export interface HandbookFile {
  readonly theorems: readonly ListEntry[];
  readonly terms: readonly Indexed[];
  readonly surveys: Readonly<Record<string, ListedSurvey>>;
}

/** A survey with the work that it is. */
export interface ListedSurvey extends ReadingOrder {
  readonly cited: string;
}

const PATH = fileURLToPath(new URL('../handbook.json', import.meta.url));

let read: HandbookFile | undefined;

/** All theorems of the handbook as the build found them. */
export function handbook(): HandbookFile {
  if (read) return read;
  try {
    read = JSON.parse(readFileSync(PATH, 'utf8')) as HandbookFile;
  } catch (error) {
    const facts = { where: PATH, expected: 'the index that the build makes', received: systemReason(error) };
    throw new FileError({ ...facts, advice: 'Run `npm run build`.' });
  }
  return read;
}

let finder: Finder | undefined;

/** Finds theorems of the handbook. */
export function handbookFinder(): Finder {
  finder ??= new Finder(handbook().terms);
  return finder;
}

/** Ids of theorems of the handbook that answer a query, the best first. */
export const findInHandbook = (query: string): string[] => handbookFinder().find(query);
