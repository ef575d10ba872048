/** The long adversarial search of `check --budget` and `check --evaluations`, on worker threads. */

import { atText, counterexampleLines, testCaseRows } from '../../api/format/counterexample.js';
import { HOLDS, headlineLines, INCONCLUSIVE, replayCommand, VIOLATED } from '../../api/format/explain.js';
import { formatRatio, formatRows, joinSections, plural } from '../../api/format/layout.js';
import { addSearchRounds, bestRound, canSearchFurther } from '../../api/search.js';
import type { Shard } from '../../api/tasks.js';
import { listTasks, ROUND_EVALUATIONS, selectShard, type Task, type WorkPlan } from '../../api/tasks.js';
import { formatError } from '../../common/errors.js';
import type { Exploration } from '../../testing/explore.js';
import type { Counterexample } from '../../testing/verdict.js';
import { presentation } from '../checkReport.js';
import type { JudgedTheorems } from '../checkRunner.js';
import { saveCounterexample } from '../counterexampleFile.js';
import { type InlineOptions, printInferred } from '../inlineTheorem.js';
import { type OpenedLibrary, open, selectOne } from '../loadTheoremFiles.js';
import { Results, sourceOf, unfinished } from '../results.js';
import { faultText, type WorkerFault } from '../serializeError.js';
import { stderr, stdout } from '../streams.js';
import { shortNumber } from '../table.js';
import { workThrough } from '../taskRunner.js';
import { EXIT, isCodeFile, UsageError } from '../usage.js';

export interface SearchPlanOptions {
  readonly seed: number;
  /** Evaluations in all. */
  readonly evaluations?: number;
}

