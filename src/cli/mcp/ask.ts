import { type ChildProcess, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { parse } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ProcessLine, ToolQuestion } from './protocol.js';

/** What one question may take. */
export interface Limits {
  readonly seconds: number;
  /** Of memory: on Linux for the whole process, elsewhere for the objects of JavaScript. */
  readonly megabytes: number;
}

export interface Asking extends Limits {
  /** Ends the process. */
  readonly signal: AbortSignal;
  readonly report: (progress: string) => void;
}

export type Answered = Exclude<ProcessLine, { progress: string }>;

const DIST = fileURLToPath(new URL('../', import.meta.url));
const SANDBOX = fileURLToPath(new URL('../mcp/sandbox.js', import.meta.url));

/** Called `--experimental-permission` before Node 22.13. */
const PERMISSION = ['--permission', '--experimental-permission'].find((flag) =>
  process.allowedNodeEnvironmentFlags.has(flag),
)!;

/**
 * Node's permission model closes files, child processes, threads, addons and the inspector, and from Node 25 on the network.
 * Before, `confine` closes it by leaving no way to a module of Node, and the last two flags keep it so: no text becomes code,
 * and nothing that the language brings can be changed.
 */
const confined = ({ megabytes }: Limits): string[] => [
  '--no-warnings',
  `--max-old-space-size=${megabytes}`,
  PERMISSION,
  `--allow-fs-read=${DIST}`,
  '--disallow-code-generation-from-strings',
  '--frozen-intrinsics',
];

/** Answers a question in a sandboxed process, which can read the program's own files and no others. */
export async function ask(question: ToolQuestion, asking: Asking): Promise<Answered> {
  const child = spawn(process.execPath, [...confined(asking), SANDBOX], {
    // Stack frames inside DIST count as the program's own, so the client's theorem must resolve to a path outside it.
    cwd: parse(DIST).root,
    env: {},
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  const limits = new Watch(child, asking);
  try {
    // A process that is ended early does not read to the end.
    child.stdin!.on('error', () => {});
    child.stdin!.end(JSON.stringify(question));
    const answered = await lastLine(child, asking.report);
    if (answered && !limits.broken) return answered;
    const why = limits.broken ?? `the process ended, most likely for lack of memory (${asking.megabytes} MB)`;
    return { error: `${question.tool}: error: no result, because ${why}.` };
  } finally {
    limits.end();
  }
}

/** Reports the lines of progress, and gives the last line when the process has ended. */
function lastLine(child: ChildProcess, report: Asking['report']): Promise<Answered | undefined> {
  return new Promise((resolve) => {
    let answered: Answered | undefined;
    let rest = '';
    child.stdout!.setEncoding('utf8').on('data', (text: string) => {
      const lines = (rest + text).split('\n');
      rest = lines.pop()!;
      for (const line of lines) {
        const said: ProcessLine = JSON.parse(line);
        if ('progress' in said) report(said.progress);
        else answered = said;
      }
    });
    child.on('close', () => resolve(answered));
    child.on('error', ({ message }) => resolve({ error: `boundlab mcp: ${message}` }));
  });
}

const EVERY_MS = 200;

/** Ends a process that takes more than it may. */
class Watch {
  /** Why the process was ended. */
  broken: string | undefined;
  private readonly timer: NodeJS.Timeout;

  constructor(
    private readonly child: ChildProcess,
    { seconds, megabytes, signal }: Asking,
  ) {
    const started = performance.now();
    const cancel = (): void => this.stop('it was cancelled');
    signal.addEventListener('abort', cancel, { once: true });
    if (signal.aborted) cancel();
    this.timer = setInterval(() => {
      if (performance.now() - started > 1000 * seconds) this.stop(`it took longer than ${seconds} s`);
      if (residentMegabytes(child.pid) > megabytes) this.stop(`it used more than ${megabytes} MB of memory`);
    }, EVERY_MS);
  }

  stop(why: string): void {
    this.broken ??= why;
    this.child.kill('SIGKILL');
  }

  end(): void {
    clearInterval(this.timer);
    this.child.kill('SIGKILL');
  }
}

/** What a process has in memory, as Linux tells it; 0 elsewhere. */
function residentMegabytes(pid: number | undefined): number {
  try {
    const [, kilobytes] = /^VmRSS:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? [];
    return Number(kilobytes ?? 0) / 1024;
  } catch {
    return 0;
  }
}
