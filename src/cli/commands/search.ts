/** The long adversarial search of `check --budget` and `check --evaluations`, on worker threads. */

import { addSearchRounds, bestRound, canSearchFurther } from '../../api/search.ts';
import type { Shard } from '../../api/tasks.ts';
import { listTasks, ROUND_EVALUATIONS, selectShard, type Task, type WorkPlan } from '../../api/tasks.ts';
import { formatError } from '../../common/errors.ts';
import { formatRatio, formatRows, joinSections, plural } from '../../common/layout.ts';
import type { Exploration } from '../../engines/testing/search/explore.ts';
import type { Counterexample } from '../../engines/testing/verdict/verdict.ts';
import { atText, counterexampleLines, testCaseRows } from '../../output/format/counterexample.ts';
import { HOLDS, headlineLines, INCONCLUSIVE, replayCommand, VIOLATED } from '../../output/format/explain.ts';
import { shortNumber } from '../../output/format/table.ts';
import { type InlineOptions, printInferred } from '../arguments/inlineTheorem.ts';
import { fingerprintOf, ResultFolder, unfinished } from '../files/results.ts';
import type { CheckedReports } from '../tasks/checkRunner.ts';
import { printIncomplete, runTasks } from '../tasks/taskRunner.ts';
import { errorText, type SerializedError } from '../terminal/serializeError.ts';
import { stderr, stdout } from '../terminal/streams.ts';
import { EXIT, EXIT_BY_OUTCOME, isCodeFile, UsageError } from '../terminal/usage.ts';
import { saveCounterexample } from '../theorems/counterexampleFile.ts';
import { loadWorkspace, presentation, selectOne, type Workspace } from '../theorems/loadTheoremFiles.ts';

export interface SearchPlanOptions {
  readonly seed: number;
  /** The total number of test cases to evaluate. */
  readonly evaluations?: number;
}

