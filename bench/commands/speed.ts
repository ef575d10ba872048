/**
 * Compares the speed of this checkout with another built one:
 * `npm run bench -- speed CHECKOUT [ROW...] [CASES.json...]`.
 *
 * The rows are `first`, `sgd`, `fedavg`, `users`, `d-psgd`, `unproved`, `solver`, `python-solver`, `survey` and
 * `pepit`. A file of cases is a list of `{ id, args }`, whose `check` commands are run with `--quick`.
 */

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { UNPROVED_MATRIX_THEOREMS, UNPROVED_THEOREMS } from '../../test/engines/testing/stages/unprovedTheorems.ts';
import { readCheckouts, theoremSource, timedCheck, timedCommand } from '../shared/checkouts.ts';
import { geometricMean } from '../shared/geometricMean.ts';
import { inProcess } from '../shared/inProcess.ts';
import type { TimedProcess } from '../shared/processorTime.ts';
import { table } from '../shared/table.ts';
import { comparableExamples } from '../worstCase/index.ts';
import type { Measured } from '../worstCase/timed.ts';
import { FALSE_THEOREMS, TRUE_THEOREMS } from './userTheorems.ts';

/** A description, and one figure for each of the two checkouts. */
type Row = readonly [name: string, figures: readonly number[]];

const FIRST_CHECK = ['check', 'x+ = x - ∇f(x)/L', '--assume', 'convex', '--claim', 'f(x) - f* <= L*D^2/(5*k + 2)'];
const SGD = {
  assumes: ['convex', 'smooth(L)', 'unbiased', 'bounded-variance(sigma2)'],
  method: 'x+ = x - eta*g(x)',
  where: ['eta <= 1/L'],
  claim: 'E[f(1/k*sum_{j=1}^k x_j) - f*] <= D^2/(2*eta*k) + eta*sigma2 when k >= 1',
};
const GUIDE = readFileSync(new URL('../../docs/how-to/write-a-theorem.md', import.meta.url), 'utf8');
const [FEDAVG] = GUIDE.split('```ts fedavg.ts')[1].split('```');
const TURNS = { first: 9, trueClaim: 3, pepit: 3 };

const DPSGD_WITHOUT_PROOF = `import { theorems } from 'boundlab';
const stated = theorems['decentralized/d-psgd'];
export default { ...stated, claims: stated.claims.map((claim) => ({ ...claim, proof: undefined })) };
`;

const solverSource = (step: string, fields: string): string => `import { theorem } from 'boundlab';
export default theorem({
  *method(gradient, x, steps, { L, eta = 1 / L }) {
    for (let k = 0; k < steps; k++) yield (x = gradient(x).map((g, j) => x[j] - ${step}));
  },
  ${fields}
});
`;

const TRUE_SOLVERS = {
  'gradient descent': solverSource(
    'g / L',
    "assumes: ['convex', 'smooth(L)', 'minimizer'], measure: 'gap', bound: ({ L, D, k }) => (L * D ** 2) / (4 * k + 2)",
  ),
  'steps that are not linear': solverSource(
    '(g / L) * (g > 0 ? 1 : 0.9)',
    "assumes: ['smooth(L)', 'bounded-below'], claim: 'min_{j<k} |∇f(x_j)|^2 <= 2.1*L*Delta/k when k >= 1'",
  ),
  SGD: solverSource(
    'eta * g',
    "assumes: ['pl(mu)', 'smooth(L)', 'unbiased', 'bounded-variance(sigma2)'], parameters: { eta: '(0, 1/L]' }, " +
      "claim: 'E[gap] <= (1 - eta*mu)^k*Delta + eta*L*sigma2/(2*mu)'",
  ),
};

