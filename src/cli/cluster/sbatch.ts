import { spawn, spawnSync } from 'node:child_process';
import { didYouMean } from '../../common/suggestions.js';
import { UsageError } from '../usage.js';

/** A task in the queue, or a job that is none of an array. */
export interface QueuedTask {
  readonly job: string;
  readonly runs: boolean;
  /** Slurm's word for why it waits: 'Resources'. */
  readonly reason: string;
}

/**
 * Submits a script; returns the number of the job.
 *
 * @throws UsageError with one sentence where Slurm is missing or refuses
 */
export function sbatch(script: string, args: readonly string[] = []): Promise<string> {
  return new Promise((resolve, reject) => {
    const child = spawn('sbatch', ['--parsable', ...args], { stdio: ['pipe', 'pipe', 'pipe'] });
    let said = '';
    let id = '';
    child.stdout.on('data', (data) => (id += data));
    child.stderr.on('data', (data) => {
      said += data;
      // Where the queue is full, it tries again for minutes.
      if (/sleeping and retrying/.test(said)) child.kill();
    });
    child.stdin.on('error', () => {});
    child.on('error', () => reject(missing('sbatch')));
    child.on('close', (status) => (status === 0 ? resolve(id.trim().split(';')[0]) : reject(refusal(said))));
    child.stdin.end(script);
  });
}

/** What is left of jobs in the queue. */
export function queued(jobs: readonly string[]): QueuedTask[] {
  if (jobs.length === 0) return [];
  const said = ask('squeue', ['--noheader', '--array', `--jobs=${jobs.join(',')}`, '--format=%F %T %r']);
  return said
    .split('\n')
    .filter(Boolean)
    .map((line) => {
      const [job, state, reason] = line.split(' ');
      return { job, runs: state !== 'PENDING', reason };
    });
}

export function scancel(job: string): void {
  spawnSync('scancel', [job]);
}

/** What a command of Slurm answers; nothing for a job that it has forgotten. */
function ask(command: string, args: readonly string[]): string {
  const { error, status, stdout, stderr } = spawnSync(command, args, { encoding: 'utf8' });
  if (error) throw missing(command);
  if (status === 0 || /Invalid job id/.test(stderr)) return stdout;
  throw refusal(stderr);
}

const missing = (command: string): UsageError =>
  new UsageError({
    where: 'boundlab cluster submit',
    problem: `the Slurm command ${command} is not on the path`,
    advice: 'Log in to a node that submits jobs, or print the script with --dry-run.',
  });

/** One sentence for what Slurm says in several. */
function refusal(said: string): UsageError {
  const where = 'boundlab cluster submit';
  const [, partition] = /invalid partition specified: (.+)/.exec(said) ?? [];
  if (partition !== undefined) {
    const known = spawnSync('sinfo', ['--noheader', '--format=%R'], { encoding: 'utf8' }).stdout?.split('\n') ?? [];
    const names = [...new Set(known.filter(Boolean))];
    return new UsageError({
      where: '--partition',
      problem: `the cluster has no partition "${partition}"`,
      advice:
        didYouMean(partition, names).trim() || (names.length > 0 ? `Its partitions are ${names.join(', ')}.` : ''),
    });
  }
  const full = /sleeping and retrying/.test(said);
  if (full || /Invalid job array/.test(said))
    return new UsageError({
      where,
      problem: full ? 'the queue is full' : 'the queue does not accept a job array of this size now',

      advice: 'Try again later, or with fewer --shards.',
    });
  const lines = said.split('\n').filter(Boolean);
  const last = (lines.at(-1) ?? 'no answer').replace(/^\w+: (\w+: )?/, '').replace(/\.$/, '');
  return new UsageError({ where, problem: `Slurm rejected the job: "${last}"` });
}
