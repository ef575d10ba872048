/**
 * Runs `boundlab reproduce` on every rate of the handbook, each in its own process. Results and figures go to
 * report/rates.
 */

import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { listExperiments } from '../../src/api/experiments/reproduceTheorem.ts';
import { library } from '../../src/api/handbook.ts';
import type { Reproduction } from '../../src/engines/reproduce/result/reproduction.ts';
import { table } from '../shared/table.ts';

const FOLDER = fileURLToPath(new URL('../../report/rates/', import.meta.url));
const MAIN = fileURLToPath(new URL('../../dist/cli/main.js', import.meta.url));
const REPORT = `process.on('exit', () => {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  process.stderr.write('\\nusage ' + (userCPUTime + systemCPUTime) / 1e6 + ' ' + maxRSS / 1024 + '\\n');
})`;

function measure(id: string, experiment?: string) {
  const preload = `data:text/javascript,${encodeURIComponent(REPORT)}`;
  const file = `${FOLDER}${id.replace('/', '--')}-${experiment?.replaceAll(':', '-') ?? 'planned'}`;
  const args = [
    'reproduce',
    id,
    ...(experiment ? ['--experiment', experiment] : []),
    '--json',
    '--quiet',
    '--plot',
    `${file}.svg`,
  ];
  const { stdout, stderr, error } = spawnSync(process.execPath, ['--import', preload, MAIN, ...args], {
    encoding: 'utf8',
    timeout: 180_000,
  });
  writeFileSync(`${file}.txt`, stdout + stderr);
  const [, seconds, megabytes] = /usage (\S+) (\S+)/.exec(stderr)?.map(Number) ?? [0, Number.NaN, Number.NaN];
  const outcome = stdout ? outcomeOf(JSON.parse(stdout)) : error ? 'timed out' : 'error';
  console.error(`${id}: ${outcome}, ${seconds.toFixed(1)} s, ${megabytes.toFixed(0)} MB`);
  return { id, outcome, seconds, megabytes };
}

const outcomeOf = ({ status, caveat, points }: Reproduction): string =>
  points.length === 0 ? 'no experiment' : `${status}${caveat ? ', with a caveat' : ''}`;

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1];

/** The targets are 2 s for the median experiment, and 40 s and 1 GB for the largest. Arguments select ids. */
function ratesBench(filters: readonly string[]): string {
  mkdirSync(FOLDER, { recursive: true });
  const results = Object.keys(library.theorems)
    .filter((id) => filters.length === 0 || filters.some((filter) => id.includes(filter)))
    .flatMap((id) => listExperiments(library.theorems[id]).map(({ name }) => measure(id, name)));
  const experiments = results.filter(({ outcome, seconds }) => outcome !== 'no experiment' && !Number.isNaN(seconds));
  const summary = (id: string, combine: (values: number[]) => number) => ({
    id,
    outcome: `of ${experiments.length} finished experiments`,
    seconds: combine(experiments.map(({ seconds }) => seconds)),
    megabytes: combine(experiments.map(({ megabytes }) => megabytes)),
  });
  const rows = [...results, summary('median', median), summary('largest', (values) => Math.max(...values))].map(
    ({ id, outcome, seconds, megabytes }) => [id, outcome, seconds.toFixed(1), megabytes.toFixed(0)],
  );
  const outcomes = results.map(({ outcome }) => outcome).sort();
  const counts = [...new Set(outcomes)].map((kind) => [
    kind,
    String(outcomes.filter((other) => other === kind).length),
  ]);
  return `${table(['theorem', 'result', 'processor seconds', 'peak MB'], rows)}\n\n${table(['result', 'count'], counts)}`;
}

console.log(ratesBench(process.argv.slice(2)));
