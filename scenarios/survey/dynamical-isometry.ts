/** Dynamical isometry: the theorems and experiments of this topic. */

import type { Finding, NetworkSize, ObservationContext, TopicRow } from 'boundlab/define';
import { activations, type Rows, randomWeights, tabulate } from 'boundlab/math';
import { drawSpread } from '../../theorems/networks/init-orthogonal-dynamical-isometry.ts';
import { randomOrthogonal, toRows } from './shared/classifier.ts';
import { Network, outputsOf } from './shared/network.ts';
import { logGrid } from './shared/sweeps.ts';

/** The theorem needs the width 100 e², where e is the initial error. */
const UNITS = 32;
const INITIAL_ERROR = 0.5;
const STEPS = 5;
/** The step size is H/(depth × width). */
const H = 0.5;
const NETWORKS = 5;

/**
 * Trains square linear layers to move one output by `error`, and returns the error that remains. The input is the first
 * axis, and the fixed output layer has all weights 1, and so the norm √width.
 */
export function remainingError(
  layers: readonly Rows[],
  { error, h, steps }: { readonly error: number; readonly h: number; readonly steps: number },
  kernels: ObservationContext['kernels'],
): number {
  const width = layers[0].length;
  const network = new Network([...layers, [tabulate(width, () => 1)]], { hidden: activations.linear }, kernels);
  const input = [new Float64Array(width).fill(1, 0, 1)];
  const stepSizes = [...layers.map(() => h / (layers.length * width)), 0];
  const target = outputsOf(network.forward(input))[0][0] + error;
  for (let k = 0; k < steps; k++) {
    const pass = network.forward(input);
    network.descend(pass, [[outputsOf(pass)[0][0] - target]], stepSizes);
  }
  return Math.abs(outputsOf(network.forward(input))[0][0] - target);
}

const orthogonalStart = ({ depth }: NetworkSize): Finding => ({
  headline: 'From an orthogonal start, depth does not slow training',
  theorem: 'networks/init-orthogonal-convergence-rate',
  label: 'orthogonal',
  ablation: 'Gaussian',
  observe(depths, context) {
    const { random, kernels } = context;
    context.assume(UNITS >= 100 * INITIAL_ERROR ** 2, 'the width is at least 100 times the squared initial error');
    const widths = tabulate(depths.at(-1)! + 1, () => UNITS);
    const gaussian = tabulate(NETWORKS, () => randomWeights(widths, random, { variance: () => 1 / UNITS }));
    /** Sorts the errors of all networks at each depth. A run that has diverged comes last. */
    const errors = (networks: readonly Rows[][], h: number): Float64Array[] =>
      depths.map((N) => {
        const training = { error: INITIAL_ERROR, h, steps: STEPS };
        return Float64Array.from(networks, (layers) => remainingError(layers.slice(0, N), training, kernels)).sort();
      });
    const medians = (h: number): number[] => errors(gaussian, h).map((sorted) => sorted[NETWORKS >> 1]);
    const orthogonal = [tabulate(depths.at(-1)!, () => toRows(randomOrthogonal(UNITS, context)))];
    return {
      method: errors(orthogonal, H).map(([error]) => error),
      ablation: medians(H),
      ...context.retuned(({ h }) => medians(h)),
      bound: depths.map(() => context.bound({ h: H, k: STEPS, '|R_0|_F': INITIAL_ERROR })),
    };
  },
  sweep: { depth: [2, 4 * depth] },
  points: 7,
  runs: 1,
  xLabel: 'layers',
  yLabel: 'error after five steps',
  note:
    `Gradient descent on linear layers of ${UNITS} units, with the step size 1/(2 × depth × width). One output must move by ` +
    `${INITIAL_ERROR}. The Gaussian layers have the variance 1/width, and their curve is the median of ${NETWORKS} networks.`,
  caveat:
    'The network is linear, and has one example. A wider Gaussian network trains at a larger depth, and so does one ' +
    'whose step size is tuned for its own weights.',
  retune: { h: logGrid(0.1, 100) },
});

export default {
  name: 'Dynamical isometry',
  alsoCalled: ['orthogonal initialization'],
  group: 'Networks',
  rank: 232,
  theorems: [
    { theorem: 'networks/init-orthogonal-convergence-rate', after: 'hu2020' },
    { theorem: 'networks/init-orthogonal-dynamical-isometry', claim: 'spread', after: 'pennington2017' },
    { theorem: 'networks/mean-field-correlation-depth-scale', claim: 'order', after: 'schoenholz2017' },
  ],
  findings: [
    orthogonalStart,
    {
      headline: 'Inactive units spread the singular values, layer by layer',
      theorem: 'networks/init-orthogonal-dynamical-isometry',
      claim: 'spread',
      label: 'orthogonal',
      observe(depths, { random, bound }) {
        const networks = depths.map((N) => ({ N, n: 16, p: 0.9 }));
        return { method: networks.map((network) => drawSpread(network, random)), bound: networks.map(bound) };
      },
      sweep: { N: [1, 16] },
      points: 5,
      runs: 32,
      xLabel: 'layers',
      yLabel: 'spread of the spectrum',
      note: 'Random orthogonal layers of 16 units, each active with probability 0.9. The spread is the mean of (σ² − 1)² over the singular values σ of the Jacobian. The theorem is an equality in expectation.',
      caveat:
        'The active units are drawn independently of any input, and the network is not trained. With linear units the spread is 0 at any depth.',
    },
  ],
} satisfies TopicRow;
