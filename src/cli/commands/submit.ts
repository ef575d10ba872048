import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { Level } from '../../simulation/effort.js';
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
import { type Piece, piecesOf, type WorkPlan } from '../tasks.js';
import { EXIT, UsageError } from '../usage.js';
import { planCheck } from './check.js';
import { merge } from './merge.js';
import { planSearch } from './search.js';

interface Options extends Omit<Needs, 'atOnce'> {
  readonly shards: number;
  readonly out?: string;
  readonly partition?: string;
  readonly time?: string;
  readonly dryRun?: boolean;
  readonly wait?: boolean;
  readonly kubernetes?: boolean;
  readonly image?: string;
  readonly volume?: string;
  readonly level: Level;
  readonly seed: number;
  readonly seeds?: number;
  readonly runs?: number;
  readonly alpha?: number;
  readonly evaluations?: number;
  readonly maxParallel?: number;
  readonly claimIndex?: number;
  readonly subdivide?: number;
}

interface Work {
  readonly plan: (args: string[], options: Options) => Promise<{ opened: OpenedLibrary; conditions: WorkPlan }>;
  /** The options that the command has. */
  readonly takes: readonly (keyof Options)[];
}

const WORK: Readonly<Record<string, Work>> = {
  check: { plan: planCheck, takes: ['level', 'seed', 'seeds', 'runs', 'alpha'] },
  prove: { plan: planProve, takes: ['claimIndex', 'subdivide'] },
};
/** `check --evaluations` runs only the adversarial search. */
const SEARCH: Work = { plan: planSearch, takes: ['seed', 'evaluations'] };
const OWN = [...new Set([...Object.values(WORK), SEARCH].flatMap(({ takes }) => takes))];
const USUAL: Partial<Options> = { level: 'default', seed: 1 };

/** Where pods see the user's files. */
const MOUNT = '/work';

/**
 * Hands a command to a cluster in many parts, with a job behind them that joins their results. The same line again tells how
 * far it is, submits what failed, and in the end reports.
 */
export async function submit([name, ...args]: string[], options: Options): Promise<number> {
  if (!Object.hasOwn(WORK, name))
    throw new UsageError({
      where: 'boundlab cluster submit',
      problem: `cannot submit "${name}"`,
      advice:
        name === 'search' ? 'Did you mean check --evaluations N?' : `Choose one of ${Object.keys(WORK).join(', ')}.`,
    });
  const work = name === 'check' && options.evaluations !== undefined ? SEARCH : WORK[name];
  const command = [name, ...args, ...passedOn(name, work, options)];
  const { opened, conditions } = await work.plan(args, options);
  const pieces = piecesOf(conditions);
  const { shards, out = `boundlab-${name}`, cpus, memory, maxParallel: atOnce, partition, time } = options;
  const parts = Math.min(shards, pieces.length);
  const job: ClusterJob = {
    name: `boundlab-${name}`,
    program: [process.execPath, fileURLToPath(new URL('../cli/main.js', import.meta.url))],
    command,
    files: opened.files.map(({ path }) => path),
    place: process.cwd(),
    results: out,
    parts,
    waiting: Array.from({ length: parts }, (_, i) => i + 1),
    needs: { cpus, memory, atOnce },
  };
  if (options.kubernetes) return toKubernetes(job, options);
  const slurm: SlurmJob = { ...job, partition, time };
  if (options.dryRun) {
    stdout().write(submission(slurm));
    return EXIT.asExpected;
  }
  return new Submission(slurm, pieces, Results.open(out, conditions, sourceOf(opened.files))).proceed(options.wait);
}

/** The options of the command that were given; those of other commands are refused. */
function passedOn(name: string, { takes }: Work, options: Options): string[] {
  const given = OWN.filter((option) => options[option] !== undefined && options[option] !== USUAL[option]);
  const flag = (option: string): string => `--${option.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
  const wrong = given.find((option) => !takes.includes(option));
  if (wrong)
    throw new UsageError({
      where: `boundlab cluster submit ${name}`,
      problem: `${flag(wrong)} does not apply to this command`,
      advice: `The flags that apply are ${takes.map(flag).join(', ')}.`,
    });
  return given.flatMap((option) => [flag(option), String(options[option])]);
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
  private missing: readonly Piece[];
  private readonly record: string;
  private told = '';

  constructor(
    private readonly job: SlurmJob,
    private readonly pieces: readonly Piece[],
    private readonly results: Results<KeptResult>,
  ) {
    this.missing = pieces;
    this.record = join(job.results, '.submitted');
  }

  async proceed(wait = false): Promise<number> {
    this.look();
    let jobs = this.submitted();
    let tasks = queued(jobs);
    if (tasks.length === 0) {
      if (this.missing.length === 0) return merge([this.job.results, ...this.job.files], {});
      jobs = await this.send();
    } else this.tell(tasks, jobs);
    if (!wait) return EXIT.asExpected;
    while ((tasks = queued(jobs)).length > 0) {
      this.look();
      this.tell(tasks, jobs);
      await setTimeout(1000 * PATIENCE);
    }
    return merge([this.job.results, ...this.job.files], {});
  }

  /** Takes off what has been finished. */
  private look(): void {
    this.missing = this.missing.filter((piece) => !this.results.find(piece));
  }

  /** The job array and the job behind it, as the last submission left them. */
  private submitted(): string[] {
    return existsSync(this.record) ? (JSON.parse(readFileSync(this.record, 'utf8')) as string[]) : [];
  }

  /** Says how far the parts are, where that has changed. */
  private tell(tasks: readonly QueuedTask[], [array]: readonly string[]): void {
    const parts = tasks.filter(({ job }) => job === array);
    const waiting = parts.filter(({ runs }) => !runs);
    const reason = waiting.map((task) => task.reason).find((word) => word !== 'None');
    const done = this.pieces.length - this.missing.length;
    const line =
      `${done} of ${this.pieces.length} results are finished. Shards running: ${parts.length - waiting.length}, ` +
      `waiting: ${waiting.length}${reason ? ` (${reason})` : ''}.\n`;
    if (line !== this.told) stderr().write(line);
    this.told = line;
  }

  /** Submits the parts that miss something, and the job that joins all. */
  private async send(): Promise<string[]> {
    const { results, parts } = this.job;
    const unfinished = new Set(this.missing);
    const waiting = [
      ...new Set(this.pieces.flatMap((piece, i) => (unfinished.has(piece) ? [(i % parts) + 1] : []))),
    ].sort((a, b) => a - b);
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
      `${this.missing.length} of ${this.pieces.length} results remain; submitted ${waiting.length} of ${parts} shards as job ${array}.\n` +
        `Job ${last} will then write ${results}/report.txt and results.jsonl.\n` +
        'Repeat this command to see the progress and to resubmit failed shards.\n',
    );
    return [array, last];
  }
}
