/**
 * Measures how many seeds refute each false theorem, and how many fail each true one:
 * `npm run bench -- power [NAME...] [SEED...]`. A name is part of an id, or the name of a set.
 */

import { SEARCHES } from '../../src/engines/testing/verdict/verdict.ts';
import { type PowerCase, SETS } from '../../test/engines/testing/power/sets.ts';
import { table } from '../shared/table.ts';

const DEFAULT_SEEDS = [1, 2, 3, 4, 5];
/** A theorem counts as refuted if this fraction of the seeds refutes it. */
const REQUIRED_FRACTION = 4 / 5;

function measure(entry: PowerCase, seed: number) {
  const start = process.cpuUsage();
  const { verdict, refutedBy } = entry.verdictAt(seed);
  const { user, system } = process.cpuUsage(start);
  const seconds = (user + system) / 1e6;
  const stage = refutedBy ? ` by ${refutedBy.stage} after ${refutedBy.work} s of work` : '';
  console.error(`${entry.id}, seed ${seed}: ${verdict}${stage} (${seconds.toFixed(1)} s)`);
  return { id: entry.id, seed, verdict, refutedBy, seconds };
}

/** Returns a table of the seeds whose verdict counts, and their number for each theorem. */
function countSeeds(
  entries: readonly PowerCase[],
  seeds: readonly number[],
  heading: string,
  isCounted: (verdict: string) => boolean,
) {
  const rows: string[][] = [];
  const counts: number[] = [];
  const checks: Check[] = [];
  for (const entry of entries) {
    const runs = seeds.map((seed) => measure(entry, seed));
    const counted = runs.filter(({ verdict }) => isCounted(verdict)).map(({ seed }) => seed);
    const meanSeconds = runs.reduce((sum, { seconds }) => sum + seconds, 0) / runs.length;
    counts.push(counted.length);
    checks.push(...runs);
    rows.push([entry.id, `${counted.length}/${seeds.length}`, counted.join(' ') || 'none', meanSeconds.toFixed(1)]);
  }
  return { counts, checks, text: table(['theorem', heading, 'at seeds', 'processor seconds per seed'], rows) };
}

type Check = ReturnType<typeof measure>;

/** Returns a table of what each stage was the first to refute, and of the work until then in nominal seconds. */
function stageTable(checks: readonly Check[]): string {
  const rows = ['random tests', 'worst case (PEP)', ...SEARCHES].flatMap((stage) => {
    const own = checks.filter(({ refutedBy }) => refutedBy?.stage === stage);
    const work = own.map(({ refutedBy }) => refutedBy!.work).sort((a, b) => a - b);
    const theorems = new Set(own.map(({ id }) => id)).size;
    return own.length > 0 ? [[stage, own.length, theorems, work[work.length >> 1], work.at(-1)].map(String)] : [];
  });
  return table(['stage', 'refutations', 'theorems', 'median work', 'largest work'], rows);
}

function reportPower(set: string, entries: readonly PowerCase[], seeds: readonly number[]): string {
  const { counts, checks, text } = countSeeds(entries, seeds, 'refuted', (verdict) => verdict === 'violated');
  const required = Math.ceil(REQUIRED_FRACTION * seeds.length);
  const refuted = counts.filter((count) => count >= required).length;
  const share = `${refuted} of ${entries.length} (${Math.round((100 * refuted) / entries.length)}%)`;
  return `${text}\n\n${stageTable(checks)}\n\n${set} set: ${share} refuted at ${required} or more of ${seeds.length} seeds\n`;
}

function reportFalseAlarms(entries: readonly PowerCase[], seeds: readonly number[]): string {
  const { counts, text } = countSeeds(entries, seeds, 'failed', (verdict) => verdict !== 'holds');
  const failed = counts.reduce((sum, count) => sum + count, 0);
  return `${text}\n\ntrue set: ${failed} of ${entries.length * seeds.length} checks failed\n`;
}

const isSeed = (word: string): boolean => /^\d+$/.test(word);
const words = process.argv.slice(2);
const names = words.filter((word) => !isSeed(word));
const seeds = words.some(isSeed) ? words.filter(isSeed).map(Number) : DEFAULT_SEEDS;
const isSelected = (set: string, id: string): boolean =>
  names.length === 0 || names.some((name) => name === set || id.includes(name));
const selection = Object.entries(SETS)
  .map(([set, entries]) => ({ set, entries: entries.filter(({ id }) => isSelected(set, id)) }))
  .filter(({ entries }) => entries.length > 0);
if (selection.length === 0) throw new Error(`no theorem matches ${names.join(' or ')}`);
for (const { set, entries } of selection)
  console.log(set === 'true' ? reportFalseAlarms(entries, seeds) : reportPower(set, entries, seeds));
