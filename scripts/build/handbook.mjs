/** Writes dist/handbook.json, an index that lets `list` search the handbook without loading any theorem. */
import { statSync, writeFileSync } from 'node:fs';

const program = new URL('../../dist/cli/buildIndex.js', import.meta.url);
const index = new URL('../../dist/handbook.json', import.meta.url);
const modified = (file) => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;

// Parsing all theorems takes ten seconds. The program imports its chunks by the hash of their contents, and bundle.mjs
// writes only files that changed, so an index that is newer than the program is up to date.
if (modified(index) <= modified(program)) {
  const [{ buildIndex }, { BoundlabError }] = await Promise.all([import(program), import('../../dist/index.js')]);
  try {
    writeFileSync(index, JSON.stringify(buildIndex()));
  } catch (error) {
    if (!(error instanceof BoundlabError)) throw error;
    console.error(error.message);
    process.exitCode = 2;
  }
}
