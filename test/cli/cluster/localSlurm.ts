/** Starts a real single-node Slurm cluster for tests. */

import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { chmodSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { hostname, userInfo } from 'node:os';
import { Daemons } from './daemons.ts';

/** The controller, one node and the munge authentication service, all running as the current user. */
export interface LocalSlurm {
  /** The environment in which Slurm's commands connect to this cluster. */
  readonly env: NodeJS.ProcessEnv;
  stop(): Promise<void>;
}

/** Debian installs the daemons in folders that are only on root's PATH. */
const PATH = `${process.env.PATH}:/usr/sbin:/sbin`;

/**
 * Starts the cluster. It needs Debian's packages slurm-wlm and munge, but not their system services.
 *
 * @param cpus - The number of tasks that can run at once.
 * @param jobs - The capacity of the queue.
 */
export async function startSlurm({ cpus, jobs }: { cpus: number; jobs: number }): Promise<LocalSlurm> {
  const env: NodeJS.ProcessEnv = { ...process.env, PATH };
  const daemons = new Daemons(env, "Debian's slurm-wlm and munge");
  const { at, folder } = daemons;
  env.SLURM_CONF = at('slurm.conf');
  for (const name of ['state', 'spool']) mkdirSync(at(name));
  writeFileSync(at('munge.key'), randomBytes(1024), { mode: 0o400 });
  writeFileSync(at('slurm.conf'), configuration({ folder, cpus, jobs }));
  chmodSync(folder, 0o755);
  const munge = [
    'key-file=munge.key',
    'socket=munge.socket',
    'pid-file=munge.pid',
    'log-file=munge.log',
    'seed-file=seed',
  ];
  const prints = (command: string, word: string) => (): boolean =>
    spawnSync(command, { env, encoding: 'utf8' }).stdout?.includes(word) ?? false;
  try {
    const flags = munge.map((flag) => `--${flag.replace('=', `=${folder}/`)}`);
    await daemons.start('munged', ['--foreground', ...flags], () => existsSync(at('munge.socket')));
    await daemons.start('slurmctld', ['-D', '-c'], prints('sinfo', 'main'));
    await daemons.start('slurmd', ['-D', '-c'], prints('sinfo', 'idle'));
  } catch (error) {
    await daemons.stop();
    throw error;
  }
  return { env, stop: () => daemons.stop() };
}

function configuration({ folder, cpus, jobs }: { folder: string; cpus: number; jobs: number }): string {
  const user = userInfo().username;
  const port = 20_000 + (process.pid % 20_000);
  return [
    'ClusterName=boundlab',
    `SlurmctldHost=${hostname()}(127.0.0.1)`,
    `SlurmctldPort=${port}`,
    `SlurmdPort=${port + 1}`,
    'AuthType=auth/munge',
    `AuthInfo=socket=${folder}/munge.socket`,
    `SlurmUser=${user}`,
    `SlurmdUser=${user}`,
    `StateSaveLocation=${folder}/state`,
    `SlurmdSpoolDir=${folder}/spool`,
    `SlurmctldPidFile=${folder}/slurmctld.pid`,
    `SlurmdPidFile=${folder}/slurmd.pid`,
    'ProctrackType=proctrack/linuxproc',
    'TaskPlugin=task/none',
    'SelectType=select/cons_tres',
    'SelectTypeParameters=CR_CPU',
    'SchedulerParameters=batch_sched_delay=0,sched_interval=1',
    `MaxJobCount=${jobs}`,
    'MinJobAge=2',
    'ReturnToService=2',
    // This allows more parallel tasks than the machine has cores.
    'SlurmdParameters=config_overrides',
    `NodeName=${hostname()} NodeAddr=127.0.0.1 CPUs=${cpus} State=UNKNOWN`,
    'PartitionName=main Nodes=ALL Default=YES State=UP',
    '',
  ].join('\n');
}
