/**
 * The committed copy of the handbook's index. Computing the index parses all theorems, which `npm ci` cannot wait for.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { HandbookIndex } from '../../src/api/list.ts';
import { hashFiles, listFiles } from './stamps.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const FILE = new URL('storedIndex.json', import.meta.url);

const HASH_LENGTH = 12;

/** Each file has its own hash, so that two branches with different theorems change different lines. */
function hashTheorems() {
  const files = listFiles(ROOT, ['theorems']).filter((file) => !file.includes('.generated.'));
  return files.map((file) => `${file} ${hashFiles(ROOT, [file]).slice(0, HASH_LENGTH)}`);
}

const readFile = (): HandbookIndex & { readonly hashes: readonly string[] } => JSON.parse(readFileSync(FILE, 'utf8'));

/** Returns the index, or undefined if a theorem has changed since it was stored. */
export function readStoredIndex(): HandbookIndex | undefined {
  const { hashes, ...index } = readFile();
  return String(hashes) === String(hashTheorems()) ? index : undefined;
}

/** Returns the stored entries of the theorems other than `ids`, if only the files of `ids` have changed. */
export function readOtherEntries(ids: readonly string[]): HandbookIndex | undefined {
  const { hashes, theorems, terms } = readFile();
  const changed = new Set(hashes).symmetricDifference(new Set(hashTheorems()));
  if (!changed.values().every((line) => ids.some((id) => line.startsWith(`theorems/${id}.ts `)))) return undefined;
  const isOther = ({ id }: { readonly id: string }): boolean => !ids.includes(id);
  return { theorems: theorems.filter(isOther), terms: terms.filter(isOther) };
}

/** Writes one entry to a line, so that a diff shows which theorems have changed. */
export function storeIndex(index: HandbookIndex): void {
  const lists = Object.entries<readonly unknown[]>({ hashes: hashTheorems(), ...index }).map(([name, entries]) => {
    const lines = entries.map((entry) => JSON.stringify(entry));
    return `"${name}": [\n${lines.join(',\n')}\n]`;
  });
  writeFileSync(FILE, `{\n${lists.join(',\n')}\n}\n`);
}
