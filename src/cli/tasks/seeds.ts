/** Runs `check --seeds` on worker threads, and prints its summary. */

import { type SeedProblem, type SeedRange, type SeedSummary, seedProblems, summarizeSeeds } from '../../api/seeds.ts';
import type { Task } from '../../api/tasks.ts';
import { append } from '../../common/arrays.ts';
import { formatError } from '../../common/errors.ts';
import type { Verdict } from '../../engines/testing/verdict/verdict.ts';
import { bold, columns } from '../../output/format/table.ts';
import { type ResultFolder, unfinished } from '../files/results.ts';
import { stderr, stdout } from '../terminal/streams.ts';
import { EXIT } from '../terminal/usage.ts';
import { commandArguments, type Workspace } from '../theorems/loadTheoremFiles.ts';
import type { CheckRunOptions } from './checkRunner.ts';
import { printIncomplete, runTasks } from './taskRunner.ts';
import type { TaskOutcome } from './worker.ts';

/**
 * Checks theorems with many seeds and returns the exit status. After an interruption, it summarizes the finished
 * checks.
 *
 * @param tasks - Pairs of a theorem and a seed.
 */
export async function checkSeeds(
  tasks: readonly Task[],
  seeds: SeedRange,
  workspace: Workspace,
  { workers, quiet = false, ...options }: CheckRunOptions,
  results: ResultFolder<Verdict> | undefined,
): Promise<number> {
  const { inputs } = workspace;
  const problems: SeedProblem[] = [];
  let finished = 0;
  // Worst cases and proofs do not depend on the seed, so later seeds reuse those of the first verdict.
  const first = new Map<string, Verdict>();
  const onOutcome = ({ id, seed = 0 }: Task, outcome: TaskOutcome<Verdict>): string => {
    if ('value' in outcome && !first.has(id)) first.set(id, outcome.value);
    const added = seedProblems(id, seed, 'value' in outcome ? outcome.value : { error: outcome.error.message });
    finished++;
    append(problems, added);
    return added[0]?.kind ?? 'as expected';
  };
  const waiting = unfinished(tasks, results, (task, value) => onOutcome(task, { value }));
  const { left, signal, failure } = await runTasks({
    tasks: waiting,
    total: waiting.length,
    workers,
    quiet,
    run: (executor, { id, seed }) =>
      executor.check({ id, inputs, options: { ...options, seed, before: first.get(id) } }),
    onOutcome: (task, outcome) => `${task.id}, seed ${task.seed}: ${onOutcome(task, outcome)}`,
    save: (task, verdict) => results?.save(task, verdict),
  });
  const summary = summarizeSeeds(seeds, finished, problems);
  stdout().write(`${formatSeedSummary(summary, workspace)}\n`);
  printIncomplete(left, { out: results?.folder });
  if (failure) stderr().write(`${formatError(failure)}\n`);
  return signal ? EXIT[signal] : failure ? EXIT.usage : seedExitStatus(summary);
}

export const seedExitStatus = ({ status }: SeedSummary): number =>
  ({ 'as expected': EXIT.passed, wrong: EXIT.failed, inconclusive: EXIT.inconclusive, error: EXIT.usage })[status];

/**
 * Formats a table of the problems, each with the command that reproduces it, and their counts.
 */
export function formatSeedSummary(
  { seeds: { first, count, isRandom }, verdicts, problems, counts }: SeedSummary,
  workspace: Workspace,
): string {
  const rows = problems.map(({ kind, id, seed, detail }) => [
    kind,
    detail,
    `boundlab check ${commandArguments(workspace, id)} --seed ${seed}`,
  ]);
  const totals = counts.map((total) => `${total.count} ${total.kind}`).join(', ');
  const seeds = `${count}${isRandom ? ' random' : ''} seed${count === 1 ? '' : 's'} starting at ${first}`;
  const note =
    count > 1
      ? '\nWorst cases and proofs do not depend on the seed, so the first result for each theorem is reused.'
      : '';
  return [
    ...(rows.length > 0 ? [columns(['result', 'detail', 'reproduce with'], rows, ['left', 'left', 'left'])] : []),
    bold(`${seeds}, ${verdicts} verdicts: ${totals}`) + note,
  ].join('\n\n');
}
