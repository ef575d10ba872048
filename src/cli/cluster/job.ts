/** Describes a cluster job, and builds the shell commands that it runs. */

import { shellLine } from '../../common/shell.ts';

/** A command that is divided into shards. */
export interface ClusterJob {
  /** The name in the scheduler's queue, such as 'boundlab-check'. */
  readonly name: string;
  /** The paths of Node and of main.js. */
  readonly program: readonly string[];
  /** The command and the arguments that all shards have in common. */
  readonly command: readonly string[];
  /** The user's files among those arguments. */
  readonly files: readonly string[];
  /** The working directory, which all nodes must be able to access. */
  readonly workDir: string;
  /** The result folder, relative to `workDir`. */
  readonly results: string;
  /** The total number of shards. */
  readonly shards: number;
  /** The shards that still have to run, counted from 1. */
  readonly pending: readonly number[];
  readonly resources: Resources;
  readonly partition?: string;
  /** The time limit of one shard in Slurm's format: 30 (minutes), 2:00:00, or 1-12 (days and hours). */
  readonly time?: string;
}

/** The resources that each shard requests. */
export interface Resources {
  readonly cpus: number;
  /** The memory in Slurm's format, such as 4G. */
  readonly memory?: string;
  /** The maximum number of shards that run at the same time. */
  readonly maxParallel?: number;
}

/**
 * Returns the shell command of one shard. The exit statuses 1 (failed) and 3 (inconclusive) are valid results, so they
 * are mapped to success and the scheduler does not retry the shard.
 *
 * @param index - A shell expression for the number of the shard, counted from 1.
 */
export function shardLine({ program, command, results, shards, resources }: ClusterJob, index: string): string {
  const shardFlags = ['--out', results, '--workers', String(resources.cpus), '--quiet'];
  return `${shellLine([...program, ...command, ...shardFlags])} --shard "${index}/${shards}" || case $? in 1 | 3) ;; *) exit 1 ;; esac`;
}

/** Returns two shell commands. The first writes all results to results.jsonl, and the second prints the report. */
export function mergeLines({ program, results, files }: ClusterJob): string[] {
  const merge = [...program, 'cluster', 'merge', results, ...files];
  return [
    `${shellLine([...merge, '--json', '--no-timings'])} > ${shellLine([`${results}/results.jsonl`])}`,
    shellLine(merge),
  ];
}
