/**
 * The committed copy of the handbook's index. Computing the index parses all theorems, which `npm ci` cannot wait for.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { hashFiles, listFiles } from './stamps.mjs';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const FILE = new URL('storedIndex.json', import.meta.url);

function hashTheorems() {
  const files = listFiles(ROOT, ['theorems']).filter((file) => !file.includes('.generated.'));
  return hashFiles(ROOT, files);
}

/** Returns the index, or undefined if a theorem has changed since it was stored. */
export function readStoredIndex() {
  const { hash, ...index } = JSON.parse(readFileSync(FILE, 'utf8'));
  return hash === hashTheorems() ? index : undefined;
}

/** Writes one entry to a line, so that a diff shows which theorems have changed. */
export function storeIndex(index) {
  const lists = Object.entries(index).map(([name, entries]) => {
    const lines = entries.map((entry) => JSON.stringify(entry));
    return `"${name}": [\n${lines.join(',\n')}\n]`;
  });
  writeFileSync(FILE, `{\n"hash": "${hashTheorems()}",\n${lists.join(',\n')}\n}\n`);
}
