/** The `reproduce` command: runs experiments, and prints one report for each or one table for all. */

import { existsSync } from 'node:fs';
import { extname } from 'node:path';
import type { DataOptions } from '../../api/data.ts';
import { findCell, isCellName, nameCell } from '../../api/experiments/cells.ts';
import { expectExperiment } from '../../api/experiments/declaredExperiments.ts';
import type { ExperimentOptions } from '../../api/experiments/experimentOptions.ts';
import { rateTable } from '../../api/experiments/rateTable.ts';
import { listExperiments, reproduceTheorem } from '../../api/experiments/reproduceTheorem.ts';
import { outcomeOfStatuses } from '../../api/survey/survey.ts';
import { listTasks, type Shard, selectShard, type Task, type WorkPlan } from '../../api/tasks.ts';
import type { Reproduction } from '../../engines/reproduce/result/reproduction.ts';
import { explainReproduction, formatSlope } from '../../output/format/reproduction.ts';
import { columns, green, red } from '../../output/format/table.ts';
import { reproductionSvg } from '../../output/plots/reproduction.ts';
import { resultsFigure } from '../../output/plots/results.ts';
import { dataOptions, dataProblem } from '../arguments/dataFile.ts';
import type { InlineOptions } from '../arguments/inlineTheorem.ts';
import { expectWritable, writeMarkup } from '../files/files.ts';
import { fingerprintOf, ResultFolder } from '../files/results.ts';
import { figurePage } from '../pages/figurePage.ts';
import { showProgress } from '../terminal/progress.ts';
import { stderr, stdout } from '../terminal/streams.ts';
import { EXIT_BY_OUTCOME, UsageError } from '../terminal/usage.ts';
import { loadedTheorem, loadWorkspace, select, theoremOf, type Workspace } from '../theorems/loadTheoremFiles.ts';

interface Options
  extends Pick<ExperimentOptions, 'experiment' | 'seed' | 'runs' | 'model' | 'set' | 'tune'>,
    DataOptions,
    InlineOptions {
  readonly data?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
  readonly plot?: string;
  readonly shard?: Shard;
  readonly out?: string;
}

/** Up to this many results are printed in full. More get a table, and only the failures a full report. */
const MAX_REPORTS = 3;

export async function reproduce(args: string[], flags: Options): Promise<number> {
  const { json, quiet = false, plot, experiment, seed, runs, model, set, tune, shard, out } = flags;
  const options = { experiment, seed, runs, model, set, tune, data: chooseData(flags) };
  const draw = plot === undefined ? undefined : plotter(plot);
  const { workspace, plan } = await planReproduce(args, options, flags.inline);
  const tasks = selectShard(listTasks(plan), shard);
  const folder = out ? ResultFolder.open<Reproduction>(out, plan, fingerprintOf(workspace.inputs)) : undefined;
  const saved = tasks.map((task) => folder?.find(task));
  const progress = showProgress(saved.filter((result) => !result).length, quiet);
  const compute = (task: Task): Reproduction => {
    const result = reproduceTheorem(
      loadedTheorem(workspace, task.id),
      { ...options, experiment: namesOf(workspace, task.id)[task.experiment!] },
      { onProgress: ({ message, fraction = 0 }) => progress.during(`${task.id}: ${message}`, fraction) },
    );
    folder?.save(task, result);
    progress.done(task.id);
    return result;
  };
  const results: Reproduction[] = [];
  try {
    for (const [i, task] of tasks.entries()) {
      results.push(saved[i] ?? compute(task));
      // JSON lines are printed immediately, because all experiments together take minutes.
      if (json) reproduceReport([results[i]], { json });
    }
  } finally {
    progress.stop();
  }
  if (!json) reproduceReport(results, { json });
  const measured = results.filter(({ points }) => points.length > 0);
  if (plot !== undefined && draw && measured.length > 0) {
    writeMarkup(plot, draw(measured));
    stderr().write(`Wrote ${plot}.\n`);
  }
  return statusOf(results);
}

const namesOf = (workspace: Workspace, id: string) => listExperiments(theoremOf(workspace, id)).map(({ name }) => name);

/** Prints the results of experiments, and returns their exit status. */
export function reproduceReport(results: readonly Reproduction[], { json }: { readonly json?: boolean }): number {
  const line = (result: Reproduction) => `${JSON.stringify({ ...result, passed: !hasFailed(result) })}\n`;
  stdout().write(json ? results.map(line).join('') : `${report(results)}\n`);
  return statusOf(results);
}

function statusOf(results: readonly Reproduction[]): number {
  return EXIT_BY_OUTCOME[outcomeOfStatuses(results.map(({ status }) => status))];
}

