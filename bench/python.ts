/** Times the Python package: its import, the first call, and a small PEP. PYTHON names a Python that has NumPy. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { table } from './table.js';

const SCRIPT = `
import json, statistics, time

def timed(action):
    started = time.perf_counter()
    action()
    return time.perf_counter() - started

importing = timed(lambda: __import__("boundlab"))
import boundlab as bl
first = timed(lambda: bl.theorem("gd/convex-last-iterate-exact").worst_case(steps=5, h=1))
gd = bl.theorem("gd/convex-last-iterate-exact")
later = statistics.median(timed(lambda: gd.worst_case(steps=5, h=1 - i / 100)) for i in range(30))
p = bl.Problem.from_scenario("convex/huber")
gradient = statistics.median(timed(lambda: p.gradient(p.start)) for _ in range(200))
print(json.dumps([importing, first, later, gradient]))
`;

const ROWS = [
  ['import boundlab', '100'],
  ['first call: start the engine, and solve a PEP of 5 steps', '1000'],
  ['a later PEP of 5 steps', '10'],
  ['one gradient of a problem', ''],
];
const TURNS = 5;

export function pythonBench(): string {
  const env = { ...process.env, PYTHONPATH: fileURLToPath(new URL('../src/python', import.meta.url)) };
  const turns: number[][] = [];
  for (let turn = 0; turn < TURNS; turn++) {
    const { status, stdout, stderr, error } = spawnSync(process.env.PYTHON ?? 'python3', ['-c', SCRIPT], {
      env,
      encoding: 'utf8',
    });
    if (status !== 0) return `Not measured: ${error?.message ?? stderr.trim().split('\n').at(-1)}`;
    turns.push(JSON.parse(stdout));
  }
  const rows = ROWS.map(([name, target], i) => [
    name,
    (1000 * Math.min(...turns.map((times) => times[i]))).toPrecision(3),
    target,
  ]);
  return `Least wall time of ${TURNS} new processes\n\n${table(['operation', 'ms', 'target'], rows)}`;
}
