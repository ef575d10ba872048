import { describe, expect, it } from 'vitest';
import { activations, layers } from '../../../../src/model/library/computations/layers.ts';
import { flatten, networkGradient, runMethod, unflatten } from '../../../../src/model/library/computations/training.ts';
import { adam, adamW } from '../../../../src/model/library/methods/adaptive.ts';
import { decayedGradientDescent, gradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';

const bowl = (w: readonly number[]): number[] => w.map((wi) => wi);

describe('trained', () => {
  it('gives the iterates of gradient descent, the start first', () => {
    expect(runMethod(gradientDescent({ eta: 0.5 }), bowl, [4, -2], 2)).toEqual([
      [4, -2],
      [2, -1],
      [1, -0.5],
    ]);
  });

  it('accepts schedules, and parameters that depend on others', () => {
    expect(runMethod(gradientDescent({ eta: '1/(k + 2)' }), bowl, [6], 2).flat()).toEqual([6, 3, 2]);
    // With its corrections the first step of Adam is as long as its step size, whatever the gradient.
    const [, [w]] = runMethod(adam({ alpha: 0.1, beta1: 0.9, beta2: 0.99, eps: 0 }), bowl, [7], 1);
    expect(w).toBeCloseTo(6.9, 12);
  });
});

describe('decoupled weight decay', () => {
  it('shrinks the weights in addition to the step', () => {
    expect(runMethod(decayedGradientDescent({ eta: 0.5, lambda: 0.2 }), () => [1], [10], 1)[1][0]).toBeCloseTo(8.5, 12);
    const moments = { beta1: 0.9, beta2: 0.99, eps: 0 };
    expect(runMethod(adamW({ ...moments, alpha: 0.1, lambda: 0.5 }), () => [-3], [10], 1)[1][0]).toBeCloseTo(9.6, 12);
  });
});

describe('flat', () => {
  it('is undone by shapedLike', () => {
    const weights = [
      [
        [1, 2],
        [3, 4],
      ],
      [[5, 6]],
    ];
    expect(unflatten(weights, flatten(weights))).toEqual(weights);
  });
});

describe('networkSlope', () => {
  it('is the gradient of half the mean squared error', () => {
    const start = [
      [
        [0.3, -0.5],
        [0.2, 0.7],
      ],
      [[1, -0.4]],
    ];
    const examples = {
      rows: [
        [1, 0.5],
        [1, -2],
      ],
      targets: [0.3, -1],
    };
    const loss = (w: readonly number[]): number => {
      const network = layers(unflatten(start, w), activations.tanh);
      const errors = examples.rows.map((x, i) => network.pass(x).output[0] - examples.targets[i]);
      return errors.reduce((total, error) => total + error ** 2 / 4, 0);
    };
    const w = flatten(start);
    const slope = networkGradient(start, activations.tanh, examples)(w);
    for (const [i, wi] of w.entries())
      expect(slope[i]).toBeCloseTo((loss(w.with(i, wi + 1e-5)) - loss(w.with(i, wi - 1e-5))) / 2e-5, 8);
  });
});
