/** Writes dist/handbook.json: what lists and searches need of all theorems, so that they read none. */
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { handbookFile } from '../../dist/cli/handbookFile.js';
import { BoundlabError } from '../../dist/index.js';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');

try {
  writeFileSync(join(root, 'dist', 'handbook.json'), JSON.stringify(handbookFile()));
} catch (error) {
  if (!(error instanceof BoundlabError)) throw error;
  console.error(error.message);
  process.exitCode = 2;
}