const PYTHON_SOLVER = `
import os, boundlab as bl

def descent(gradient, x, steps, p):
    for _ in range(steps):
        yield (x := x - gradient(x) / p.L)

smooth = ["convex", "smooth(L)", "minimizer"]
bl.assert_meets_bound(descent, lambda L, D, k: L * D**2 / (4 * k + 2), assumes=smooth, measure="gap")
bl._engine._stop_all()
print(sum(os.times()[:4]))
`;

/** Returns the processor time of Python and its engine. PYTHON names a Python that has NumPy. */
function pythonSolverSeconds(checkout: string): number {
  const env = { ...process.env, PYTHONPATH: resolve(checkout, 'src/python'), OPENBLAS_NUM_THREADS: '1' };
  const { stdout } = spawnSync(process.env.PYTHON ?? 'python3', ['-B', '-c', PYTHON_SOLVER], { env, encoding: 'utf8' });
  return Number.parseFloat(stdout);
}

/**
 * Returns the rows of the wall time and the processor time. Each checkout has a list of runs, which `select` reduces.
 */
const timeRows = (name: string, runs: readonly (readonly TimedProcess[])[], select = Math.max): Row[] => [
  [`${name}, wall seconds`, runs.map((all) => select(...all.map(({ wallSeconds }) => wallSeconds)))],
  [`${name}, processor seconds`, runs.map((all) => select(...all.map(({ seconds }) => seconds)))],
];

/** Runs each item in all checkouts before the next one, so that a change of the load affects them alike. */
function alternating<T, R>(
  checkouts: readonly string[],
  items: readonly T[],
  run: (checkout: string, item: T) => R,
): R[][] {
  const byItem = items.map((item) => checkouts.map((checkout) => run(checkout, item)));
  return checkouts.map((_, i) => byItem.map((results) => results[i]));
}

function checkExpecting(checkout: string, source: string, results: readonly string[]): TimedProcess {
  const timed = timedCheck(checkout, source);
  if (!results.includes(timed.result)) throw new Error(`${checkout}: the result is ${timed.result} for\n${source}`);
  return timed;
}

function trueClaimRows(checkouts: readonly string[], name: string, source: string): Row[] {
  const turns = Array.from({ length: TURNS.trueClaim });
  const runs = alternating(checkouts, turns, (checkout) => checkExpecting(checkout, source, ['holds', 'proved']));
  return timeRows(`${name}, least of ${turns.length}`, runs, Math.min);
}

/** Returns the geometric mean of the least time of each example. */
function meanTime(turns: readonly (readonly Measured[])[], time: (measured: Measured) => number): number {
  return geometricMean(turns[0].map((_, i) => Math.min(...turns.map((turn) => time(turn[i])))));
}

function pepitRows(checkouts: readonly string[]): Promise<Row[]> {
  const [ours, theirs] = checkouts.map((checkout) => pathToFileURL(resolve(checkout, 'bench/worstCase/timed.ts')).href);
  const names = comparableExamples();
  const jobs = JSON.stringify([names.map((name) => ({ name })), false]);
  return inProcess<Measured[], Row[]>(ours, (runOurs) =>
    inProcess<Measured[], Row[]>(theirs, (runTheirs) => {
      const turns = Array.from({ length: TURNS.pepit }, () => [runOurs(jobs), runTheirs(jobs)]);
      const means = (time: (measured: Measured) => number): number[] =>
        [0, 1].map((i) =>
          meanTime(
            turns.map((turn) => turn[i]),
            time,
          ),
        );
      return [
        [
          `PEPit's ${names.length} examples with reading, mean ms`,
          means((measured) => measured.reading + measured.milliseconds),
        ],
        ['the same, solving only', means((measured) => measured.milliseconds)],
      ];
    }),
  );
}

