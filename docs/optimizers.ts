/** Writes real-optimizers.md from what optimizers did when they were recorded; with a Python that has them, records them anew. */
import { readFileSync, writeFileSync } from 'node:fs';
import { askOptimizer } from '../src/diagnostics/optimizers/ask.js';
import { examineRecording, type OptimizerRecording } from '../src/diagnostics/optimizers/examine.js';
import { optimizersPage } from './optimizersPage.js';

const RECORDINGS = new URL('../test/diagnostics/optimizers/recordings.jsonl', import.meta.url);
const PAGE = new URL('real-optimizers.md', import.meta.url);

const [python] = process.argv.slice(2);
let recordings = readFileSync(RECORDINGS, 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as OptimizerRecording);

if (python) {
  const anew: OptimizerRecording[] = [];
  for (const { optimizer, as, settings } of recordings) {
    const { recording } = await askOptimizer(optimizer, { as, settings, python, seconds: 120 });
    console.log(optimizer);
    anew.push(recording);
  }
  recordings = anew;
  writeFileSync(RECORDINGS, recordings.map((recording) => `${JSON.stringify(recording)}\n`).join(''));
}

writeFileSync(PAGE, optimizersPage(recordings, recordings.map(examineRecording)));
