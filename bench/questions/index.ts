/** Measures how often `boundlab ask` finds and proves a tight bound. */

import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inProcess } from '../shared/inProcess.ts';
import { table } from '../shared/table.ts';
import type { AskedSeries, AskedTheorem } from './timed.ts';

const {
  /** Comma-separated substrings that select theorem ids. */
  BOUNDLAB_ASK = '',
  /** The number of random questions. */
  BOUNDLAB_ASKS = '1000',
  /** The processor seconds allowed for a formula, and again for its proof. */
  BOUNDLAB_SECONDS = '30',
  BOUNDLAB_PROVE = '0',
  /**
   * The folder for answers, from which an interrupted run resumes. The default depends on the state of the source code.
   */
  BOUNDLAB_KEEP,
  /**
   * The folder for solved PEPs. They stay valid if the formula search changes, but not if a theorem or the solver does.
   */
  BOUNDLAB_SOLVED,
} = process.env;

const FRESH = 1e-5;
const PROOF_SECONDS = 60;

type Asking = (name: string, of: AskedSeries['of'], proofSeconds?: number) => readonly AskedTheorem[];

const asking = (work: (ask: Asking) => string): Promise<string> =>
  inProcess<readonly AskedTheorem[]>('questions/timed.ts', (run, folder) => {
    const program = createHash('sha256').update(readFileSync(join(folder, 'program.mjs')));
    const kept = BOUNDLAB_KEEP ?? join(tmpdir(), `boundlab-asked-${program.digest('hex').slice(0, 16)}`);
    const solved = BOUNDLAB_SOLVED ?? join(kept, 'solved');
    for (const folder of [kept, solved]) mkdirSync(folder, { recursive: true });
    return work((name, of, proofSeconds = Number(BOUNDLAB_PROVE)) => {
      const file = join(kept, `${name}.jsonl`);
      const series: AskedSeries = { of, file, solved, seconds: Number(BOUNDLAB_SECONDS), proofSeconds };
      // An example that cannot be formulated counts as one without a formula.
      return run(JSON.stringify(series)).filter(({ status }) => of === 'examples' || status !== 'no worst case');
    });
  });

const isFound = ({ result }: AskedTheorem): boolean => result !== undefined;
const isWhole = (theorem: AskedTheorem): boolean => isFound(theorem) && !theorem.where;
const isPart = (theorem: AskedTheorem): boolean => isFound(theorem) && !isWhole(theorem) && !theorem.simpler;
const fails = ({ fresh = {} }: AskedTheorem): boolean =>
  Object.values(fresh).some((ratio) => Math.abs(ratio - 1) > FRESH);
const share = (some: readonly AskedTheorem[], wanted: (theorem: AskedTheorem) => boolean): string =>
  `${some.filter(wanted).length} of ${some.length}`;
const median = (numbers: readonly number[]): string =>
  [...numbers].sort((a, b) => a - b)[numbers.length >> 1]?.toFixed(1) ?? '-';

/** Summarizes the quality of the formulas and the time that they took. */
function summaryRows(all: readonly AskedTheorem[]): string[][] {
  const found = all.filter(isFound);
  const tried = found.filter(({ fresh = {} }) => Object.keys(fresh).length > 0);
  const withProof = found.filter(({ status, unproved }) => status === 'proved' || unproved !== undefined);
  return [
    [`given up after ${BOUNDLAB_SECONDS} s`, share(all, ({ status }) => status === 'too slow')],
    ['formulas that fail at a fresh place, after 1, 4 or 10 steps', share(tried, fails)],
    ...(withProof.length > 0
      ? [['formulas that are then proved', share(withProof, ({ status }) => status === 'proved')]]
      : []),
    ['a formula, median of processor seconds', median(found.map(({ seconds }) => seconds!))],
    ['and of worst cases', median(found.map(({ worstCases }) => worstCases!))],
  ];
}

const answers = (all: readonly AskedTheorem[]): string =>
  table(
    ['question', 'found', 'worth', 'CPU s'],
    all.map((theorem) => [
      theorem.id,
      `${theorem.result ?? (theorem.above ? `below ${theorem.above.formula}` : '-')}${theorem.where ? ' (on a part)' : ''}`,
      fails(theorem) ? 'FAILS' : theorem.status,
      theorem.seconds?.toFixed(1) ?? '-',
    ]),
  );

/**
 * L*D^2 divided by the best known worst case of 1 to 10 gradient steps (Grimmer, Shu and Wang 2024; Zhang and Jiang
 * 2024).
 */
const BEST_KNOWN = [8, 15.1639, 23.3137, 32.0824, 41.5443, 51.1691, 61.2327, 71.7651, 82.7076, 94.142];

const schedules = (all: readonly AskedTheorem[]): string =>
  table(
    ['steps of a schedule', 'L*D^2 over its worst case', 'best known', 'CPU s'],
    all.map(({ id, values, seconds }, i) => [
      id,
      (1 / values![0].value).toFixed(4),
      BEST_KNOWN[i].toFixed(4),
      seconds!.toFixed(1),
    ]),
  );

/** How often `boundlab ask` finds the bound of a theorem of the handbook from exact worst cases alone. */
export const questionsBench = (): Promise<string> =>
  asking((ask) => {
    const all = ask('handbook', { words: BOUNDLAB_ASK.split(',') });
    const rows = [true, false].flatMap((isTight) => {
      const some = all.filter((theorem) => theorem.isTight === isTight);
      return [
        [`published bound ${isTight ? 'exact' : 'not exact'}: formula found`, share(some, isWhole)],
        ['the same on a part of the range only', share(some, isPart)],
        ['only where the method is a simpler one', share(some, ({ simpler }) => simpler !== undefined)],
      ];
    });
    const tables = [table(['asked of the handbook', ''], [...rows, ...summaryRows(all)]), answers(all)];
    if (BOUNDLAB_ASK) return tables.join('\n\n');
    const examples = ask('examples', 'examples');
    const ofExamples = [
      ['formula found', share(examples, isWhole)],
      ['on a part of the range, or for the one step that is claimed', share(examples, isPart)],
      ['can not be asked', share(examples, ({ status }) => status === 'no worst case')],
      ...summaryRows(examples),
    ];
    return [
      ...tables,
      table(["asked of PEPit's examples with an exact bound", ''], ofExamples),
      answers(examples),
      schedules(ask('schedules', 'schedules')),
    ].join('\n\n');
  });

/** Counts how many of fourteen inferred formulas are proved for every k. */
export const foundProofsBench = (): Promise<string> =>
  asking((ask) => {
    const all = ask('unproved', 'unproved', Number(BOUNDLAB_PROVE) || PROOF_SECONDS);
    const rows = all.map(({ id, result = '-', region, unproved = '-' }) => [
      id,
      result,
      region?.join(', ') ?? `no: ${unproved}`,
    ]);
    return `${table(['question', 'found', 'proved'], rows)}\n\nProved: ${share(all, ({ status }) => status === 'proved')}`;
  });

/**
 * Asks ten questions outside the handbook, and random ones. No formula may fail at values that it was not fitted to.
 */
export const askedBench = (): Promise<string> =>
  asking((ask) => {
    const own = ask('own', 'own');
    const random = ask('random', { random: Number(BOUNDLAB_ASKS) });
    const failed = [...own, ...random].filter(fails);
    if (failed.length > 0) process.exitCode = 1;
    const rows = [
      ['formula found', share(random, isWhole)],
      ['on a part only', share(random, isPart)],
      ...summaryRows(random),
    ];
    return [answers([...own, ...random.filter(fails)]), table(['asked at random', ''], rows)].join('\n\n');
  });
