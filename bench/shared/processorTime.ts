/** Measures the time and the memory of a Node.js process. */

import { spawnSync } from 'node:child_process';

const REPORT = `process.on('exit', () => {
  const { user, system } = process.cpuUsage();
  process.stderr.write('\\nprocessor ' + (user + system) + ' memory ' + process.resourceUsage().maxRSS + '\\n');
})`;

export interface TimedProcess {
  /** The processor time on all threads, including the start of the process. It is NaN if the process was stopped. */
  readonly seconds: number;
  readonly wallSeconds: number;
  readonly megabytes: number;
  readonly stdout: string;
}

/** Returns the seconds on all threads, including the start of the process. */
export const processorTime = (args: readonly string[], cwd: string): number => timedProcess(args, cwd).seconds;

/** @param maxSeconds - The wall time after which the process is stopped. Default: none. */
export function timedProcess(args: readonly string[], cwd: string, maxSeconds?: number): TimedProcess {
  const started = performance.now();
  const { stdout, stderr } = spawnSync(
    'node',
    ['--import', `data:text/javascript,${encodeURIComponent(REPORT)}`, ...args],
    { cwd, encoding: 'utf8', timeout: maxSeconds && 1000 * maxSeconds, killSignal: 'SIGKILL' },
  );
  // Each worker thread reports too, and the main thread is the last.
  const [, microseconds, kilobytes] = [...stderr.matchAll(/processor (\d+) memory (\d+)/g)].at(-1) ?? [];
  return {
    seconds: Number(microseconds) / 1e6,
    wallSeconds: (performance.now() - started) / 1000,
    megabytes: Number(kilobytes) / 1024,
    stdout,
  };
}
