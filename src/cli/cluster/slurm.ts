import { type ClusterJob, mergeLines, partLine, shellLine } from './job.js';

export interface SlurmJob extends ClusterJob {
  readonly partition?: string;
  /** Longest time of one part, as Slurm writes it: 30 (minutes), 2:00:00, 1-12. */
  readonly time?: string;
}

/** The script of the job array. */
export function arrayScript(job: SlurmJob): string {
  const { results, waiting, needs } = job;
  const most = needs.atOnce === undefined ? '' : `%${needs.atOnce}`;
  return script(
    job,
    [`--array=${ranges(waiting)}${most}`, `--output=${results}/logs/%a.txt`, ...needed(job)],
    [partLine(job, '$SLURM_ARRAY_TASK_ID')],
  );
}

/** The script of the job that joins the parts, once all have ended. */
export function mergeScript(job: SlurmJob): string {
  return script({ ...job, name: `${job.name}-merge` }, [`--output=${job.results}/report.txt`], mergeLines(job));
}

/** Both, as a shell script that submits them. */
export function submission(job: SlurmJob): string {
  return [
    '#!/bin/sh -e',
    // Slurm makes no folder for what a task prints.
    `cd ${shellLine([job.place])} && mkdir -p ${shellLine([`${job.results}/logs`])}`,
    "array=$(sbatch --parsable <<'EOF'",
    `${arrayScript(job)}EOF`,
    ')',
    'sbatch --dependency=afterany:"$array" <<\'EOF\'',
    `${mergeScript(job)}EOF`,
    '',
  ].join('\n');
}

function script({ name, place, partition }: SlurmJob, options: readonly string[], lines: readonly string[]): string {
  const all = [
    `--job-name=${name}`,
    `--chdir=${place}`,
    ...(partition === undefined ? [] : [`--partition=${partition}`]),
    ...options,
  ];
  return ['#!/bin/bash', ...all.map((option) => `#SBATCH ${shellLine([option])}`), '', ...lines, ''].join('\n');
}

function needed({ needs: { cpus, memory }, time }: SlurmJob): string[] {
  return [
    `--cpus-per-task=${cpus}`,
    ...(memory === undefined ? [] : [`--mem=${memory}`]),
    ...(time === undefined ? [] : [`--time=${time}`]),
  ];
}

/** '1-4,7,9-10' */
export function ranges(numbers: readonly number[]): string {
  const runs: [number, number][] = [];
  for (const n of numbers) {
    const last = runs.at(-1);
    if (last?.[1] === n - 1) last[1] = n;
    else runs.push([n, n]);
  }
  return runs.map(([from, to]) => (from === to ? String(from) : `${from}-${to}`)).join(',');
}