interface Options extends SearchPlanOptions, InlineOptions {
  readonly workers: number;
  readonly shard?: Shard;
  readonly out?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

/** Loads the user's files, and selects the theorem and the number of evaluations. */
export async function planSearch(
  [argument, ...files]: string[],
  { seed, evaluations: runs, inline }: SearchPlanOptions & InlineOptions,
): Promise<{ workspace: Workspace; plan: WorkPlan }> {
  if (argument === undefined || !files.every(isCodeFile))
    throw new UsageError({
      where: '--evaluations',
      problem: `this flag requires exactly one theorem, but ${argument === undefined ? 'none was' : 'several were'} given`,
    });
  const workspace = await loadWorkspace([argument, ...files], inline);
  const { id } = selectOne(workspace, argument);
  return { workspace, plan: { work: 'search', seed, level: 'default', runs, theorems: [id] } };
}

/** Runs `check --evaluations`. Rounds are numbered, so the result does not depend on the workers or the shards. */
export async function search(args: string[], options: Options): Promise<number> {
  const { seed, workers, shard, out, json, quiet = false } = options;
  const { workspace, plan } = await planSearch(args, options);
  printInferred(options.inline);
  const { runs = 0, theorems } = plan;
  const [id] = theorems;
  const tasks = selectShard(listTasks(plan), shard);
  if (tasks.length === 0)
    throw new UsageError({
      where: '--shard',
      problem: `${runs} evaluations can be split into at most ${Math.ceil(runs / ROUND_EVALUATIONS)} shards, not ${shard?.count}`,
      advice: 'Ask for more --evaluations, or a --budget.',
    });
  const results = out ? ResultFolder.open<Exploration>(out, plan, fingerprintOf(workspace.inputs)) : undefined;
  const rounds: Exploration[] = [];
  const waiting = unfinished(tasks, results, (_, saved) => rounds.push(saved));
  let error: SerializedError | undefined;
  const { left, signal, failure } = await runTasks<Task, Exploration>({
    tasks: takeUntil(waiting, () => error !== undefined),
    total: waiting.length,
    workers,
    quiet,
    run(executor, { round = 0 }) {
      const evaluations = Math.min(ROUND_EVALUATIONS, runs - round * ROUND_EVALUATIONS);
      return executor.search({ id, inputs: workspace.inputs, options: { seed, round, evaluations } });
    },
    onOutcome(_, outcome) {
      if ('error' in outcome) error = outcome.error;
      else rounds.push(outcome.value);
      return progressLine(rounds);
    },
    save: (task, exploration) => results?.save(task, exploration),
  });
  if (error ?? failure) {
    stderr().write(`${error ? errorText(id, error) : formatError(failure!)}\n`);
    return EXIT.usage;
  }
  const status = searchReport(rounds, {
    seed,
    json,
    workspace,
    save: (counterexample, claim) => saveCounterexample(counterexample, claim, workspace, out),
  });
  printIncomplete(left, options);
  return signal ? EXIT[signal] : status;
}

/** Spends `--budget` seconds of search, on all workers, on each theorem whose verdict could still change. */
export async function searchFurther(
  checked: CheckedReports,
  { inputs }: Workspace,
  { budget, seed, workers, quiet = false }: Options & { readonly budget?: number },
): Promise<CheckedReports> {
  if (budget === undefined) return checked;
  const reports = [...checked.reports];
  let { left, signal, failure } = checked;
  for (const [i, report] of checked.reports.entries()) {
    if (!('verdict' in report) || !canSearchFurther(report.verdict)) continue;
    if (signal || failure) {
      left++;
      continue;
    }
    const { id } = report;
    const rounds: Exploration[] = [];
    let error: SerializedError | undefined;
    const deadline = performance.now() + 1000 * budget;
    const isOver = (): boolean =>
      error !== undefined || performance.now() >= deadline || bestRound(rounds)?.verdict === 'violated';
    ({ signal, failure } = await runTasks<number, Exploration>({
      tasks: takeUntil(roundNumbers(), isOver),
      total: 0,
      workers,
      quiet,
      run: (executor, round) => executor.search({ id, inputs, options: { seed, round } }),
      onOutcome(_, outcome) {
        if ('error' in outcome) error = outcome.error;
        else rounds.push(outcome.value);
        return `${id}: ${progressLine(rounds)}`;
      },
    }));
    if (signal) left++;
    reports[i] = error ? { id, error } : { id, verdict: addSearchRounds(report.verdict, rounds) };
  }
  return { ...checked, reports, left, signal, failure };
}

const progressLine = (rounds: readonly Exploration[]): string =>
  `largest ratio ${shortNumber(bestRound(rounds)?.best?.ratio ?? null)}`;

function* takeUntil<T>(tasks: Iterable<T>, isOver: () => boolean): Generator<T> {
  for (const task of tasks) {
    if (isOver()) return;
    yield task;
  }
}

function* roundNumbers(): Generator<number> {
  for (let round = 0; ; round++) yield round;
}

interface SearchReportOptions {
  readonly seed: number;
  readonly json?: boolean;
  readonly workspace: Workspace;
  /** Returns a counterexample with the file that it is saved in. */
  save(counterexample: Counterexample, claim: { readonly id: string; readonly statement: string }): Counterexample;
}

/** Prints the largest ratio of all rounds, and returns the exit status. */
export function searchReport(
  rounds: readonly Exploration[],
  { seed, json, workspace, save }: SearchReportOptions,
): number {
  const largest = bestRound(rounds);
  const evaluations = rounds.reduce((sum, round) => sum + round.evaluations, 0);
  const { id = '', statement = '', counterexample } = largest ?? {};
  // A search that has evaluated nothing is no evidence.
  const isEmpty = largest?.verdict === 'holds' && !largest.best;
  const verdict = isEmpty ? 'inconclusive' : (largest?.verdict ?? 'holds');
  const output: SearchOutput = {
    ...largest,
    ...(isEmpty && { verdict }),
    passed: verdict === 'holds',
    ...(counterexample && { counterexample: save(counterexample, { id, statement }) }),
    evaluations,
    rounds: rounds.length,
    seed,
  };
  stdout().write(`${json ? JSON.stringify(output) : searchText(output, presentation(workspace, id).name)}\n`);
  return EXIT_BY_OUTCOME[verdict];
}

/** The largest ratio of all rounds, with the round that found it. */
export interface SearchOutput extends Partial<Exploration> {
  /** Whether the command would exit with 0 for this result. */
  readonly passed: boolean;
  readonly evaluations: number;
  readonly rounds: number;
  readonly seed: number;
}

function searchText(output: SearchOutput, name: string): string {
  const { best: record, statement, description, verdict = 'holds', counterexample, reason, evaluations, seed } = output;
  if (output.rounds === 0) return `${name}: no round of the search was finished`;
  if (!record || !description) return `${name}: the search found no test case that can be evaluated without sampling`;
  const headline = {
    holds: { ...HOLDS, remark: 'this search found no counterexample' },
    violated: VIOLATED,
    inconclusive: INCONCLUSIVE,
  }[verdict];
  const replay = counterexample && replayCommand(counterexample);
  const rows = [...testCaseRows(record.instance, description), ['measured/bound', formatRatio(record.ratio)] as const];
  return joinSections([
    [...headlineLines(headline, name), `  ${statement}`],
    formatRows(reason ? [['Reason', reason]] : [], 2),
    counterexample
      ? counterexampleLines('Counterexample', counterexample)
      : [`  Closest to the bound${atText(record.at, description)}`, ...formatRows(rows, 4)],
    replay ? [`  Reproduce:  ${replay}`] : [],
    [`${plural(evaluations, 'evaluation')} (seed ${seed})`],
  ]);
}
