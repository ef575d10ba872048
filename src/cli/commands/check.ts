import { randomInt } from 'node:crypto';
import { hasPlaceholders } from '../../api/check.js';
import { checkScenario } from '../../api/checkScenario.js';
import type { Shard } from '../../api/tasks.js';
import { listTasks, selectShard, type WorkPlan } from '../../api/tasks.js';
import { formatError } from '../../common/errors.js';
import type { Level } from '../../simulation/effort.js';
import type { Verdict } from '../../testing/verdict.js';
import { auditReport } from '../auditReport.js';
import { checkReport, mapViolation, statusOf, writeReports } from '../checkReport.js';
import { type JudgedTheorems, judgeAll } from '../checkRunner.js';
import { verdictsOf } from '../checkSummary.js';
import { saveCounterexample } from '../counterexampleFile.js';
import { expectWritable } from '../files.js';
import { type InlineOptions, printInferred } from '../inlineTheorem.js';
import { loadedTheorem, type OpenedLibrary, open, select } from '../loadTheoremFiles.js';
import { Results, sourceOf } from '../results.js';
import { checkSeeds } from '../seeds.js';
import { selectTheorem } from '../singleTheorem.js';
import { stderr, stdout } from '../streams.js';
import { EXIT } from '../usage.js';
import { printAnswers } from './ask.js';
import { search, searchFurther } from './search.js';

export interface CheckPlanOptions {
  readonly seed: number;
  /** How many seeds, from `seed` on; the theorems are judged on each. */
  readonly seeds?: number;
  /** The same, from a seed on that is drawn. */
  readonly randomSeeds?: number;
  readonly level: Level;
  readonly runs?: number;
  readonly alpha?: number;
  /** Own theorems get no more search than those of the handbook. */
  readonly quick?: boolean;
}

interface Options extends CheckPlanOptions, InlineOptions {
  readonly workers: number;
  readonly shard?: Shard;
  readonly out?: string;
  readonly json?: boolean;
  readonly junit?: string;
  readonly verbose?: boolean;
  readonly quiet?: boolean;
  readonly budget?: number;
  readonly evaluations?: number;
}

/** Judges the theorems that are asked for, all of them where none is, and audits the scenarios of files. */
export async function check(args: string[], options: Options): Promise<number> {
  if (options.evaluations !== undefined) return search(args, options);
  const started = performance.now();
  if (options.junit) expectWritable(options.junit);
  const { opened, conditions } = await planCheck(args, options);
  const pieces = selectShard(listTasks(conditions), options.shard);
  const results = options.out ? Results.open<Verdict>(options.out, conditions, sourceOf(opened.files)) : undefined;
  if (conditions.seeds !== undefined) {
    const seeds = { first: conditions.seed, count: conditions.seeds, isRandom: options.randomSeeds !== undefined };
    printInferred(options.said);
    return checkSeeds(pieces, seeds, opened, options, results);
  }
  const all = pieces.map(({ id }) => id);
  const questions = all.filter((id) => opened.calls.has(id) && hasPlaceholders(loadedTheorem(opened, id)));
  const ids = all.filter((id) => !questions.includes(id));

  const audits = opened.scenarios.map((name) => checkScenario(name, opened.library, { seed: options.seed }));
  if (audits.length > 0) stdout().write(auditReport(audits, options.json));
  const judged = await searchFurther(await judgeAll(ids, opened, options, results), opened, options);
  const reports = judged.reports.map((report) =>
    mapViolation(report, (counterexample, { id, claims }) =>
      saveCounterexample(
        counterexample,
        { id, statement: claims[counterexample.claim].statement },
        opened,
        options.out,
      ),
    ),
  );
  // The text report of a verdict lists the inferred assumptions.
  if (options.json || verdictsOf(reports).length === 0) printInferred(options.said);
  if (reports.length > 0) {
    const seconds = (performance.now() - started) / 1000;
    writeReports(reports, options, () => checkReport(reports, { ...options, opened, seconds, total: ids.length }));
  }
  if (judged.failure) stderr().write(`${formatError(judged.failure)}\n`);
  if (judged.signal) {
    stderr().write(interruption(judged, ids.length, results));
    return EXIT[judged.signal];
  }
  // Nothing is claimed where something is left open.
  for (const id of questions)
    printAnswers(selectTheorem(opened, id), {
      json: options.json,
      quiet: options.quiet,
      proof: false,
    });
  const blamed = judged.failure ?? audits.find(({ verdict }) => verdict === 'violated');
  const status = blamed ? EXIT.usage : statusOf(judged.reports);
  return questions.length > 0 && status === EXIT.asExpected ? EXIT.inconclusive : status;
}

/** What is to be judged, and how. */
export async function planCheck(
  args: string[],
  { seed, seeds, randomSeeds, level, runs, alpha, quick, said }: CheckPlanOptions & InlineOptions,
): Promise<{ opened: OpenedLibrary; conditions: WorkPlan }> {
  const opened = await open(args, said);
  const theorems = select(opened, args);
  const first = randomSeeds === undefined ? seed : randomInt(1, 2 ** 31);
  return { opened, conditions: { seed: first, seeds: randomSeeds ?? seeds, level, runs, alpha, quick, theorems } };
}

function interruption(
  { signal, reports }: JudgedTheorems,
  total: number,
  results: Results<Verdict> | undefined,
): string {
  const kept = `${signal}: ${reports.length} of ${total} verdicts were finished`;
  return results
    ? `${kept}; they are in ${results.folder}, and the same command resumes.\n`
    : `${kept}. With --out DIR they would be kept, and the same command would resume.\n`;
}
