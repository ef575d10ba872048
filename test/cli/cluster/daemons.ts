/** Starts and stops the server processes of a local test cluster. */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';

/**
 * The servers of one cluster, with a temporary folder. They run in the foreground, so interrupting the test stops them
 * too.
 */
export class Daemons {
  readonly folder = mkdtempSync(join(tmpdir(), 'boundlab-cluster-'));
  private readonly running: ChildProcess[] = [];
  private readonly env: NodeJS.ProcessEnv;
  private readonly sources: string;

  /**
   * @param env - The environment of the servers.
   * @param sources - The packages that provide them, for error messages.
   */
  constructor(env: NodeJS.ProcessEnv, sources: string) {
    this.env = env;
    this.sources = sources;
  }

  readonly at = (name: string): string => join(this.folder, name);

  /** Starts a server and waits until it is ready. */
  async start(command: string, args: readonly string[], isReady: () => boolean): Promise<void> {
    const log = this.at(`${command}.log`);
    const output = openSync(log, 'w');
    const daemon = spawn(command, args, { env: this.env, cwd: this.folder, stdio: ['ignore', output, output] });
    let failed: string | undefined;
    daemon.on('error', ({ message }) => (failed = message));
    daemon.on('exit', () => (failed ??= readFileSync(log, 'utf8')));
    this.running.unshift(daemon);
    while (!isReady()) {
      if (failed !== undefined) throw new Error(`${command}, of ${this.sources}, does not run: ${failed}`);
      await setTimeout(200);
    }
  }

  /** Stops the servers in reverse order, and removes the folder. */
  async stop(): Promise<void> {
    for (const daemon of this.running) {
      if (daemon.exitCode !== null || daemon.pid === undefined) continue;
      daemon.kill();
      await once(daemon, 'exit');
    }
    rmSync(this.folder, { recursive: true, force: true });
  }
}
