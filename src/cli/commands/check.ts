/** The `check` command: searches for counterexamples to theorems, and checks their proofs. */

import { randomInt } from 'node:crypto';
import { hasPlaceholders } from '../../api/check.ts';
import { checkScenario } from '../../api/checkScenario.ts';
import type { Shard } from '../../api/tasks.ts';
import { listTasks, selectShard, type WorkPlan } from '../../api/tasks.ts';
import { append } from '../../common/arrays.ts';
import { formatError } from '../../common/errors.ts';
import type { Verdict } from '../../engines/testing/verdict/verdict.ts';
import type { Level } from '../../model/simulation/effort.ts';
import { type InlineOptions, printInferred } from '../arguments/inlineTheorem.ts';
import { incompleteCases, type JUnitCase, junitCase, withJUnitReport } from '../files/junit.ts';
import { fingerprintOf, ResultFolder } from '../files/results.ts';
import { checkReport, statusOf, writeReports } from '../reports/checkReport.ts';
import { verdictsOf } from '../reports/checkSummary.ts';
import { scenarioReport } from '../reports/scenarioReport.ts';
import { checkAll } from '../tasks/checkRunner.ts';
import { checkSeeds } from '../tasks/seeds.ts';
import { printIncomplete } from '../tasks/taskRunner.ts';
import { stderr, stdout } from '../terminal/streams.ts';
import { EXIT } from '../terminal/usage.ts';
import { saveCounterexamples } from '../theorems/counterexampleFile.ts';
import { fileOf, loadedTheorem, loadWorkspace, select, type Workspace } from '../theorems/loadTheoremFiles.ts';
import { selectTheorem } from '../theorems/singleTheorem.ts';
import { search, searchFurther } from './search.ts';

export interface CheckPlanOptions {
  readonly seed: number;
  /** The number of consecutive seeds, starting at `seed`. Each theorem is checked with each seed. */
  readonly seeds?: number;
  /** Like `seeds`, but the first seed is random. */
  readonly randomSeeds?: number;
  readonly level: Level;
  readonly runs?: number;
  readonly alpha?: number;
  /** Uses a fifth of the budget, and skips the long search that a user's theorem gets by default. */
  readonly quick?: boolean;
  readonly maxConstant?: number;
}

interface Options extends CheckPlanOptions, InlineOptions {
  readonly workers: number;
  readonly shard?: Shard;
  readonly out?: string;
  readonly json?: boolean;
  readonly junit?: string;
  readonly plot?: string;
  readonly verbose?: boolean;
  readonly quiet?: boolean;
  readonly budget?: number;
  readonly evaluations?: number;
}

/** Checks the selected theorems (default: the entire handbook), and validates the scenarios in the user's files. */
export const check = (args: string[], options: Options): Promise<number> =>
  withJUnitReport(options.junit, (cases) => checkArguments(args, options, cases));

async function checkArguments(args: string[], options: Options, cases: JUnitCase[]): Promise<number> {
  if (options.evaluations !== undefined) return search(args, options);
  const started = performance.now();
  const plot = options.plot === undefined ? undefined : await verdictPlotter(options.plot);
  const { workspace, plan } = await planCheck(args, options);
  const tasks = selectShard(listTasks(plan), options.shard);
  const results = options.out
    ? ResultFolder.open<Verdict>(options.out, plan, fingerprintOf(workspace.inputs))
    : undefined;
  if (plan.seeds !== undefined) {
    const seeds = { first: plan.seed, count: plan.seeds, isRandom: options.randomSeeds !== undefined };
    printInferred(options.inline);
    return checkSeeds(tasks, seeds, workspace, options, results);
  }
  const selected = tasks.map(({ id }) => id);
  const queries = selected.filter(
    (id) => workspace.displayNames.has(id) && hasPlaceholders(loadedTheorem(workspace, id)),
  );
  const ids = selected.filter((id) => !queries.includes(id));

  const validations = workspace.scenarios.map((name) => checkScenario(name, workspace.library, { seed: options.seed }));
  if (validations.length > 0) stdout().write(scenarioReport(validations, options.json));
  const checked = await searchFurther(await checkAll(ids, workspace, options, results), workspace, options);
  const reports = saveCounterexamples(checked.reports, workspace, options.out);
  // The text report of a verdict lists the inferred assumptions.
  if (options.json || verdictsOf(reports).length === 0) printInferred(options.inline);
  const { left } = checked;
  if (reports.length > 0) {
    const seconds = (performance.now() - started) / 1000;
    writeReports(reports, options, () =>
      checkReport(reports, { ...options, workspace, seconds, total: ids.length, left }),
    );
  }
  append(cases, [
    ...reports.map((report) => junitCase(report, fileOf(workspace, report.id))),
    ...incompleteCases(left),
  ]);
  plot?.(verdictsOf(reports));
  if (checked.failure) stderr().write(`${formatError(checked.failure)}\n`);
  printIncomplete(left, options, checked.unfinished);
  if (checked.signal) return EXIT[checked.signal];
  // A theorem with a `?` makes no claim yet, so it is answered instead of checked.
  for (const id of queries)
    (await import('./ask.ts')).printAnswers(selectTheorem(workspace, id), {
      json: options.json,
      quiet: options.quiet,
      proof: false,
      isCheck: true,
    });
  const inputError = checked.failure ?? validations.find(({ passed }) => !passed);
  const status = inputError ? EXIT.usage : statusOf(checked.reports);
  return queries.length > 0 && status === EXIT.passed ? EXIT.inconclusive : status;
}

/**
 * Validates the file name of `--plot`, and returns a function that writes the plot. It shows the constant of an O(...)
 * claim, and measured/bound for any other claim.
 */
async function verdictPlotter(file: string): Promise<(verdicts: readonly Verdict[]) => void> {
  const [{ plotFormat, writeFigures }, { orderFigure }, { verdictFigure }] = await Promise.all([
    import('../pages/plot.ts'),
    import('../../output/plots/order.ts'),
    import('../../output/plots/verdict.ts'),
  ]);
  const format = plotFormat(file);
  return (verdicts) => {
    if (verdicts.length === 0) return;
    writeFigures(file, format, verdicts[0].title, (theme) =>
      verdicts.flatMap((verdict) =>
        verdict.order
          ? verdict.claims.flatMap(({ order, statement }) =>
              order ? orderFigure(order, { title: statement, theme }) : [],
            )
          : verdictFigure(verdict, { title: verdict.title, theme }),
      ),
    );
  };
}

/** Loads the user's files, and determines the theorems, seeds and options of the check. */
export async function planCheck(
  args: string[],
  { seed, seeds, randomSeeds, level, runs, alpha, quick, maxConstant, inline }: CheckPlanOptions & InlineOptions,
): Promise<{ workspace: Workspace; plan: WorkPlan }> {
  const workspace = await loadWorkspace(args, inline);
  const theorems = select(workspace, args);
  const first = randomSeeds === undefined ? seed : randomInt(1, 2 ** 31);
  return {
    workspace,
    plan: { seed: first, seeds: randomSeeds ?? seeds, level, runs, alpha, quick, maxConstant, theorems },
  };
}
