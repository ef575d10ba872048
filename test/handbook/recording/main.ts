/**
 * Compares the handbook with its recording: `npm run recording -- [--values] [--write] [ID_PREFIX...]`.
 *
 * `--values` compares only the sides of the claims, and skips the slower `check`. `--write` replaces the recorded results
 * that differ; say in the commit why each one changed.
 */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { library } from '../../../src/api/handbook.js';
import { builtPool } from '../../support/checkInThreads.js';
import { differences, readRecording, writeRecording } from './store.js';
import { type RecordedCase, recordValues } from './values.js';
import { recordVerdict } from './verdicts.js';

const SHOWN_DIFFERENCES = 4;

const { values: flags, positionals: prefixes } = parseArgs({
  options: { values: { type: 'boolean' }, write: { type: 'boolean' } },
  allowPositionals: true,
});
const isSelected = (id: string): boolean => prefixes.length === 0 || prefixes.some((prefix) => id.startsWith(prefix));
const ids = Object.keys(library.theorems).filter(isSelected);

/** Compares one recording with the current results, and sets the exit status if any difference remains. */
async function compare<T>(
  name: 'values' | 'verdicts',
  compute: (id: string, recorded: T | undefined) => T | Promise<T>,
): Promise<void> {
  const recording = readRecording<T>(name);
  const selected = new Set([...ids, ...[...recording.keys()].filter(isSelected)]);
  let changed = 0;
  let failed = 0;
  for (const id of selected) {
    try {
      const current = ids.includes(id) ? await compute(id, recording.get(id)) : undefined;
      const found = differences(recording.get(id), current);
      if (found.length === 0) continue;
      changed++;
      console.log([`${id}: ${found.length} differences`, ...found.slice(0, SHOWN_DIFFERENCES)].join('\n  '));
      if (current === undefined) recording.delete(id);
      else recording.set(id, current);
    } catch (error) {
      failed++;
      console.log(`${id}: ${(error as Error).message}`);
    }
  }
  if (flags.write) writeRecording(name, recording);
  const unchanged = selected.size - changed - failed;
  console.log(`${name}: ${unchanged} unchanged, ${changed} ${flags.write ? 'written' : 'changed'}, ${failed} failed`);
  if (selected.size === 0 || failed > 0 || (changed > 0 && !flags.write)) process.exitCode = 1;
}

await compare<RecordedCase[]>('values', recordValues);
if (!flags.values) {
  const pool = (await builtPool()).startPool(availableParallelism());
  const outcomes = new Map(ids.map((id) => [id, pool.check({ id, inputs: { files: [], inline: [] }, options: {} })]));
  await compare('verdicts', async (id) => {
    const outcome = await outcomes.get(id)!;
    if ('error' in outcome) throw new Error(outcome.error.message);
    return recordVerdict(outcome.value);
  });
  await pool.close();
}