interface Options extends SearchPlanOptions, InlineOptions {
  readonly workers: number;
  readonly shard?: Shard;
  readonly out?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

/** What is to be searched, in independent rounds. */
export async function planSearch(
  [argument, ...files]: string[],
  { seed, evaluations: runs, said }: SearchPlanOptions & InlineOptions,
): Promise<{ opened: OpenedLibrary; conditions: WorkPlan }> {
  if (argument === undefined || !files.every(isCodeFile))
    throw new UsageError({
      where: '--evaluations',
      expected: 'exactly one theorem',
      received: argument === undefined ? 'none' : 'several',
    });
  const opened = await open([argument, ...files], said);
  const { id } = selectOne(opened, argument);
  return { opened, conditions: { work: 'search', seed, level: 'default', runs, theorems: [id] } };
}

/** Runs `check --evaluations`. Rounds are numbered, so the result does not depend on the workers or the shards. */
export async function search(args: string[], options: Options): Promise<number> {
  const { seed, workers, shard, out, json, quiet = false } = options;
  const { opened, conditions } = await planSearch(args, options);
  printInferred(options.said);
  const { runs = 0, theorems } = conditions;
  const [id] = theorems;
  const own = selectShard(listTasks(conditions), shard);
  if (own.length === 0)
    throw new UsageError({
      where: '--shard',
      expected: `at most ${Math.ceil(runs / ROUND_EVALUATIONS)} parts, the rounds of ${runs} evaluations`,
      received: `part ${shard?.index} of ${shard?.count}`,
      advice: 'Ask for more --evaluations, or a --budget.',
    });
  const results = out ? Results.open<Exploration>(out, conditions, sourceOf(opened.files)) : undefined;
  const found: Exploration[] = [];
  const waiting = unfinished(own, results, (_, before) => found.push(before));
  let fault: WorkerFault | undefined;
  const { signal, failure } = await workThrough<Task, Exploration>({
    pieces: until(waiting, () => fault !== undefined),
    total: waiting.length,
    workers,
    quiet,
    do(pool, { round = 0 }) {
      const evaluations = Math.min(ROUND_EVALUATIONS, runs - round * ROUND_EVALUATIONS);
      return pool.search({ id, files: opened.files, options: { seed, round, evaluations } });
    },
    take(_, outcome) {
      if ('fault' in outcome) fault = outcome.fault;
      else found.push(outcome.value);
      return progressLine(found);
    },
    keep: (piece, exploration) => results?.keep(piece, exploration),
  });
  if (fault ?? failure) {
    stderr().write(`${fault ? faultText(id, fault) : formatError(failure!)}\n`);
    return EXIT.usage;
  }
  const status = searchReport(found, {
    seed,
    json,
    opened,
    save: (counterexample, claim) => saveCounterexample(counterexample, claim, opened, out),
  });
  return signal ? EXIT[signal] : status;
}

/** Spends `--budget` seconds of search, on all workers, on each theorem whose verdict could still change. */
export async function searchFurther(
  checked: JudgedTheorems,
  { files }: OpenedLibrary,
  { budget, seed, workers, quiet = false }: Options & { readonly budget?: number },
): Promise<JudgedTheorems> {
  if (budget === undefined) return checked;
  const reports = [...checked.reports];
  let { signal, failure } = checked;
  for (const [i, report] of checked.reports.entries()) {
    if (signal || failure || !('verdict' in report) || !canSearchFurther(report.verdict)) continue;
    const { id } = report;
    const found: Exploration[] = [];
    let fault: WorkerFault | undefined;
    const deadline = performance.now() + 1000 * budget;
    const isOver = (): boolean =>
      fault !== undefined || performance.now() >= deadline || bestRound(found)?.verdict === 'violated';
    ({ signal, failure } = await workThrough<number, Exploration>({
      pieces: until(roundNumbers(), isOver),
      total: 0,
      workers,
      quiet,
      do: (pool, round) => pool.search({ id, files, options: { seed, round } }),
      take(_, outcome) {
        if ('fault' in outcome) fault = outcome.fault;
        else found.push(outcome.value);
        return `${id}: ${progressLine(found)}`;
      },
      keep() {},
    }));
    reports[i] = fault ? { id, fault } : { id, verdict: addSearchRounds(report.verdict, found) };
  }
  return { reports, signal, failure };
}

const progressLine = (rounds: readonly Exploration[]): string =>
  `largest ratio ${shortNumber(bestRound(rounds)?.best?.ratio ?? null)}`;

function* until<P>(pieces: Iterable<P>, isOver: () => boolean): Generator<P> {
  for (const piece of pieces) {
    if (isOver()) return;
    yield piece;
  }
}

function* roundNumbers(): Generator<number> {
  for (let round = 0; ; round++) yield round;
}

interface About {
  readonly seed: number;
  readonly json?: boolean;
  readonly opened: OpenedLibrary;
  /** Returns a counterexample with the file that it is saved in. */
  save(counterexample: Counterexample, claim: { readonly id: string; readonly statement: string }): Counterexample;
}

/** Prints the largest ratio that rounds found; returns the exit status. */
export function searchReport(found: readonly Exploration[], { seed, json, opened, save }: About): number {
  const largest = bestRound(found);
  const evaluations = found.reduce((sum, { evaluations: spent }) => sum + spent, 0);
  const { id = '', statement = '', counterexample } = largest ?? {};
  const output: SearchOutput = {
    ...largest,
    ...(counterexample && { counterexample: save(counterexample, { id, statement }) }),
    evaluations,
    rounds: found.length,
    seed,
  };
  stdout().write(`${json ? JSON.stringify(output) : searchText(output, presentation(opened, id).name)}\n`);
  return { violated: EXIT.wrong, inconclusive: EXIT.inconclusive, holds: EXIT.asExpected }[largest?.verdict ?? 'holds'];
}

/** The largest ratio of all rounds, with the round that found it. */
export interface SearchOutput extends Partial<Exploration> {
  readonly evaluations: number;
  readonly rounds: number;
  readonly seed: number;
}

function searchText(output: SearchOutput, name: string): string {
  const { best: record, statement, description, verdict = 'holds', counterexample, reason, evaluations, seed } = output;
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
      : [`  Closest to the bound${atText(record.at)}`, ...formatRows(rows, 4)],
    replay ? [`  Reproduce:  ${replay}`] : [],
    [`${plural(evaluations, 'evaluation')} (seed ${seed})`],
  ]);
}
