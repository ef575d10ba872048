/** Runs the survey's non-convex column on the tanh network, and stores the table and its figure. */
import { readFileSync, writeFileSync } from 'node:fs';
import digits from '../../scenarios/data/digits.json' with { type: 'json' };
import caption from '../../scenarios/survey/network-caption.json' with { type: 'json' };
import { type DataProblemOptions, library, loadTheorem, Problem, run, theorem } from '../../src/index.ts';
import { minibatchSam } from '../../src/methods.ts';
import { type NetworkRow, networkFigure } from '../../src/output/plots/network.ts';
import { toSvg } from '../../src/output/plots/svg.ts';
import { withDigits } from '../../src/web/data/rounded.ts';
import { reportError } from './steps.ts';

const STEPS = 2000;
/** An iteration with a line search costs many passes over the data. */
const LINE_SEARCH_STEPS = 50;
const STEP_SIZES = [0.01, 0.1, 1, 10, 100, 1000];
const SEEDS = [1, 2, 3];

const EXACT = {};
const ROW = { noise: { batch: 1 } };
const BATCH = { noise: { batch: 8 } };
const RING = { ...BATCH, workers: 4, network: 'ring' } as const;
const SAM_ASSUMES = ['finite-sum(n)', 'bounded-below', 'uniform-sampling'] as const;
const WOLFE = { c1: 0.4, c2: 0.5, M: 'L' };

interface StoredRow extends NetworkRow {
  readonly loss: number;
  readonly status: string;
  readonly tunedStep?: number;
}

/** `run` chooses the parameters that are not given from the bound. */
type Entry = readonly [
  name: string,
  cell: string,
  parts: Partial<DataProblemOptions>,
  given: Record<string, number | string>,
  stepSize?: string,
];

/** An id replaces a cell that has our bound instead of the published one, a more general method, or no rate. */
export const METHODS: readonly Entry[] = [
  ['GD', 'gd:non-convex', EXACT, { eta: '1/L' }, 'eta'],
  ['SGD', 'sgd:non-convex', BATCH, {}, 'eta'],
  ['Momentum', 'heavy-ball:non-convex', BATCH, { beta: 0.9 }, 'alpha'],
  ['SVRG', 'variance-reduction:non-convex', ROW, { m: 200 }, 'eta'],
  ['AdaGrad', 'adaptive/adagrad-nonconvex', BATCH, {}, 'alpha'],
  ['RMSProp', 'adaptive/rmsprop-nonconvex', BATCH, {}, 'alpha'],
  ['Adam', 'adam/nonconvex-momentum', BATCH, { beta1: 0.9 }, 'alpha'],
  ['Conjugate gradient', 'conjugate-gradient:non-convex', EXACT, { M: 'L' }],
  ['BFGS', 'bfgs:non-convex', EXACT, WOLFE],
  ['L-BFGS', 'l-bfgs:non-convex', EXACT, WOLFE],
  ['SAM', 'sam:non-convex', ROW, { b: 8 }, 'eta'],
  ['Entropy-SGD', 'entropy-sgd:non-convex', BATCH, { M: 4, alpha: 0.75, eps: 1e-4, gamma: 180, tau: '1/180' }, 'eta'],
  ['LPF-SGD', 'lpf-sgd:non-convex', BATCH, { M: 2, s: 0.002 }, 'eta'],
  ['SmoothOut', 'smoothout:non-convex', BATCH, { a: 0.003 }, 'eta'],
  ['Downpour', 'downpour:non-convex', BATCH, { M: 2, tau: 2, o: 0 }, 'eta'],
  ['EASGD', 'easgd:non-convex', BATCH, { p: 4, alpha: 1 / 3 }, 'eta'],
  ['Leader SGD', 'leader-sgd:non-convex', BATCH, { p: 3, lambda: 1 }, 'eta'],
  ['GRAWA', 'grawa:non-convex:nonconvex', BATCH, { p: 3 }, 'eta'],
  ['Local SGD', 'local-sgd:non-convex:iid', BATCH, { M: 4, H: 2 }, 'eta'],
  ['D-PSGD', 'd-psgd:non-convex:other', RING, {}, 'eta'],
  ['MATCHA', 'decentralized/matcha', RING, { alpha: 0.5, m: 2 }, 'eta'],
  ['AL-DSGD', 'decentralized/al-dsgd', RING, { omega1: 0.001, omega2: 0.001 }, 'eta'],
];

