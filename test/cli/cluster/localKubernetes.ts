import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import { Daemons } from './daemons.js';

/**
 * The control plane of a Kubernetes: it accepts Jobs, makes their pods and counts what becomes of them. The node is this
 * process: no image is pulled, the command of a pod runs here, in a folder that stands for its volume.
 */
export interface LocalKubernetes {
  /** Environment in which kubectl speaks to it. */
  readonly env: NodeJS.ProcessEnv;
  /** What kubectl prints. */
  ask(...args: string[]): string;
  /** Commands of pods that run now, by the names of their pods. */
  readonly running: ReadonlyMap<string, ChildProcess>;
  stop(): Promise<void>;
}

/**
 * Starts it; etcd, kube-apiserver, kube-controller-manager and kubectl must be in the path.
 *
 * @param volume  folder that pods see as their volume
 * @param path    where pods find their programs
 */
export async function startKubernetes({ volume, path }: { volume: string; path: string }): Promise<LocalKubernetes> {
  const env: NodeJS.ProcessEnv = { ...process.env };
  const daemons = new Daemons(env, "conda-forge's etcd and kubernetes-server");
  const { at } = daemons;
  env.KUBECONFIG = at('config.json');
  const port = 20_000 + (process.pid % 20_000);
  const store = `http://127.0.0.1:${port}`;
  const peers = `http://127.0.0.1:${port + 1}`;
  const server = `https://127.0.0.1:${port + 2}`;
  writeFileSync(at('config.json'), JSON.stringify(configuration(server)));
  writeFileSync(at('tokens.csv'), `${TOKEN},test,1,system:masters\n`);
  const ask = (...args: string[]): string => execFileSync('kubectl', args, { env, encoding: 'utf8', stdio: 'pipe' });
  const answers =
    (...args: string[]) =>
    (): boolean =>
      spawnSync('kubectl', args, { env }).status === 0;
  const running = new Map<string, ChildProcess>();
  let stopped = false;
  let node: Promise<void> | undefined;
  const stop = async (): Promise<void> => {
    stopped = true;
    await node;
    for (const child of running.values()) child.kill('SIGKILL');
    await daemons.stop();
  };
  try {
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    writeFileSync(at('accounts.key'), privateKey.export({ type: 'pkcs1', format: 'pem' }));
    await daemons.start(
      'etcd',
      [
        '--data-dir=store',
        `--listen-client-urls=${store}`,
        `--advertise-client-urls=${store}`,
        `--listen-peer-urls=${peers}`,
        `--initial-advertise-peer-urls=${peers}`,
        `--initial-cluster=default=${peers}`,
      ],
      () => true,
    );
    await daemons.start(
      'kube-apiserver',
      [
        `--etcd-servers=${store}`,
        '--cert-dir=certificates',
        '--bind-address=127.0.0.1',
        `--secure-port=${port + 2}`,
        '--token-auth-file=tokens.csv',
        '--service-account-issuer=https://localhost',
        '--service-account-key-file=accounts.key',
        '--service-account-signing-key-file=accounts.key',
        '--disable-admission-plugins=ServiceAccount',
      ],
      answers('get', '--raw=/readyz'),
    );
    const identity = ['kubeconfig', 'authentication-kubeconfig', 'authorization-kubeconfig'];
    await daemons.start(
      'kube-controller-manager',
      [
        ...identity.map((name) => `--${name}=config.json`),
        '--controllers=job-controller',
        '--leader-elect=false',
        '--cert-dir=certificates',
        `--secure-port=${port + 3}`,
      ],
      () => true,
    );
  } catch (error) {
    await stop();
    throw error;
  }

  const report = (name: string, phase: 'Running' | 'Succeeded' | 'Failed'): void => {
    ask('patch', 'pod', name, '--subresource=status', `--patch=${JSON.stringify({ status: { phase } })}`);
  };
  const run = async (pod: Pod): Promise<void> => {
    const name = pod.metadata!.name!;
    const [{ command, workingDir, env: asked = [] }] = pod.spec!.containers;
    const own = asked.map(({ name: key, valueFrom }) => {
      const label = /^metadata\.(?:labels|annotations)\['(.*)'\]$/.exec(valueFrom!.fieldRef!.fieldPath)![1];
      return [key, pod.metadata!.labels![label]];
    });
    const mount = pod.spec!.containers[0].volumeMounts![0].mountPath;
    const child = spawn(command![0], command!.slice(1), {
      cwd: join(volume, workingDir!.slice(mount.length)),
      env: { PATH: path, ...Object.fromEntries(own) },
      stdio: 'inherit',
      detached: true,
    });
    running.set(name, child);
    report(name, 'Running');
    const [status] = await once(child, 'exit');
    running.delete(name);
    if (!stopped) report(name, status === 0 ? 'Succeeded' : 'Failed');
  };
  const watch = async (): Promise<void> => {
    while (!stopped) {
      const { items } = JSON.parse(ask('get', 'pods', '--output=json')) as { items: Pod[] };
      for (const pod of items) if (pod.status?.phase === 'Pending' && !running.has(pod.metadata!.name!)) void run(pod);
      await setTimeout(2000);
    }
  };
  mkdirSync(volume, { recursive: true });
  node = watch();
  return { env, ask, running, stop };
}

const TOKEN = 'test';

function configuration(server: string): object {
  const name = 'test';
  return {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name, cluster: { server, 'insecure-skip-tls-verify': true } }],
    users: [{ name, user: { token: TOKEN } }],
    contexts: [{ name, context: { cluster: name, user: name } }],
    'current-context': name,
  };
}
