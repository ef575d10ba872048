/** The survey's results on neural networks and on training. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { measureTopic } from './rates.ts';
import { testResults } from './results.ts';

type Bound = (depth: number, constants: { largestWeight: number }) => number;

/** The relative allowance for rounding errors. */
const ROUNDING = 1e-9;

// This test is written out: a scenario, a simulation, a bound and a property. The results below have the same parts.
describe('a chain of sigmoid units', () => {
  const coefficient = fc.integer({ min: -30, max: 30 }).map((tenths) => tenths / 10);
  const layer = fc.record({ weight: coefficient, bias: coefficient });
  const scenario = fc.record({ input: coefficient, layers: fc.array(layer, { minLength: 1 }) });

  const staysBelow = (bound: Bound) =>
    fc.property(scenario, ({ input, layers }) => {
      let activation = input;
      let derivative = 1;
      for (const { weight, bias } of layers) {
        activation = 1 / (1 + Math.exp(-(weight * activation + bias)));
        derivative *= weight * activation * (1 - activation);
      }
      const largestWeight = Math.max(...layers.map(({ weight }) => Math.abs(weight)));
      return Math.abs(derivative) <= (1 + ROUNDING) * bound(layers.length, { largestWeight });
    });

  it('multiplies the gradient by at most a quarter of the largest weight in each layer', async () => {
    const bound: Bound = (depth, { largestWeight }) => (largestWeight / 4) ** depth;
    await fc.assert(staysBelow(bound));
  });

  it('may multiply it by more than an eighth', async () => {
    const falseBound: Bound = (depth, { largestWeight }) => (largestWeight / 8) ** depth;
    await expect(async () => await fc.assert(staysBelow(falseBound))).rejects.toThrow('Property failed');
  });
});

it('measures a noise floor that is inversely proportional to the batch size', () => {
  const { fitted, boundSlope } = measureTopic('batch-size', { M: [1, 100] });
  expect(fitted).toBeCloseTo(-1, 1);
  expect(boundSlope).toBeCloseTo(-1, 2);
});

testResults('networks', [
  ['Exploding gradients', 'landscape/scalar-product-exploding-gradient'],
  ['Exploding gradients', 'gd/l0l1-clipping-nonconvex'],
  ['Vanishing gradients', 'landscape/scalar-depth-slowdown'],
  ['Vanishing gradients', 'networks/sigmoid-vanishing-gradient'],
  ['Initialization', 'networks/init-he-forward-variance'],
  ['Initialization', 'networks/init-xavier-linear-forward-backward'],
  ['Initialization', 'networks/init-relu-backward-variance'],
  ['Dynamical isometry', 'networks/init-orthogonal-convergence-rate'],
  ['Dynamical isometry', 'networks/init-orthogonal-dynamical-isometry'],
  ['Dynamical isometry', 'networks/mean-field-correlation-depth-scale'],
  ['Residual networks', 'networks/init-resnet-gradient'],
  ['Residual networks', 'landscape/linear-resnet-no-saddles'],
  ['Normalization', 'networks/batch-normalization-least-squares'],
  ['Normalization', 'networks/normalization-scale-invariance-norm-growth'],
  ['Normalization', 'networks/batch-normalization-gradient'],
  ['Normalization', 'networks/normalization-auto-rate-tuning-gd'],
  ['Spectral normalization', 'networks/spectral-normalization'],
  ['Infinite width', 'networks/two-layer-any-width'],
  ['Infinite width', 'networks/ntk-two-layer-lazy-training'],
  ['Saddle points', 'gd/avoids-strict-saddles'],
  ['Saddle points', 'landscape/two-layer-linear-strict-saddles'],
  ['Local minima', 'landscape/deep-linear-flow-rate'],
  ['Local minima', 'landscape/relu-spurious-local-minimum'],
  ['Local minima', 'landscape/three-layer-linear-non-strict-saddle'],
  ['Local minima', 'landscape/wide-network-no-bad-valley'],
  ['Mode connectivity', 'landscape/dropout-stable-mode-connectivity'],
  ['Flatness', 'sharpness/relu-rescaling'],
  ['Pruning', 'model-compression/pruning-network-perturbation-bound'],
  ['Lottery tickets', 'model-compression/lottery-ticket-subset-sum'],
  ['Lottery tickets', 'model-compression/strong-lottery-ticket'],
  ['Quantization', 'model-compression/quantization-ldl-rounding'],
  ['Quantization', 'model-compression/quantization-low-precision-gd-floor'],
  ['Distillation', 'model-compression/distillation-linear-student-projection'],
  ['Generalization', 'stability/sgd-strongly-convex'],
  ['Generalization', 'stability/erm-regularized'],
  ['Generalization', 'adaptive/overfitting'],
  ['Batch size', 'sgd/critical-batch-size'],
  ['Large batches', 'distributed/minibatch-sgd-nonconvex'],
  ['Large batches', 'sgd/linear-scaling-rule'],
  ['Schedules', 'schedule/any-schedule-last-iterate-exact'],
  ['Schedules', 'sgd/epoch-gd-step-decay'],
  ['Schedules', 'sharpness/warmup-lowers-sharpness'],
  ['Early stopping', 'regularization/early-stopping-vs-ridge'],
]);
