/**
 * Writes real-optimizers.md from the recordings: npm run optimizers [-- PYTHON [PATTERN]]
 *
 * With a Python that has the libraries, it first records the optimizers again, or those that match the regular expression. To add an
 * optimizer, append a line with only `optimizer` and `as` to the recordings. `.ci/optimizers` installs the libraries.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type OptimizerRecording, optimizer, testRecording } from '../../src/api/optimizer.js';
import { optimizersPage } from './optimizersPage.js';

const RECORDINGS = new URL('../../test/diagnostics/optimizers/recordings.jsonl', import.meta.url);
const PAGE = new URL('../../docs/reference/real-optimizers.md', import.meta.url);

const [interpreter, pattern = ''] = process.argv.slice(2);
const recordings = readFileSync(RECORDINGS, 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as OptimizerRecording);

if (interpreter) {
  const python = interpreter.includes('/') ? resolve(interpreter) : interpreter;
  process.chdir(fileURLToPath(new URL('tfjs', RECORDINGS)));
  for (const [i, { optimizer: source, as, settings }] of recordings.entries()) {
    if (!new RegExp(pattern).test(source)) continue;
    console.log(source);
    recordings[i] = (await optimizer(source, { as, set: settings, python })).recording;
    writeFileSync(RECORDINGS, recordings.map((recording) => `${JSON.stringify(recording)}\n`).join(''));
  }
}

writeFileSync(PAGE, optimizersPage(recordings, recordings.map(testRecording)));
