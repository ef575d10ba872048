/** The `run` command: prints both sides of each claim for one test case, and writes plots and data files. */

import type { DataOptions, DataWithLoss } from '../../api/data.ts';
import type { RecordColumn } from '../../api/experiments/records.ts';
import { type RunOptions, runMethods } from '../../api/experiments/run.ts';
import {
  type SimulationOptions,
  type SimulationRow,
  type SimulationTable,
  simulateTestCase,
} from '../../api/experiments/simulateTestCase.ts';
import { problemOfFile } from '../../api/problem/realData.ts';
import { theoremAt } from '../../api/theoremAt.ts';
import { formatRows } from '../../common/layout.ts';
import type { ResultTable } from '../../engines/reproduce/result/resultTable.ts';
import type { LoadedTheorem } from '../../model/simulation/setup/registry.ts';
import { columns, dim, shortNumber } from '../../output/format/table.ts';
import { dataProblem, dataProgress } from '../arguments/dataFile.ts';
import type { InlineOptions } from '../arguments/inlineTheorem.ts';
import { expectWritable, writeOutput } from '../files/files.ts';
import { stderr, stdout } from '../terminal/streams.ts';
import { UsageError } from '../terminal/usage.ts';
import { loadedTheorem, loadWorkspace, selectOne } from '../theorems/loadTheoremFiles.ts';

interface Options extends SimulationOptions, DataOptions, InlineOptions, Pick<RunOptions, 'tune'> {
  readonly data?: string;
  readonly quiet?: boolean;
  readonly json?: boolean;
  readonly claimIndex?: number;
  readonly plot?: string;
  readonly parquet?: string;
}

export async function run([argument, ...files]: string[], options: Options): Promise<number> {
  const { json, plot, parquet } = options;
  const plotting = plot === undefined ? undefined : await import('../pages/plot.ts');
  const format = plot === undefined ? undefined : plotting?.plotFormat(plot);
  if (parquet !== undefined) expectWritable(parquet);
  const workspace = await loadWorkspace([argument, ...files], options.inline);
  const theorem = loadedTheorem(workspace, selectOne(workspace, argument).id);
  const data = dataProblem(options);
  if (options.tune && !data)
    throw new UsageError({
      where: '--tune',
      problem: 'this option needs a data file',
      advice: 'Add --data FILE --loss NAME, or tune on the problem of the experiment with `boundlab reproduce`.',
    });
  const { plots, records, table, report } = data ? runOnData(theorem, data, options) : simulate(theorem, options);
  if (plot && format && plots) plotting?.writePlot(plot, format, plots);
  if (parquet && records)
    writeOutput(parquet, (await import('../files/parquet.ts')).toParquet(records.columns, records.metadata));
  stdout().write(json ? `${JSON.stringify(table, encodeNonFinite)}\n` : `${report}\n`);
  for (const file of [plot, parquet]) if (file !== undefined) stderr().write(`Wrote ${file}.\n`);
  return 0;
}

/** The result of the command, in each of its formats. */
interface Output {
  readonly table: object;
  readonly report: string;
  readonly plots?: readonly ResultTable[];
  readonly records?: { readonly columns: readonly RecordColumn[]; readonly metadata: Record<string, unknown> };
}

function simulate(theorem: LoadedTheorem, options: Options): Output {
  const { plot, parquet, instance, scenario, set, steps, ignoreAssumptions, seed, runs, tight, claimIndex } = options;
  const { plots, records, ...table } = simulateTestCase(
    theorem,
    { instance, scenario, set, steps, ignoreAssumptions, seed, runs, tight },
    dataProgress(options),
    { claimIndex, plot: plot !== undefined, records: parquet !== undefined },
  );
  return { table, report: text(table), plots, records: records && { columns: records, metadata: metadata(table) } };
}

/** The options that select a test case or a claim, which a data file replaces. */
const OF_TEST_CASES = {
  instance: '--instance',
  scenario: '--scenario',
  tight: '--tight',
  ignoreAssumptions: '--ignore-assumptions',
  claimIndex: '--claim-index',
} as const;

function runOnData(theorem: LoadedTheorem, data: DataWithLoss, options: Options): Output {
  for (const [option, flag] of Object.entries(OF_TEST_CASES))
    if (options[option as keyof typeof OF_TEST_CASES] !== undefined)
      throw new UsageError({
        where: '--data',
        problem: `this option cannot be combined with ${flag}`,
        advice: `Remove ${flag}.`,
      });
  const { set = {}, steps, seed, runs, tune } = options;
  const control = dataProgress(options);
  const subject = theoremAt(theorem, set);
  const table = runMethods(
    subject,
    { on: problemOfFile(data, { noise: { batch: 1 } }, control), steps, seed, runs, tune },
    control,
  );
  const numerical = Object.keys(table.rows[0]).filter((name) =>
    table.rows.some((row) => typeof row[name] === 'number'),
  );
  const records = numerical.map((name) => ({
    name,
    isInteger: false,
    values: table.rows.map((row) => row[name] as number | null),
  }));
  const { rows: _, ...summary } = table;
  return {
    table,
    report: resultText(table, Object.keys(tune ?? {})),
    plots: [table],
    records: { columns: records, metadata: summary },
  };
}