/** Every third tumor gives about as many rows as the digits have. The label comes first. */
function readTumors(): number[][] {
  const lines = readFileSync('docs/data/breast-cancer.csv', 'utf8').trim().split('\n').slice(1);
  return lines.filter((_, i) => i % 3 === 0).map((line) => line.split(',').map(Number).reverse());
}

const DATA_SETS: Record<string, () => number[][]> = { digits: () => digits.rows, tumors: readTumors };

function buildNetwork(data: string, seed: number, parts: Partial<DataProblemOptions>): Problem {
  const table = DATA_SETS[data]();
  const features = table.map((row) => row.slice(1));
  const labels = table.map(([label]) => label);
  return Problem.fromData(features, labels, { loss: 'logistic', standardize: true, model: 'mlp', seed, ...parts });
}

/** The theorem on SAM fixes both of its step sizes, so other values need a statement of their own. */
function varySam(on: Problem, grid: number[]) {
  const { L } = on.constants;
  const methods = grid.map((eta) => minibatchSam({ eta, rho: 1 / (L * STEPS ** 0.25), b: 8 }));
  const varied = methods.map((method) => theorem({ assumes: SAM_ASSUMES, method, claim: 'gap >= 0' }));
  return { step: 1 / (L * Math.sqrt(STEPS)), varied };
}

/** Computes one line of the table. Tuning changes the step size, and no other parameter. An empty grid skips it. */
export function measureMethod(entry: Entry, data: string, seed: number, grid = STEP_SIZES): StoredRow {
  const [method, cell, parts, given, stepSize] = entry;
  const on = buildNetwork(data, seed, parts);
  const steps = stepSize ? STEPS : LINE_SEARCH_STEPS;
  const subject = loadTheorem(cell).at(given);
  const { curves, rows, iterates } = run({ [method]: subject }, { on, steps, runs: 2, keepIterates: true });
  const [{ status, theorem: id, claim }] = curves;
  const last = rows.at(-1)!;
  const row = {
    data,
    seed,
    method,
    theorem: id,
    claim,
    status,
    initial: Math.hypot(...on.gradient(on.start)) ** 2,
    bound: last.bound!,
    measured: last.value!,
    loss: on.value(iterates![method][0].at(-1)!),
  };
  if (!stepSize || grid.length === 0) return withDigits(row, 3);

  const names = Object.keys(library.theorems[id].parameters).filter((symbol) => symbol !== 'T' && symbol in last);
  const chosen = Object.fromEntries(names.map((symbol) => [symbol, last[symbol]!]));
  const { step, varied } =
    method === 'SAM'
      ? varySam(on, grid)
      : { step: Number(last[stepSize]), varied: subject.at({ ...chosen, ...given, [stepSize]: grid }) };
  const tuning = run(varied, { on, steps, runs: 1, measure: 'loss' });
  const losses = tuning.curves.map((curve) => curve.last ?? Infinity);
  const tunedLoss = Math.min(...losses);
  return withDigits({ ...row, step, tunedStep: grid[losses.indexOf(tunedLoss)], tunedLoss }, 3);
}

/** Returns the reason why a line must not be stored, if there is one. */
export function findDefect({ status, tunedStep }: StoredRow): string | undefined {
  if (status !== 'within bound') return `the status is "${status}"`;
  const isAtEdge = tunedStep === STEP_SIZES[0] || tunedStep === STEP_SIZES.at(-1);
  return isAtEdge ? `the tuned step size ${tunedStep} is at the edge of its grid` : undefined;
}

export const networkSvg = (rows: readonly NetworkRow[]): string => `${toSvg(networkFigure({ ...caption, rows }))}\n`;

/** The step sizes are tuned on the first data set and initial point, and are reused for the others. */
export function updateNetwork(): void {
  const results: StoredRow[] = [];
  for (const data of Object.keys(DATA_SETS))
    for (const seed of SEEDS)
      for (const [i, entry] of METHODS.entries()) {
        const tuned = results[i]?.tunedStep;
        const row = measureMethod(entry, data, seed, tuned ? [tuned] : STEP_SIZES);
        const defect = findDefect(row);
        if (defect) {
          const where = `${row.method} on the ${data}, seed ${seed}`;
          reportError(where, `${defect}, so the table was not stored`, 'See scripts/results/network.ts.');
          return;
        }
        results.push(row);
      }
  const lines = results.map((row) => JSON.stringify(row));
  writeFileSync('scenarios/survey/results/network.json', `[\n${lines.join(',\n')}\n]\n`);
  writeFileSync('docs/network.svg', networkSvg(results));
}
