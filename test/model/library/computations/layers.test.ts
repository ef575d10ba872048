import { describe, expect, it } from 'vitest';
import { activations, layers, randomWeights } from '../../../../src/model/library/computations/layers.ts';
import { apply, applyTransposed, norm } from '../../../../src/model/library/computations/matrices.ts';
import { addScaled, dot, type Rows } from '../../../../src/model/library/computations/vectors.ts';
import { stream } from '../../../../src/numerics/random.ts';

const random = stream('layers');
const weights = randomWeights([3, 4, 2], random, { variance: (fanIn) => 1 / fanIn });
const biases = weights.map((W) => W.map(() => random.normal()));
const x = [0.3, -1, 0.5];
const towards = [1, 0.2, -0.4];
const v = [0.7, -0.2];

/** The slope of f at 0, to about ten digits. */
const slope = (f: (t: number) => number): number => {
  const at = (h: number): number => (f(h) - f(-h)) / (2 * h);
  return (4 * at(5e-4) - at(1e-3)) / 3;
};

describe.each(Object.entries(activations))('layers of %s units', (_, unit) => {
  const network = layers(weights, unit, biases);

  it('have the Jacobian of their output', () => {
    const along = slope((t) => dot(v, network.pass(addScaled(x, t, towards)).output));
    expect(dot(v, apply(network.jacobian(x), towards))).toBeCloseTo(along, 9);
    expect(applyTransposed(network.jacobian(x), v)).toEqual(network.backwards(x, v).map((g) => expect.closeTo(g, 12)));
  });

  it('have gradients with respect to every weight', () => {
    const gradients = network.gradients(x, v);
    weights.forEach((W, l) => {
      const moved = (t: number): Rows[] =>
        weights.map((other, k) =>
          k === l
            ? W.map((row, i) =>
                i === 0
                  ? addScaled(
                      row,
                      t,
                      row.map(() => 1),
                    )
                  : row,
              )
            : other,
        );
      const along = slope((t) => dot(v, layers(moved(t), unit, biases).pass(x).output));
      expect(gradients[l][0].reduce((sum, g) => sum + g, 0)).toBeCloseTo(along, 9);
    });
  });
});

describe('randomWeights', () => {
  it('have the variance that is asked for', () => {
    const [W] = randomWeights([100, 100], random, { law: 'uniform', variance: (fanIn) => 2 / fanIn });
    expect(norm(W.flat()) ** 2 / 200).toBeCloseTo(1, 1);
  });
});