function resultText({ title, yLabel, setting, curves: [curve], rows }: ResultTable, tuned: readonly string[]): string {
  const cell = (value: number | null): string => (value === null ? '' : shortNumber(value));
  const printed = sampleRows(rows);
  const header = ['k', 'passes', rows[0].measure, 'bound'];
  const cells = printed.map(({ x, passes, value, bound }) => [String(x), ...[passes, value, bound].map(cell)]);
  return [
    `${curve.status.toUpperCase()}  ${curve.theorem}`,
    ...formatRows(
      [
        ['Claim', ...(curve.claim ? [curve.claim] : [])],
        ['Tuned', ...(tuned.length > 0 ? [tuned.map((name) => `${name} = ${rows[0][name]}`).join(', ')] : [])],
        ['Note', ...(curve.note ? [curve.note] : [])],
        ['Measure', yLabel],
        ['Setting', title, ...setting],
      ],
      2,
    ),
    '',
    columns(
      header,
      cells,
      header.map(() => 'right'),
    ),
    ...(printed.length < rows.length
      ? [dim(`Showing ${printed.length} of ${rows.length} rows. Use --json for all rows.`)]
      : []),
  ].join('\n');
}

function metadata({
  id,
  title,
  scenario,
  instance,
  params,
  constants,
  seed,
  claims,
}: SimulationTable): Record<string, unknown> {
  return { id, title, scenario, instance, params, constants, seed, claims };
}

/** A diverging run produces infinities and NaN. JSON cannot represent them, so they are written as strings. */
function encodeNonFinite(_key: string, value: unknown): unknown {
  return typeof value === 'number' && !Number.isFinite(value) ? String(value) : value;
}

const MAX_ROWS = 24;
const MAX_COLUMNS = 9;

function text(table: SimulationTable): string {
  const { id, title, scenario, instance, constants, claims, runs, outside } = table;
  const numbers = (named: Readonly<Record<string, number>>): string =>
    Object.entries(named)
      .map(([name, value]) => `${name} = ${shortNumber(value)}`)
      .join(', ');
  const rows = sampleRows(table.rows);
  return [
    `${id}: ${title}`,
    ...(outside ? [`The theorem's conditions are not met: ${outside}.`] : []),
    `on ${scenario}: ${instanceText(instance)}`,
    `with ${numbers(constants)}${runs > 1 ? `; ${runs} runs, seed ${table.seed}` : ''}`,
    ...claims.map((claim, i) => `claim ${i}: ${claim.text}  (${claim.testMethod})`),
    '',
    formatRowTable(rows, claims.length),
    ...(rows.length < table.rows.length
      ? [dim(`Showing ${rows.length} of ${table.rows.length} rows. Use --json for all rows.`)]
      : []),
  ].join('\n');
}

/** Selects evenly spaced rows, including the first and the last. */
function sampleRows<Row>(rows: readonly Row[]): readonly Row[] {
  if (rows.length <= MAX_ROWS) return rows;
  const chosen = Array.from({ length: MAX_ROWS }, (_, i) => Math.round((i * (rows.length - 1)) / (MAX_ROWS - 1)));
  return [...new Set(chosen)].map((i) => rows[i]);
}

function formatRowTable(rows: readonly SimulationRow[], claims: number): string {
  const indices = Object.keys(rows[0]?.at ?? {});
  const sides = Array.from({ length: claims }, (_, i) =>
    claims > 1 ? ['left', 'right', 'ratio'].map((s) => `${s} ${i}`) : ['left', 'right', 'ratio'],
  );
  const measured = Object.keys(rows[0]?.measured ?? {}).slice(0, Math.max(1, MAX_COLUMNS - 3 * claims));
  const header = [...indices, ...measured, ...sides.flat()];
  const cells = rows.map(({ at, measured: values, claims: compared }) => [
    ...indices.map((symbol) => String(at[symbol])),
    ...measured.map((symbol) => shortNumber(values[symbol])),
    ...compared.flatMap((claim) =>
      claim ? [claim.left, claim.right, claim.ratio].map((x) => shortNumber(x)) : ['', '', ''],
    ),
  ]);
  return columns(
    header,
    cells,
    header.map(() => 'right'),
  );
}

/** The maximum printed length of an instance. The arrays of an experiment can have thousands of entries. */
const MAX_INSTANCE_LENGTH = 800;

function instanceText(instance: unknown): string {
  const json = JSON.stringify(instance);
  return json.length <= MAX_INSTANCE_LENGTH ? json : `${json.slice(0, 50)}... (--json prints all of it)`;
}
