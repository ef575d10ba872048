/** Normalization: the theorems and experiments of this topic. */
import type { Finding, NetworkSize, TopicRow } from 'boundlab/define';
import { addScaled, apply, dot, eigenvalues, mean, type RealVector, type Rows, solve, tabulate } from 'boundlab/math';
import { initialWeights, RELU, testError, train } from './shared/classifier.ts';
import { Network } from './shared/network.ts';
import { parities } from './shared/regression.ts';
import { logGrid } from './shared/sweeps.ts';

const IMAGES = 1000;
/** Eight pixels of the 14 × 14, in two columns. */
const PIXELS = [2, 5, 8, 11].flatMap((row) => [14 * row + 4, 14 * row + 9]);

/**
 * Descends on ρ(w) = -<u, w>²/(w'Sw), and returns the optimality gap at some steps.
 *
 * @param stepSize - Gets w'Sw and |ρ|.
 */
export function normalizedGaps(
  { S, u, start }: { readonly S: Rows; readonly u: RealVector; readonly start: RealVector },
  stepSize: (scale: number, size: number) => number,
  at: readonly number[],
): number[] {
  const minimum = -dot(u, solve(S, u));
  const gaps: number[] = [];
  let w = start;
  for (let k = 0; k <= at.at(-1)!; k++) {
    const image = apply(S, w);
    const scale = dot(w, image);
    const loss = -(dot(u, w) ** 2) / scale;
    if (at.includes(k)) gaps.push(loss - minimum);
    // The gradient is -2 (<u, w> u + ρ S w)/(w'Sw).
    const length = (2 * stepSize(scale, -loss)) / scale;
    w = addScaled(addScaled(w, length * dot(u, w), u), length * loss, image);
  }
  return gaps;
}

const leastSquares: Finding = {
  headline: 'Normalized least squares converges at a linear rate',
  theorem: 'networks/batch-normalization-least-squares',
  label: 'scaled step',
  ablation: 'step size 1/L',
  observe(iterations, context) {
    const inputs = context.data.rows.slice(0, IMAGES).map((image) => PIXELS.map((pixel) => image[pixel]));
    const labels = parities(IMAGES, context);
    const d = PIXELS.length;
    const S = tabulate(d, (i) => tabulate(d, (j) => mean(inputs.map((x) => x[i] * x[j]))));
    const u = tabulate(d, (i) => -mean(inputs.map((x, row) => labels[row] * x[i])));
    const start = tabulate(d, () => 100 * context.random.normal());
    const L = Math.max(...eigenvalues(S));
    const mu = Math.min(...eigenvalues(S));
    const problem = { S, u, start };
    const method = normalizedGaps(problem, (scale, size) => scale / (2 * L * size), iterations);
    const withFixedStep = (factor: number): number[] => normalizedGaps(problem, () => factor / L, iterations);
    return {
      method,
      ablation: withFixedStep(1),
      ...context.retuned(({ factor }) => withFixedStep(factor)),
      bound: iterations.map((k) => context.bound({ mu, L, k, e_0: method[0] })),
    };
  },
  sweep: { k: [0, 100] },
  xScale: 'linear',
  runs: 1,
  points: 11,
  xLabel: 'iterations',
  yLabel: 'gap of the normalized loss',
  note:
    `A linear model with a normalized output predicts the parity of the class from 8 pixels of ${IMAGES} images. The ` +
    'weights start with the deviation 100. The step size of the theorem grows with their squared scale, and 1/L is ' +
    'the one that suits the model without normalization.',
  caveat:
    'Gradient descent without normalization has the same rate, so the figure shows no acceleration. A fixed step size ' +
    'works too, if it is tuned for the scale of the weights.',
  retune: { factor: logGrid(0.1, 1e4) },
};

const normalization = ({ width }: NetworkSize): Finding => ({
  headline: 'With batch normalization, large steps do not diverge',
  theorem: 'networks/normalization-scale-invariance-norm-growth',
  label: 'normalized',
  ablation: 'plain',
  observe(stepSizes, context) {
    const { random, kernels } = context;
    const start = initialWeights([width / 2, width / 2], random, context);
    const errors = (isNormalized: boolean): number[] =>
      stepSizes.map((eta) => {
        const network = new Network(start, { ...RELU, isNormalized }, kernels);
        const training = { random, steps: 300, batchSize: 32, stepSizes: [eta, eta, 0.1] };
        return testError(train(network, training, context), context);
      });
    return { method: errors(true), ablation: errors(false) };
  },
  sweep: { eta: [1, 1000] },
  points: 4,
  runs: 1,
  yScale: 'linear',
  xLabel: 'step size',
  yLabel: 'test error in percent',
  note: `Two hidden ReLU layers of ${width / 2} units, after 300 steps of SGD. The output layer has the fixed step size 0.1.`,
  caveat:
    'The known bound for any step size needs a smoothness constant that we cannot certify, and it would exceed the ' +
    'initial gradient by orders of magnitude. At the largest steps the hidden layers learn little.',
});

export default {
  name: 'Normalization',
  alsoCalled: ['batch normalization', 'layer normalization'],
  group: 'Networks',
  rank: 240,
  theorems: [
    { theorem: 'networks/batch-normalization-least-squares' },
    { theorem: 'networks/normalization-scale-invariance-norm-growth', claim: 'lengths' },
    { theorem: 'networks/batch-normalization-gradient', after: 'santurkar2018' },
    { theorem: 'networks/normalization-auto-rate-tuning-gd', after: 'arora2019' },
  ],
  findings: [leastSquares, normalization],
} satisfies TopicRow;
