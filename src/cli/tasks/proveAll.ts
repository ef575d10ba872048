/** Runs `prove` for many claims on worker threads, and prints a table of the results. */

import type { ProveResult } from '../../api/prove.ts';
import { listTasks, type Shard, selectShard, type Task, type WorkPlan } from '../../api/tasks.ts';
import { formatError } from '../../common/errors.ts';
import { COLUMNS } from '../../common/layout.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import { derivationHint } from '../../output/format/proof.ts';
import { readingLines } from '../../output/format/reading.ts';
import { bold, columns, wrapped } from '../../output/format/table.ts';
import type { InlineOptions } from '../arguments/inlineTheorem.ts';
import { fingerprintOf, ResultFolder, unfinished } from '../files/results.ts';
import { errorText } from '../terminal/serializeError.ts';
import { stderr, stdout } from '../terminal/streams.ts';
import { EXIT } from '../terminal/usage.ts';
import { loadWorkspace, select, type Workspace } from '../theorems/loadTheoremFiles.ts';
import { printIncomplete, runTasks } from './taskRunner.ts';

export interface ProvePlanOptions {
  /** The claim to prove in each theorem. Default: all claims that are expected to hold. */
  readonly claimIndex?: number;
}

interface Options extends ProvePlanOptions, InlineOptions {
  readonly workers: number;
  readonly timeLimit?: number;
  readonly shard?: Shard;
  /** A folder that stores one result file per claim. */
  readonly out?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

/** Loads the user's files, and selects the claims of the theorems that the first argument names. */
export async function planProve(
  [argument, ...files]: string[],
  { claimIndex: claim, inline }: ProvePlanOptions & InlineOptions,
): Promise<{ workspace: Workspace; plan: WorkPlan }> {
  const workspace = await loadWorkspace([argument, ...files], inline);
  const theorems = select(workspace, [argument]);
  const claimIndices = ({ claims }: Theorem): number[] =>
    claims.flatMap(({ expected }, i) => ((claim === undefined ? expected === 'holds' : claim === i) ? [i] : []));
  const claims = theorems.map((id) =>
    workspace.loadErrors[id] ? [claim ?? 0] : claimIndices(workspace.library.theorems[id]),
  );
  return {
    workspace,
    plan: { work: 'prove', seed: 0, level: 'default', theorems, claims },
  };
}

/** Proves the selected claims and returns the exit status. */
export async function proveAll(args: string[], options: Options): Promise<number> {
  const { workers, shard, out, json, timeLimit, quiet = false } = options;
  const { workspace, plan } = await planProve(args, options);
  const results = out
    ? ResultFolder.open<ProveResult>(out, plan, fingerprintOf(workspace.inputs, { timeLimit }))
    : undefined;
  const found = new Map<string, ProveResult>();
  const nameOf = ({ id, claim }: Task): string => `${id}, claim ${claim}`;
  const tasks = selectShard(listTasks(plan), shard);
  const waiting = unfinished(tasks, results, (task, result) => found.set(nameOf(task), result));
  const errors: string[] = [];
  const { left, signal, failure } = await runTasks({
    tasks: waiting,
    total: waiting.length,
    workers,
    quiet,
    run: (executor, { id, claim = 0 }) =>
      executor.prove({ id, inputs: workspace.inputs, options: { claim, timeLimit } }),
    onOutcome(task, outcome) {
      const name = nameOf(task);
      if ('value' in outcome) found.set(name, outcome.value);
      else errors.push(errorText(name, outcome.error));
      return `${name}: ${'value' in outcome ? outcome.value.status : 'error'}`;
    },
    save: (task, result) => results?.save(task, result),
  });
  const status = proveReport(
    tasks.flatMap((task) => found.get(nameOf(task)) ?? []),
    { json },
  );
  for (const line of [...errors, ...(failure ? [formatError(failure)] : [])]) stderr().write(`${line}\n`);
  printIncomplete(left, options);
  if (signal) return EXIT[signal];
  return errors.length > 0 || failure ? EXIT.usage : status;
}

interface ReportOptions {
  readonly json?: boolean;
  readonly timings?: boolean;
}

function statusText(result: ProveResult): string {
  if (result.status === 'not found') return `not proved: ${result.why}`;
  const region = `proved for ${result.region!.join(', ')}`;
  return result.status === 'proved' ? region : `${region}; not proved elsewhere`;
}

/** Prints which claims are proved; returns the exit status. */
export function proveReport(results: readonly ProveResult[], { json, timings }: ReportOptions): number {
  const found = results.map((result) => (timings === false ? { ...result, seconds: 0 } : result));
  const proved = found.filter(({ passed }) => passed).length;
  if (json) for (const result of found) stdout().write(`${JSON.stringify(result)}\n`);
  else {
    for (const result of new Map(
      found.flatMap((result) => (result.reading ? [[result.id, result] as const] : [])),
    ).values())
      stdout().write(`${[result.id, ...readingLines(result.reading)].join('\n')}\n\n`);
    const rows = found.map((result) => [result.id, result.statement ?? `claim ${result.claim}`, statusText(result)]);
    if (rows.length > 0)
      stdout().write(`${columns(['theorem', 'claim', 'result'], rows, ['left', 'left', 'left'])}\n\n`);
    const isOfOneTheorem = found.every(({ id }) => id === found[0].id);
    const derivations = isOfOneTheorem
      ? found.flatMap(({ claim, derivation }) =>
          derivation ? wrapped(`Derivation of claim ${claim}: ${derivation}`, COLUMNS, '') : [],
        )
      : [];
    if (derivations.length > 0) stdout().write(`${[...derivations, derivationHint(found[0].id)].join('\n')}\n\n`);
    stdout().write(`${bold(`${found.length} claims: ${proved} proved`)}\n`);
  }
  return proved === found.length ? EXIT.passed : EXIT.inconclusive;
}
