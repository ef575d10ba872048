/** Checks theorems, and resumes from the verdicts of an earlier run. */

import type { CheckOptions } from '../../api/check.ts';
import type { Verdict } from '../../engines/testing/verdict/verdict.ts';
import type { Library } from '../../model/simulation/setup/registry.ts';
import type { Report } from '../files/junit.ts';
import type { ResultFolder } from '../files/results.ts';
import { CheckLog } from '../reports/checkLog.ts';
import { stderr } from '../terminal/streams.ts';
import type { Workspace } from '../theorems/loadTheoremFiles.ts';
import { type Interruption, runTasks } from './taskRunner.ts';

/** The options of the check itself, and the number of threads, which does not affect the verdicts. */
export interface CheckRunOptions extends Pick<CheckOptions, 'level' | 'quick' | 'runs' | 'alpha' | 'maxConstant'> {
  readonly seed: number;
  readonly workers: number;
  readonly quiet?: boolean;
}

export interface CheckedReports extends Interruption {
  /** The reports in the order of the ids. After an interruption, only the finished ones are included. */
  readonly reports: readonly Report[];
  /** If the check of a single theorem was interrupted: its reading and what was tested, as text. */
  readonly unfinished?: string;
}

/**
 * Checks the theorems that have no verdict in `results` yet, and saves each new verdict there as soon as it is ready.
 */
export async function checkAll(
  ids: readonly string[],
  workspace: Workspace,
  { workers, quiet = false, ...options }: CheckRunOptions,
  results: ResultFolder<Verdict> | undefined,
): Promise<CheckedReports> {
  const finished = new Map<string, Report>();
  for (const id of ids) {
    const verdict = results?.find({ id });
    if (verdict) finished.set(id, { id, verdict });
  }
  if (finished.size > 0 && !quiet)
    stderr().write(`${finished.size} of ${ids.length} verdicts are in ${results?.folder} already.\n`);
  const inOrder = (): Report[] => ids.flatMap((id) => finished.get(id) ?? []);
  const waiting = slowestFirst(
    ids.filter((id) => !finished.has(id)),
    workspace.library,
  );
  if (waiting.length === 0) return { reports: inOrder(), left: 0 };

  const log = new CheckLog(waiting[0], workspace);
  const interruption = await runTasks({
    tasks: waiting,
    total: waiting.length,
    workers,
    quiet,
    // Only a single check runs in this thread, and reports its stages.
    run: (executor, id, progress) =>
      executor.check({ id, inputs: workspace.inputs, options }, { onProgress: (step) => log.add(step, progress) }),
    onOutcome(id, outcome) {
      const report: Report = 'value' in outcome ? { id, verdict: outcome.value } : { id, error: outcome.error };
      finished.set(id, report);
      return reportLine(report);
    },
    save: (id, verdict) => results?.save({ id }, verdict),
  });
  const unfinished = interruption.signal && waiting.length === 1 ? log.formatUnfinished() : undefined;
  return { reports: inOrder(), unfinished, ...interruption };
}

const DETERMINISTIC_QUANTIFIERS = new Set(['every-run', 'limit']);

/** Moves the theorems that need sampling to the front. They take longest, so no thread is left with one at the end. */
function slowestFirst(ids: readonly string[], { theorems }: Library): string[] {
  const rank = (id: string): number =>
    theorems[id]?.claims.every(({ quantifier }) => DETERMINISTIC_QUANTIFIERS.has(quantifier.kind)) ? 1 : 0;
  return [...ids].sort((a, b) => rank(a) - rank(b));
}

/** Formats a progress line. It omits the verdict, which the final report prints. */
function reportLine(report: Report): string {
  return 'error' in report ? `${report.id}: error` : `checked ${report.id} (${report.verdict.seconds.toFixed(1)} s)`;
}
