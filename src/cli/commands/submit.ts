/** The command `cluster submit`. */

import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { planShards, type ShardOptions, shardCommand } from '../../api/cluster.js';
import { listTasks, type Task, type WorkPlan } from '../../api/tasks.js';
import type { ClusterJob, Needs } from '../cluster/job.js';
import { kubectlCreate } from '../cluster/kubectl.js';
import { kubernetesJobs } from '../cluster/kubernetes.js';
import { type QueuedTask, queued, sbatch, scancel } from '../cluster/sbatch.js';
import { arrayScript, mergeScript, type SlurmJob, submission } from '../cluster/slurm.js';
import { makeFolder, writeWhole } from '../files.js';
import type { OpenedLibrary } from '../loadTheoremFiles.js';
import { planProve } from '../proveAll.js';
import { type KeptResult, Results, sourceOf } from '../results.js';
import { stderr, stdout } from '../streams.js';
import { EXIT, UsageError } from '../usage.js';
import { planCheck } from './check.js';
import { merge } from './merge.js';
import { planSearch } from './search.js';

interface Options extends Omit<Needs, 'atOnce'>, ShardOptions {
  readonly shards: number;
  readonly out?: string;
  readonly partition?: string;
  readonly time?: string;
  readonly dryRun?: boolean;
  readonly wait?: boolean;
  readonly kubernetes?: boolean;
  readonly image?: string;
  readonly volume?: string;
  readonly maxParallel?: number;
}

type Planner = (args: string[], options: Options) => Promise<{ opened: OpenedLibrary; plan: WorkPlan }>;
const PLANNERS = { check: planCheck, prove: planProve, search: planSearch } satisfies Record<string, Planner>;

/** Where pods see the user's files. */
const MOUNT = '/work';

/**
 * Hands a command to a cluster in many parts, with a job behind them that joins their results. The same line again tells how
 * far it is, submits what failed, and in the end reports.
 */
export async function submit([name, ...args]: string[], options: Options): Promise<number> {
  const { work, command } = shardCommand([name, ...args], options);
  const { opened, plan } = await PLANNERS[work](args, options);
  const tasks = listTasks(plan);
  const { shards, out = `boundlab-${name}`, cpus, memory, maxParallel: atOnce, partition, time } = options;
  const { count: parts, pending: waiting } = planShards(tasks, shards);
  const job: ClusterJob = {
    name: `boundlab-${name}`,
    program: [process.execPath, fileURLToPath(new URL('../cli/main.js', import.meta.url))],
    command,
    files: opened.files.map(({ path }) => path),
    place: process.cwd(),
    results: out,
    parts,
    waiting,
    needs: { cpus, memory, atOnce },
  };
  if (options.kubernetes) return toKubernetes(job, options);
  const slurm: SlurmJob = { ...job, partition, time };
  if (options.dryRun) {
    stdout().write(submission(slurm));
    return EXIT.asExpected;
  }
  return new Submission(slurm, tasks, Results.open(out, plan, sourceOf(opened.files))).proceed(options.wait);
}

async function toKubernetes(job: ClusterJob, { image, volume, dryRun }: Options): Promise<number> {
  if (image === undefined || volume === undefined)
    throw new UsageError({
      where: '--kubernetes',
      problem: `this flag requires ${image === undefined ? '--image' : '--volume'}`,
      advice:
        '--image names an image with boundlab on its PATH, and --volume the persistent volume claim with your files.',
    });
  const jobs = kubernetesJobs({ ...job, program: ['boundlab'], place: MOUNT, image, claim: volume });
  stdout().write(dryRun ? `${JSON.stringify(jobs, null, 2)}\n` : kubectlCreate(jobs));
  return EXIT.asExpected;
}

/** Seconds between looks at the queue. */
const PATIENCE = 5;

/** Work on a Slurm cluster, as its folder of results and the queue show it. */
class Submission {
  private missing: readonly Task[];
  private readonly record: string;
  private told = '';

  constructor(
    private readonly job: SlurmJob,
    private readonly tasks: readonly Task[],
    private readonly results: Results<KeptResult>,
  ) {
    this.missing = tasks;
    this.record = join(job.results, '.submitted');
  }

  async proceed(wait = false): Promise<number> {
    this.look();
    let jobs = this.submitted();
    let queue = queued(jobs);
    if (queue.length === 0) {
      if (this.missing.length === 0) return merge([this.job.results, ...this.job.files], {});
      jobs = await this.send();
    } else this.tell(queue, jobs);
    if (!wait) return EXIT.asExpected;
    while ((queue = queued(jobs)).length > 0) {
      this.look();
      this.tell(queue, jobs);
      await setTimeout(1000 * PATIENCE);
    }
    return merge([this.job.results, ...this.job.files], {});
  }

  /** Takes off what has been finished. */
  private look(): void {
    this.missing = this.missing.filter((task) => !this.results.find(task));
  }

  /** The job array and the job behind it, as the last submission left them. */
  private submitted(): string[] {
    return existsSync(this.record) ? (JSON.parse(readFileSync(this.record, 'utf8')) as string[]) : [];
  }

  /** Says how far the parts are, where that has changed. */
  private tell(queue: readonly QueuedTask[], [array]: readonly string[]): void {
    const parts = queue.filter(({ job }) => job === array);
    const waiting = parts.filter(({ runs }) => !runs);
    const reason = waiting.map((task) => task.reason).find((word) => word !== 'None');
    const done = this.tasks.length - this.missing.length;
    const line =
      `${done} of ${this.tasks.length} results are finished. Shards running: ${parts.length - waiting.length}, ` +
      `waiting: ${waiting.length}${reason ? ` (${reason})` : ''}.\n`;
    if (line !== this.told) stderr().write(line);
    this.told = line;
  }

  /** Submits the parts that miss something, and the job that joins all. */
  private async send(): Promise<string[]> {
    const { results, parts } = this.job;
    const { pending: waiting } = planShards(this.tasks, parts, this.missing);
    makeFolder(resolve(results, 'logs'));
    const array = await sbatch(arrayScript({ ...this.job, waiting }));
    let last: string;
    try {
      last = await sbatch(mergeScript(this.job), [`--dependency=afterany:${array}`]);
    } catch (error) {
      scancel(array);
      throw error;
    }
    writeWhole(this.record, JSON.stringify([array, last]));
    stderr().write(
      `${this.missing.length} of ${this.tasks.length} results remain; submitted ${waiting.length} of ${parts} shards as job ${array}.\n` +
        `Job ${last} will then write ${results}/report.txt and results.jsonl.\n` +
        'Repeat this command to see the progress and to resubmit failed shards.\n',
    );
    return [array, last];
  }
}
