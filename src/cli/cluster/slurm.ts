/** Builds the Slurm batch scripts of a cluster job. */

import { shellLine } from '../../common/shell.ts';
import { type ClusterJob, mergeLines, shardLine } from './job.ts';

/** Returns the script of the job array, which has one task per pending shard. */
export function arrayScript(job: ClusterJob): string {
  const { results, pending, resources } = job;
  const limit = resources.maxParallel === undefined ? '' : `%${resources.maxParallel}`;
  return script(
    job,
    [`--array=${formatRanges(pending)}${limit}`, `--output=${results}/logs/%a.txt`, ...resourceOptions(job)],
    [shardLine(job, '$SLURM_ARRAY_TASK_ID')],
  );
}

/** Some clusters reject a job without a time limit. A merge takes seconds. */
const MERGE_MINUTES = '10';

/** Returns the script that merges the results after all shards have ended. */
export function mergeScript(job: ClusterJob): string {
  const resources = resourceOptions({
    ...job,
    resources: { ...job.resources, cpus: 1 },
    time: job.time ?? MERGE_MINUTES,
  });
  return script(
    { ...job, name: `${job.name}-merge` },
    [`--output=${job.results}/report.txt`, ...resources],
    mergeLines(job),
  );
}

/** Returns a shell script that submits both jobs. `--dry-run` prints it. */
export function submissionScript(job: ClusterJob): string {
  return [
    '#!/bin/sh -e',
    // Slurm does not create the folder of the log files.
    `cd ${shellLine([job.workDir])} && mkdir -p ${shellLine([`${job.results}/logs`])}`,
    "array=$(sbatch --parsable <<'EOF'",
    `${arrayScript(job)}EOF`,
    ')',
    // On a federation of clusters, the id is followed by a semicolon and a name.
    `sbatch --dependency=afterany:"\${array%%;*}" <<'EOF'`,
    `${mergeScript(job)}EOF`,
    '',
  ].join('\n');
}

function script(
  { name, workDir, partition }: ClusterJob,
  options: readonly string[],
  lines: readonly string[],
): string {
  const all = [
    `--job-name=${name}`,
    `--chdir=${workDir}`,
    ...(partition === undefined ? [] : [`--partition=${partition}`]),
    ...options,
  ];
  return ['#!/bin/bash', ...all.map((option) => `#SBATCH ${shellLine([option])}`), '', ...lines, ''].join('\n');
}

function resourceOptions({ resources: { cpus, memory }, time }: ClusterJob): string[] {
  return [
    `--cpus-per-task=${cpus}`,
    ...(memory === undefined ? [] : [`--mem=${memory}`]),
    ...(time === undefined ? [] : [`--time=${time}`]),
  ];
}

/** Formats ascending integers for `--array`, as in '1-4,7,9-10'. */
export function formatRanges(numbers: readonly number[]): string {
  const intervals: [number, number][] = [];
  for (const n of numbers) {
    const last = intervals.at(-1);
    if (last?.[1] === n - 1) last[1] = n;
    else intervals.push([n, n]);
  }
  return intervals.map(([from, to]) => (from === to ? String(from) : `${from}-${to}`)).join(',');
}
