/** Runs each MCP tool call in a sandboxed child process with limits on time and memory. */

import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, parse } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ensureIndex } from '../handbook.js';
import type { SandboxMessage, ToolCall } from './protocol.js';

/** The resource limits of one tool call. */
export interface Limits {
  readonly seconds: number;
  /** The memory limit. It applies to the entire process on Linux, and to the JavaScript heap elsewhere. */
  readonly megabytes: number;
}

export interface CallOptions extends Limits {
  /** Kills the process when it is aborted. */
  readonly signal: AbortSignal;
  readonly report: (progress: string) => void;
}

export type CallResult = Exclude<SandboxMessage, { progress: string }>;

const DIST = fileURLToPath(new URL('../', import.meta.url));
const SANDBOX = fileURLToPath(new URL('../mcp/sandbox.js', import.meta.url));

/** The flag that enables Node's permission model. It was renamed in Node 22.13. */
const PERMISSION = ['--permission', '--experimental-permission'].find((flag) =>
  process.allowedNodeEnvironmentFlags.has(flag),
)!;

/** Returns the folder of a dependency, and the symbolic link to it if a package manager such as pnpm has made one. */
function packageFolders(name: string): Set<string> {
  const { resolve } = createRequire(import.meta.url);
  const folder = dirname(resolve(name));
  const candidates = (resolve.paths(name) ?? []).map((parent) => join(parent, name));
  return new Set([folder, candidates.find(existsSync) ?? folder]);
}

/**
 * Returns the Node flags of the sandbox. The permission model blocks files, child processes, threads, addons and the
 * inspector. A client sends no code. In case a bug should treat its text as code or as a property name, the last two
 * flags disable `eval` and freeze the built-in objects.
 */
export const sandboxFlags = ({ megabytes }: Limits): string[] => [
  '--no-warnings',
  `--max-old-space-size=${megabytes}`,
  PERMISSION,
  ...[DIST, ...packageFolders('ml-matrix')].map((folder) => `--allow-fs-read=${folder}`),
  '--disallow-code-generation-from-strings',
  '--frozen-intrinsics',
];

/** Runs a tool in a new process, which can read the program's own files and no others. */
export async function callInSandbox(call: ToolCall, options: CallOptions): Promise<CallResult> {
  // The sandbox cannot write the index itself.
  ensureIndex();
  const child = spawn(process.execPath, [...sandboxFlags(options), SANDBOX], {
    cwd: parse(DIST).root,
    env: {},
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  const watchdog = new Watchdog(child, options);
  try {
    // Writing fails if the process is killed before it has read its input.
    child.stdin!.on('error', () => {});
    child.stdin!.end(JSON.stringify(call));
    const result = await readResult(child, options.report);
    if (result && !watchdog.stopReason) return result;
    const reason = watchdog.stopReason ?? `the process ended, most likely for lack of memory (${options.megabytes} MB)`;
    return { error: `${call.tool}: error: no result, because ${reason}.` };
  } finally {
    watchdog.end();
  }
}

/** Forwards the progress messages of the process, and returns its result once it has exited. */
function readResult(child: ChildProcess, report: CallOptions['report']): Promise<CallResult | undefined> {
  return new Promise((resolve) => {
    let result: CallResult | undefined;
    let rest = '';
    child.stdout!.setEncoding('utf8').on('data', (text: string) => {
      const lines = (rest + text).split('\n');
      rest = lines.pop()!;
      for (const line of lines) {
        const message: SandboxMessage = JSON.parse(line);
        if ('progress' in message) report(message.progress);
        else result = message;
      }
    });
    child.on('close', () => resolve(result));
    child.on('error', ({ message }) => resolve({ error: `boundlab mcp: ${message}` }));
  });
}

const POLL_MS = 200;

/** Kills a process that exceeds its limits or is cancelled. */
class Watchdog {
  /** Why the process was ended. */
  stopReason: string | undefined;
  private readonly timer: NodeJS.Timeout;

  constructor(
    private readonly child: ChildProcess,
    { seconds, megabytes, signal }: CallOptions,
  ) {
    const started = performance.now();
    const cancel = (): void => this.stop('it was cancelled');
    signal.addEventListener('abort', cancel, { once: true });
    if (signal.aborted) cancel();
    this.timer = setInterval(() => {
      if (performance.now() - started > 1000 * seconds) this.stop(`it took longer than ${seconds} s`);
      if (residentMegabytes(child.pid) > megabytes) this.stop(`it used more than ${megabytes} MB of memory`);
    }, POLL_MS);
  }

  stop(reason: string): void {
    this.stopReason ??= reason;
    this.child.kill('SIGKILL');
  }

  end(): void {
    clearInterval(this.timer);
    this.child.kill('SIGKILL');
  }
}

/** Returns the resident memory of a process on Linux, and 0 on other systems. */
function residentMegabytes(pid: number | undefined): number {
  try {
    const [, kilobytes] = /^VmRSS:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? [];
    return Number(kilobytes ?? 0) / 1024;
  } catch {
    return 0;
  }
}
