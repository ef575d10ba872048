/** The program that writes dist/handbook.json if it is missing. The build deletes an index that is out of date. */

import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { buildIndex } from '../api/catalog/buildIndex.ts';
import { setV8Flags } from '../api/node/jitFlags.ts';
import { BoundlabError } from '../common/errors.ts';
import { FileError } from '../common/fileError.ts';
import { INDEX_PATH, INDEX_WRITER } from './theorems/handbook.ts';

function writeIndex(): void {
  if (process.stderr.isTTY) console.error('Indexing the handbook, once for this build.');
  const program = readFileSync(INDEX_WRITER);
  const index = JSON.stringify(buildIndex());
  if (!program.equals(readFileSync(INDEX_WRITER)))
    throw new FileError({ where: INDEX_PATH, problem: 'the program was rebuilt meanwhile', advice: 'Try again.' });
  // Another process may be reading or writing the index.
  const temporary = `${INDEX_PATH}.${process.pid}`;
  writeFileSync(temporary, index);
  renameSync(temporary, INDEX_PATH);
}

setV8Flags();
try {
  if (!existsSync(INDEX_PATH)) writeIndex();
} catch (error) {
  if (!(error instanceof BoundlabError)) throw error;
  console.error(error.message);
  process.exitCode = 2;
}
