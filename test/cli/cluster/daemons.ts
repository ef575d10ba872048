import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';

/** Servers of a cluster that a test starts in a folder of its own. They stay in the foreground: whoever interrupts the test ends them too. */
export class Daemons {
  readonly folder = mkdtempSync(join(tmpdir(), 'boundlab-cluster-'));
  private readonly running: ChildProcess[] = [];

  /**
   * @param env      environment of the servers
   * @param sources  where their programs come from: "Debian's slurm-wlm and munge"
   */
  constructor(
    private readonly env: NodeJS.ProcessEnv,
    private readonly sources: string,
  ) {}

  readonly at = (name: string): string => join(this.folder, name);

  /** Starts one, and waits until it is ready. */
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

  /** Ends them, the last first, and removes the folder. */
  async stop(): Promise<void> {
    for (const daemon of this.running) {
      if (daemon.exitCode !== null || daemon.pid === undefined) continue;
      daemon.kill();
      await once(daemon, 'exit');
    }
    rmSync(this.folder, { recursive: true, force: true });
  }
}