const ROWS: Readonly<Record<string, (checkouts: readonly string[]) => Row[] | Promise<Row[]>>> = {
  first(checkouts) {
    const runs = alternating(checkouts, Array.from({ length: TURNS.first }), (checkout) =>
      timedCommand(checkout, FIRST_CHECK),
    );
    return timeRows(`the README's first check, least of ${TURNS.first}`, runs, Math.min);
  },
  sgd: (checkouts) => trueClaimRows(checkouts, 'the textbook bound of SGD', theoremSource(SGD)),
  fedavg: (checkouts) => trueClaimRows(checkouts, "the guide's FedAvg", FEDAVG),
  users(checkouts) {
    const sources = Object.values({ ...TRUE_THEOREMS, ...FALSE_THEOREMS }).map(theoremSource);
    const results = ['holds', 'proved', 'violated', 'inconclusive'];
    const runs = alternating(checkouts, sources, (checkout, source) => checkExpecting(checkout, source, results));
    return timeRows(`slowest of the ${sources.length} users' theorems`, runs);
  },
  'd-psgd': (checkouts) =>
    timeRows(
      'D-PSGD without its proof',
      checkouts.map((checkout) => [checkExpecting(checkout, DPSGD_WITHOUT_PROOF, ['holds', 'proved'])]),
    ),
  unproved(checkouts) {
    const rows = Object.entries({ ...UNPROVED_THEOREMS, ...UNPROVED_MATRIX_THEOREMS }).map(([name, spec]): Row => {
      const runs = checkouts.map((checkout) => timedCheck(checkout, theoremSource(spec), '--workers', '1'));
      return [
        `${name} (${runs.map(({ result }) => result).join(', ')}), processor seconds`,
        runs.map(({ seconds }) => seconds),
      ];
    });
    return [
      ...rows,
      ['their geometric mean', checkouts.map((_, i) => geometricMean(rows.map(([, times]) => times[i])))],
    ];
  },
  solver: (checkouts) =>
    Object.entries(TRUE_SOLVERS).map(([name, source]) => [
      `a solver for ${name}, processor seconds`,
      checkouts.map((checkout) => checkExpecting(checkout, source, ['holds']).seconds),
    ]),
  'python-solver': (checkouts) => [['a solver in Python, processor seconds', checkouts.map(pythonSolverSeconds)]],
  survey: (checkouts) =>
    timeRows(
      'the survey',
      checkouts.map((checkout) => [timedCommand(checkout, ['survey', '--quiet'])]),
    ),
  pepit: pepitRows,
};

/** Only this checkout runs all cases. The other one runs the slowest of them. */
function caseRows([ours, theirs]: readonly string[], files: readonly string[]): Row[] {
  const cases = files
    .flatMap((file): { id: string; args: string[] }[] => JSON.parse(readFileSync(file, 'utf8')))
    .filter(({ args }) => args[0] === 'check')
    .map(({ id, args }) => ({ id, args, ...timedCommand(ours, [...args, '--quick']) }));
  const slowest = cases.reduce((a, b) => (b.wallSeconds > a.wallSeconds ? b : a));
  const other = timedCommand(theirs, [...slowest.args, '--quick']);
  return [
    ...timeRows(`slowest of ${cases.length} cases (${slowest.id})`, [[slowest], [other]]),
    ['largest memory of a case, MB', [Math.max(...cases.map(({ megabytes }) => megabytes)), Number.NaN]],
  ];
}

export async function speedBench(args: readonly string[]): Promise<string> {
  const { checkouts, words } = readCheckouts(args);
  if (checkouts.length !== 2) return 'Give the folder of one other built checkout.';
  const files = words.filter((word) => word.endsWith('.json'));
  const rows: Row[] = [];
  for (const [name, measure] of Object.entries(ROWS))
    if (words.length === 0 || words.includes(name)) rows.push(...(await measure(checkouts)));
  if (files.length > 0) rows.push(...caseRows(checkouts, files));
  const format = (x: number): string => (Number.isNaN(x) ? '-' : x.toPrecision(3));
  return table(
    ['', 'this checkout', 'the other', 'ratio'],
    rows.map(([name, [ours, theirs]]) => [name, ...[ours, theirs, ours / theirs].map(format)]),
  );
}
