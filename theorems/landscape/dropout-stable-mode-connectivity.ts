import { experiment, theorem } from 'boundlab';
import { activations, addScaled, flatten, layers, meanSquare, type Rows, tabulate, unflatten } from 'boundlab/math';
import { loadDataset } from 'boundlab/scenarios';
import { classifierLoss, trainWithDropout } from '../networks/onImages.js';

type Net = readonly Rows[];

/** Drops the second half of the units in the hidden layers from i on, and doubles the output of the first half. */
const dropped = (net: Net, i: number): Net =>
  net.map((W, l) => (l > i ? W.map((row) => row.map((w, j) => (j < row.length / 2 ? 2 * w : 0))) : W));

/** Connects two networks that agree below layer i and use half of their units from there on, via the unused half. */
function handedOver(from: Net, to: Net, i: number): Net[] {
  const last = from.length - 1;
  const swapped = <T>(all: readonly T[]): T[] => [...all.slice(all.length / 2), ...all.slice(0, all.length / 2)];
  const copy = to.map((W, l) => (l > i ? W.map(swapped) : W)).map((W, l) => (l >= i && l < last ? swapped(W) : W));
  const beside = (first: Net, output: Net): Net =>
    first.map((W, l) => (l === last ? output[l] : W.map((row, j) => (l >= i && j >= W.length / 2 ? copy[l][j] : row))));
  return [beside(from, from), beside(from, copy), beside(to, copy), beside(to, to), to];
}

/** Returns A, its dropout networks, the dropout networks of B, and B. */
function stopsBetween(A: Net, B: Net): Net[] {
  const halved = (net: Net): Net[] => tabulate(net.length, (j) => dropped(net, net.length - 1 - j));
  return [...halved(A), ...halved(B).reverse()];
}

/** The corners of the piecewise linear path of the theorem. */
function pathThrough(stops: readonly Net[]): Net[] {
  const depth = stops[0].length - 1;
  return [stops[0], ...stops.slice(1).flatMap((to, j) => handedOver(stops[j], to, Math.abs(depth - j)))];
}

const between = (from: Net, to: Net, s: number): Net =>
  unflatten(from, addScaled(flatten(from), s, addScaled(flatten(to), -1, flatten(from))));

/** Evaluates the loss along the path between two ReLU networks, on real data. */
const networks = experiment({
  instance: {
    data: '{iris, penguins, wages, digits}',
    n: '3..5',
    depth: '1..3',
    half: '1..2',
    weights: '[-1, 1]^(2 x 48)',
  },
  variant: { careless: false },
  run({ data, n, depth, half, weights }, { variant: { careless } }) {
    const { rows, targets } = loadDataset(data, 'regression', n, 3);
    const units = [...tabulate(depth, () => activations.relu), activations.linear];
    const loss = (net: Net): number =>
      meanSquare(rows.map((x, i) => layers(net, units).pass(x).output[0] - targets[i]));
    const widths = [3, ...tabulate(depth, () => 2 * half), 1];
    const shape = widths.slice(1).map((units, l) => tabulate(units, () => tabulate(widths[l], Number)));
    const [A, B] = weights.map((all) => unflatten(shape, all));
    const stops = stopsBetween(A, B);
    const highest = (way: readonly Net[]): number =>
      Math.max(...way.slice(1).flatMap((to, j) => [0, 1 / 2].map((s) => loss(between(to, way[j], s)))), loss(way[0]));
    return {
      path: highest(careless ? stops : pathThrough(stops)),
      halves: Math.max(...stops.map(loss)),
      ends: Math.max(loss(A), loss(B)),
    };
  },
});

export default theorem({
  title: 'Mode connectivity of dropout-stable networks',
  summary:
    'Two $\\epsilon$-dropout-stable ReLU networks are connected by a piecewise linear path on which the loss ' +
    'exceeds the larger of their losses by at most $\\epsilon$',
  notes:
    'The result holds for any depth and width, and any loss that is convex in the output. A network is ' +
    'dropout stable if dropping half of the units in all hidden layers from any layer on, and doubling the ' +
    'others, raises the loss by at most epsilon.',
  source: 'kuditipudi2019, Theorem 1',
  tier: 'core',
  survey: { topic: 'mode-connectivity' },

  experiment: networks,
  symbols: {
    n: 'number of examples',
    depth: 'hidden layers',
    half: 'half the width of a hidden layer',
    path: '$\\max_t \\ell(\\theta_t)$ largest loss on the path',
    halves:
      '$\\max_i \\max(\\ell(A_i), \\ell(B_i))$ largest loss of the two networks, with or without dropout from any layer i on',
    ends: 'larger loss of the two networks without dropout',
  },
  claim: 'path <= halves',
  standing: 'kuditipudi2019, Theorem 1',

  attainedAt: at(),
  mutants: { ends: 'claims that dropout does not increase the loss' },
  without: {
    'a path that changes only unused hidden weights': {
      variant: { careless: true },
      counterexample: at(),
      reason: 'the straight line between consecutive dropout networks crosses a loss barrier',
    },
  },
  demo: {
    observe(widths, context) {
      const highest = (nets: Net[]): number => Math.max(...nets.map((net) => classifierLoss(net, 100, context)));
      const pairs = widths.map((width) => tabulate(2, () => trainWithDropout(width, 3000, context)));
      return {
        // The loss is convex on each segment of this path, so it is largest at a corner.
        'path of the theorem': pairs.map(([A, B]) => highest(pathThrough(stopsBetween(A, B))) - highest([A, B])),
        'midpoint of the straight line': pairs.map(([A, B]) => highest([between(A, B, 0.5)]) - highest([A, B])),
      };
    },
    sweep: { width: [64, 512] },
    points: 4,
    runs: 2,
    xLabel: 'hidden units',
    yLabel: 'barrier: largest loss minus that of the worse end',
    note:
      'Two independent classifiers with one hidden ReLU layer, each trained by 3,000 steps of SGD with dropout.' +
      ' The loss is the cross-entropy on 100 images.',
  },
});

/** Both networks output 0: one has zero output weights, the other zero input weights. */
function weights() {
  return [tabulate(48, (j) => Number(j < 6)), tabulate(48, (j) => (j < 6 ? 0 : 1))];
}

function at() {
  return networks({ data: 'penguins', n: 5, depth: 1, half: 1, weights: weights() });
}
