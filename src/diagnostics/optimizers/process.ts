import { type ChildProcess, spawn } from 'node:child_process';
import { OutsideError } from './error.js';

/** How a program is started and spoken to. */
export interface ProcessOptions {
  readonly command: readonly [string, ...string[]];
  /** What errors call it. */
  readonly where: string;
  /** Most time for one answer, in seconds. */
  readonly seconds: number;
  /** Whether a line is an answer; what else a program prints is kept for errors. */
  readonly isAnswer: (line: string) => boolean;
}

/** Letters of what a program printed that an error repeats. */
const QUOTED = 300;
/** Threads cost more than they give where a few numbers are added. */
const ONE_THREAD = { OMP_NUM_THREADS: '1', MKL_NUM_THREADS: '1', JAX_PLATFORMS: 'cpu' };

/**
 * Ends a group of processes as soon as its own input closes: when the thread that started it ends, by a signal or however else.
 * A listener for signals would not do: threads hear none, and neither does one that waits for an answer.
 */
function guardOf(group: number | undefined): ChildProcess | undefined {
  if (group === undefined || process.platform === 'win32') return undefined;
  return spawn('/bin/sh', ['-c', `read _; kill -s KILL -- -${group}`], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
}

/** A program that answers each line that it reads by one line. */
export class AnsweringProcess {
  private readonly child;
  private readonly answers: string[] = [];
  private printed = '';
  private ended: string | undefined;
  private wake = (): void => {};

  constructor(private readonly options: ProcessOptions) {
    const [name, ...args] = options.command;
    // In a group of its own, so that what it starts ends with it.
    this.child = spawn(name, args, { env: { ...process.env, ...ONE_THREAD }, detached: true });
    const { child } = this;
    const guard = guardOf(child.pid);
    child.on('close', () => guard?.kill('SIGKILL'));
    let rest = '';
    child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
      const lines = (rest + chunk).split('\n');
      rest = lines.pop()!;
      for (const line of lines) {
        if (options.isAnswer(line)) this.answers.push(line);
        else this.prints(`${line}\n`);
      }
      this.wake();
    });
    child.stderr.setEncoding('utf8').on('data', (chunk: string) => this.prints(chunk));
    // What is written to a program that has ended is told by its end.
    child.stdin.on('error', () => {});
    child.on('error', (error) => this.end(`the program cannot be started: ${error.message}`));
    child.on('close', (status, signal) =>
      this.end(`the program ended with ${signal ?? `status ${status}`} before it returned the weights`),
    );
  }

  /**
   * Writes lines, and waits for as many answers.
   *
   * @throws OutsideError if the program ends, or takes too long
   */
  async ask(lines: readonly string[]): Promise<readonly string[]> {
    this.answers.length = 0;
    this.child.stdin.write(lines.map((line) => `${line}\n`).join(''));
    const { seconds } = this.options;
    const late = setTimeout(() => {
      this.end(`the program returned no weights within ${seconds} s`);
      this.close();
    }, 1000 * seconds);
    try {
      while (this.answers.length < lines.length) {
        if (this.ended !== undefined) throw this.failure(this.ended);
        await new Promise<void>((resolve) => {
          this.wake = resolve;
        });
      }
    } finally {
      clearTimeout(late);
    }
    return this.answers.splice(0, lines.length);
  }

  failure(problem: string): OutsideError {
    const printed = this.printed.trim();
    return new OutsideError({
      where: this.options.where,
      problem,
      advice: printed && `It printed: ${printed.slice(-QUOTED)}`,
    });
  }

  readonly close = (): void => {
    const { pid } = this.child;
    if (pid === undefined || this.child.exitCode !== null || this.child.signalCode !== null) return;
    try {
      process.kill(-pid, 'SIGKILL');
    } catch {
      this.child.kill('SIGKILL');
    }
  };

  private prints(text: string): void {
    this.printed = (this.printed + text).slice(-10 * QUOTED);
  }

  private end(how: string): void {
    this.ended ??= how;
    this.wake();
  }
}
