/** Measures the processor time and the peak memory of `boundlab reproduce`, each demonstration in a process of its own. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { storedRates } from '../src/web/data/storedRates.js';
import { table } from './table.js';

const MAIN = fileURLToPath(new URL('../dist/cli/main.js', import.meta.url));
const REPORT = `process.on('exit', () => {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  process.stderr.write('\\nusage ' + (userCPUTime + systemCPUTime) / 1e6 + ' ' + maxRSS / 1024 + '\\n');
})`;

function measure(args: readonly string[]): { name: string; seconds: number; megabytes: number } {
  const preload = `data:text/javascript,${encodeURIComponent(REPORT)}`;
  const { stderr, status } = spawnSync(process.execPath, ['--import', preload, MAIN, 'reproduce', ...args], {
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(`boundlab reproduce ${args.join(' ')} exited with ${status}: ${stderr}`);
  const [, seconds, megabytes] = /usage (\S+) (\S+)/.exec(stderr)!.map(Number);
  return { name: args.join(' '), seconds, megabytes };
}

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1];

/** The targets are 8 s and 500 MB for the median demonstration, and 90 s for SGD on the network. Arguments select ids. */
export function ratesBench(filters: readonly string[]): string {
  const demos = storedRates
    .filter(({ id, data }) => !data && (filters.length === 0 || filters.some((filter) => id.includes(filter))))
    .map(({ id, demoIndex }) => measure([id, '--demo-index', String(demoIndex)]));
  const middle = {
    name: `median of ${demos.length}`,
    seconds: median(demos.map(({ seconds }) => seconds)),
    megabytes: median(demos.map(({ megabytes }) => megabytes)),
  };
  const network = measure(['sgd/nonconvex-fixed-step', '--data', 'fashion-mnist', '--model', 'mlp']);
  const rows = [...demos, middle, network].map(({ name, seconds, megabytes }) => [
    name,
    seconds.toFixed(1),
    megabytes.toFixed(0),
  ]);
  return table(['demonstration', 'processor seconds', 'peak MB'], rows);
}
