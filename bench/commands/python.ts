/** Times the Python package: its import, the first call, and a small PEP. PYTHON names a Python that has NumPy. */
import { runPython } from '../shared/runPython.ts';
import { table } from '../shared/table.ts';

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
