/** The `survey` command: checks and measures the results of the surveys, and prints their tables. */

import { extname } from 'node:path';
import { listSurvey, type SurveyResult, selectRows } from '../../api/survey.js';
import { listTasks, type Shard, selectShard, type WorkPlan } from '../../api/tasks.js';
import { expectWritable, writeOutput } from '../files.js';
import { loadWorkspace, NO_INPUTS, type Workspace } from '../loadTheoremFiles.js';
import { fingerprintOf, ResultFolder, unfinished } from '../results.js';
import { stderr } from '../streams.js';
import { surveyPage } from '../surveyPage.js';
import { SurveyReport } from '../surveyReport.js';
import { formatInterruption, type Interruption, runTasks } from '../taskRunner.js';
import { EXIT, UsageError } from '../usage.js';

interface Options {
  readonly seed: number;
  readonly workers: number;
  readonly shard?: Shard;
  readonly out?: string;
  readonly plot?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

export async function survey(args: string[], options: Options): Promise<number> {
  const { shard, out, plot, json } = options;
  if (plot !== undefined) expectPage(plot);
  const { plan } = await planSurvey(args, options);
  const report = new SurveyReport(plan.rows, json);
  const folder = out ? ResultFolder.open<SurveyResult>(out, plan, fingerprintOf(NO_INPUTS)) : undefined;
  const tasks = selectShard(listTasks(plan), shard);
  const waiting = unfinished(tasks, folder, (_, result) => report.addStored(result));
  const pending = new Set(waiting.map(({ id }) => id));
  const { signal, failure, errors } = await runPending(pending, report, folder, options);
  if (failure) throw failure;
  const status = report.finish();
  for (const error of errors) stderr().write(`${error}\n`);
  if (signal) {
    stderr().write(formatInterruption(signal, tasks.length - pending.size, tasks.length, out));
    return EXIT[signal];
  }
  if (plot !== undefined) {
    writeOutput(plot, surveyPage(report.table(), report.entries()));
    stderr().write(`Wrote ${plot}.\n`);
  }
  return errors.length > 0 ? EXIT.usage : status;
}

/** Selects the rows and their theorems. Each theorem is one task. */
export async function planSurvey(
  args: readonly string[],
  { seed }: Pick<Options, 'seed'>,
): Promise<{ workspace: Workspace; plan: WorkPlan & { rows: readonly string[] } }> {
  const rows = selectRows(args);
  const theorems = [...new Set(listSurvey(rows).map(({ id }) => id))];
  return { workspace: await loadWorkspace([]), plan: { work: 'survey', seed, level: 'default', theorems, rows } };
}

function expectPage(file: string): void {
  if (extname(file).toLowerCase() !== '.html')
    throw new UsageError({ where: '--plot', problem: `cannot write "${file}"`, advice: 'Use the extension .html.' });
  expectWritable(file);
}

/** Runs the pending theorems, and removes each from the set when it is finished. */
async function runPending(
  pending: Set<string>,
  report: SurveyReport,
  folder: ResultFolder<SurveyResult> | undefined,
  { seed, workers, quiet = false }: Options,
): Promise<Interruption & { errors: string[] }> {
  const errors: string[] = [];
  if (pending.size === 0) return { errors };
  const interruption = await runTasks<string, SurveyResult>({
    tasks: [...pending],
    total: pending.size,
    workers,
    quiet,
    run(executor, id) {
      const positions = report.listed.filter((theorem) => theorem.id === id);
      return executor.survey({ id, inputs: NO_INPUTS, options: { positions, seed } });
    },
    onOutcome(id, outcome) {
      pending.delete(id);
      if ('value' in outcome) report.add(outcome.value);
      else errors.push(`${id}: error: ${outcome.error.message}`);
      report.printRows(pending);
      return id;
    },
    save: (id, result) => folder?.save({ id }, result),
  });
  return { ...interruption, errors };
}