/** `--data` names a file if that exists or a loss is described, and otherwise a built-in data set. */
function chooseData(flags: Options): ExperimentOptions['data'] {
  const hasLoss = Object.values(dataOptions(flags)).some((value) => value !== undefined);
  return hasLoss || (flags.data !== undefined && existsSync(flags.data)) ? dataProblem(flags) : flags.data;
}

const hasFailed = ({ status }: Reproduction): boolean => outcomeOfStatuses([status]) !== 'holds';

const reproductionPage = (results: readonly Reproduction[]): string =>
  figurePage(results.length === 1 ? results[0].title : 'Reproduced rates', (theme) =>
    results.map((result) => resultsFigure(rateTable(result), { theme })),
  );

function plotter(file: string): (results: readonly Reproduction[]) => string {
  const draw = { '.svg': reproductionSvg, '.html': reproductionPage }[extname(file).toLowerCase()];
  if (!draw)
    throw new UsageError({
      where: '--plot',
      problem: `cannot write "${file}"`,
      advice: 'Use the extension .svg or .html.',
    });
  expectWritable(file);
  return draw;
}

/**
 * Loads the user's files and selects the experiments. A pattern may match theorems that state no rate, but every
 * argument must select at least one.
 */
export async function planReproduce(
  args: readonly string[],
  { seed = 1, runs, data, set, tune, experiment }: ExperimentOptions,
  inline?: InlineOptions['inline'],
): Promise<{ workspace: Workspace; plan: WorkPlan }> {
  const workspace = await loadWorkspace(args, inline);
  if (data !== undefined && args.length === 0)
    throw new UsageError({ where: '--data', problem: 'no theorem was given', advice: 'Try sgd/nonconvex-fixed-step.' });
  const hasRate = (id: string): boolean => namesOf(workspace, id).length > 0;
  const selectTheorems = (argument?: string): { id: string; name?: string }[] => {
    const cell = isCellName(argument) ? findCell(argument) : undefined;
    if (cell && experiment !== undefined)
      throw new UsageError({ where: '--experiment', problem: `${argument} already selects an experiment` });
    if (cell) return [{ id: cell.theorem, name: nameCell(cell) }];
    const ids = select(workspace, argument === undefined ? [] : [argument]);
    // If there is none, the library reports that for the first theorem.
    return (ids.some(hasRate) ? ids.filter(hasRate) : ids.slice(0, 1)).map((id) => ({ id, name: experiment }));
  };
  const selected = args.length === 0 ? selectTheorems() : args.flatMap(selectTheorems);
  if (selected.length === 0) throw new UsageError({ where: args.join(' '), problem: 'the files export no theorem' });
  const positionsOf = ({ id, name }: (typeof selected)[number]): number[] => {
    const names = namesOf(workspace, id);
    if (name !== undefined) expectExperiment(id, names, name);
    if (name !== undefined) return [names.indexOf(name)];
    return (data ?? set ?? tune) === undefined && names.length > 0 ? [...names.keys()] : [0];
  };
  const theorems = [...new Set(selected.map(({ id }) => id))];
  const experiments = theorems.map((id) => [
    ...new Set(selected.filter((other) => other.id === id).flatMap(positionsOf)),
  ]);
  return { workspace, plan: { work: 'reproduce', seed, level: 'default', runs, theorems, experiments } };
}

function report(results: readonly Reproduction[]): string {
  if (results.length <= MAX_REPORTS) return results.map(explainReproduction).join('\n\n');
  const failed = results.filter(hasFailed);
  const rows = results.map((result) => [
    isCellName(result.experiment) ? result.experiment : result.id,
    result.points.length > 0 ? result.variable : '',
    formatSlope(result, result.fitted),
    formatSlope(result, result.boundSlope),
    {
      text: `${result.status}${result.caveat ? ', with a caveat' : ''}${result.vacuous ? '*' : ''}`,
      paint: hasFailed(result) ? red : green,
    },
  ]);
  const header = ['cell or theorem', 'against', 'fitted', 'bound', 'result'];
  const table = columns(header, rows, ['left', 'left', 'right', 'right', 'left']);
  const footnote = results.some(({ vacuous }) => vacuous)
    ? ['* The bound is vacuous on this problem: it is above the initial value at every point.']
    : [];
  const statuses = results.map(({ status }) => status);
  const counts = [...new Set(statuses)].map((kind) => `${statuses.filter((status) => status === kind).length} ${kind}`);
  const summary = `${counts.join(', ')} (seed ${results[0].seed})`;
  return [...failed.map(explainReproduction), table, ...footnote, summary].join('\n\n');
}
