/** The `run` command: prints both sides of each claim for one test case, and writes plots and data files. */

import type { DataOptions } from '../../api/data.js';
import { type RunOptions, type RunRow, type RunTable, run as runTestCase } from '../../api/run.js';
import { columns, dim, shortNumber } from '../../format/table.js';
import { dataProblem, dataProgress } from '../dataFile.js';
import { expectWritable, writeOutput } from '../files.js';
import type { InlineOptions } from '../inlineTheorem.js';
import { loadedTheorem, loadWorkspace, selectOne } from '../loadTheoremFiles.js';
import { stderr, stdout } from '../streams.js';

interface Options extends Omit<RunOptions, 'data'>, DataOptions, InlineOptions {
  readonly data?: string;
  readonly quiet?: boolean;
  readonly json?: boolean;
  readonly claimIndex?: number;
  readonly plot?: string;
  readonly parquet?: string;
}

export async function run([argument, ...files]: string[], options: Options): Promise<number> {
  const { json, plot, parquet, instance, scenario, set, steps, ignoreAssumptions, seed, runs, claimIndex } = options;
  const plotting = plot === undefined ? undefined : await import('../plot.js');
  const format = plot === undefined ? undefined : plotting?.plotFormat(plot);
  if (parquet !== undefined) expectWritable(parquet);
  const workspace = await loadWorkspace([argument, ...files], options.inline);
  const { plots, records, ...table } = runTestCase(
    loadedTheorem(workspace, selectOne(workspace, argument).id),
    {
      ...{ instance, scenario, set, steps, ignoreAssumptions, seed, runs },
      tight: options.tight,
      data: dataProblem(options),
    },
    dataProgress(options),
    { claimIndex, plot: plot !== undefined, records: parquet !== undefined },
  );
  if (plot && format && plots) await plotting?.writePlot(plot, format, plots);
  if (parquet && records) writeOutput(parquet, (await import('../parquet.js')).toParquet(records, metadata(table)));
  stdout().write(json ? `${JSON.stringify(table, encodeNonFinite)}\n` : `${text(table, options.data !== undefined)}\n`);
  for (const file of [plot, parquet]) if (file !== undefined) stderr().write(`Wrote ${file}.\n`);
  return 0;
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
}: RunTable): Record<string, unknown> {
  return { id, title, scenario, instance, params, constants, seed, claims };
}

/** A diverging run produces infinities and NaN. JSON cannot represent them, so they are written as strings. */
function encodeNonFinite(_key: string, value: unknown): unknown {
  return typeof value === 'number' && !Number.isFinite(value) ? String(value) : value;
}

const MAX_ROWS = 24;
const MAX_COLUMNS = 9;

function text(table: RunTable, isOnData: boolean): string {
  const { id, title, scenario, instance, constants, claims, runs, outside } = table;
  const numbers = (named: Readonly<Record<string, number>>): string =>
    Object.entries(named)
      .map(([name, value]) => `${name} = ${shortNumber(value)}`)
      .join(', ');
  const rows = sampleRows(table.rows);
  return [
    `${id}: ${title}`,
    ...(outside ? [`The theorem's conditions are not met: ${outside}.`] : []),
    isOnData ? `on the ${scenario}` : `on ${scenario}: ${instanceText(instance)}`,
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
function sampleRows(rows: readonly RunRow[]): readonly RunRow[] {
  if (rows.length <= MAX_ROWS) return rows;
  const chosen = Array.from({ length: MAX_ROWS }, (_, i) => Math.round((i * (rows.length - 1)) / (MAX_ROWS - 1)));
  return [...new Set(chosen)].map((i) => rows[i]);
}

function formatRowTable(rows: readonly RunRow[], claims: number): string {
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

/** The maximum printed length of an instance. The arrays of a demonstration can have thousands of entries. */
const MAX_INSTANCE_LENGTH = 800;

function instanceText(instance: unknown): string {
  const json = JSON.stringify(instance);
  return json.length <= MAX_INSTANCE_LENGTH ? json : `${json.slice(0, 50)}... (--json prints all of it)`;
}
