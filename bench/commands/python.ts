/** Times the Python package: its import, the first call, and a small PEP. PYTHON names a Python that has NumPy. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { table } from '../shared/table.js';

const SCRIPT = `
import json, statistics, time

def timed(action):
    started = time.perf_counter()
    action()
    return time.perf_counter() - started

importing = timed(lambda: __import__("boundlab"))
import boundlab as bl
first = timed(lambda: bl.load_theorem("gd/convex-last-iterate-exact").worst_case(steps=5, h=1))
gd = bl.load_theorem("gd/convex-last-iterate-exact")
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

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));

/** Returns the JSON that Python prints in each of several processes, or the reason why it failed. */
function runPython<T>(args: readonly string[], count: number): T[] | string {
  // The engine has one thread, so NumPy gets one too.
  const env = { ...process.env, PYTHONPATH: pathOf('../../src/python'), OPENBLAS_NUM_THREADS: '1' };
  const turns: T[] = [];
  while (turns.length < count) {
    const { status, stdout, stderr, error } = spawnSync(process.env.PYTHON ?? 'python3', args, {
      env,
      encoding: 'utf8',
    });
    if (status !== 0) return `Not measured: ${error?.message ?? stderr.trim().split('\n').at(-1)}`;
    turns.push(JSON.parse(stdout));
  }
  return turns;
}

/** Times three standard figures against plain NumPy. */
export function figuresBench(): string {
  const turns = runPython<Record<string, [seconds: number, gap: number][]>>([pathOf('../numpy/figures.py')], 2);
  if (typeof turns === 'string') return turns;
  const rows = Object.entries(turns[0]).map(([name, sides]) => {
    const fastest = (side: number) => Math.min(...turns.map((turn) => turn[name][side][0]));
    const ours = fastest(0);
    const plain = fastest(1);
    return [name, ...[ours, plain, ours / plain, ...sides.map(([, gap]) => gap)].map((x) => x.toPrecision(3))];
  });
  const heading = ['10,000 × 100 data', 'boundlab, s', 'NumPy, s', 'ratio', 'last gap', 'last gap in NumPy'];
  return `Least wall time of 2 processes, including the constants and the optimum\n\n${table(heading, rows)}`;
}

export function pythonBench(): string {
  const turns = runPython<number[]>(['-c', SCRIPT], TURNS);
  if (typeof turns === 'string') return turns;
  const rows = ROWS.map(([name, target], i) => [
    name,
    (1000 * Math.min(...turns.map((times) => times[i]))).toPrecision(3),
    target,
  ]);
  return `Least wall time of ${TURNS} new processes\n\n${table(['operation', 'ms', 'target'], rows)}`;
}
