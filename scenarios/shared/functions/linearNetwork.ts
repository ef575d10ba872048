/** The squared loss of a deep linear network. */

import { generic } from '../../../src/model/problems/functions/buildingBlock.ts';
import type { FieldFunction, Objective } from '../../../src/model/problems/problem.ts';
import { type SquareMatrix as Matrix, matrices } from '../../../src/numerics/spaces/matrices.ts';
import type { Field, Scalar } from '../../../src/numerics/spaces/space.ts';

type Rows = readonly (readonly number[])[];

interface LinearNetwork {
  /** One row for each example. */
  readonly inputs: Rows;
  readonly targets: Rows;
  /** Rows and columns of W_1, W_2, ... */
  readonly shapes: readonly (readonly [rows: number, columns: number])[];
  readonly ridge: number;
}

/** Unflattens a point into the matrices W_1, W_2, ... */
function layersOf(x: readonly Scalar[], shapes: LinearNetwork['shapes']): Matrix[] {
  let next = 0;
  return shapes.map(([rows, columns]) => {
    const layer: Scalar[][] = [];
    for (let i = 0; i < rows; i++) {
      layer.push([]);
      for (let j = 0; j < columns; j++) layer[i].push(x[next++]);
    }
    return layer;
  });
}

/** Lists the entries of matrices row by row. `flat` takes longer than the arithmetic of a small network. */
function entriesOf(layers: readonly Matrix[]): Scalar[] {
  const entries: Scalar[] = [];
  for (const layer of layers) for (const row of layer) for (const entry of row) entries.push(entry);
  return entries;
}

/** Returns the input of each layer, followed by the output of the network. */
function activations(A: Field, layers: readonly Matrix[], inputs: Matrix): Matrix[] {
  const { multiply, transpose } = matrices(A);
  const layerInputs = [inputs];
  for (const W of layers) layerInputs.push(multiply(layerInputs[layerInputs.length - 1], transpose(W)));
  return layerInputs;
}

/**
 * Builds the loss of a deep linear network: `f(W) = mean_i |W_l*...*W_1*x_i - y_i|^2/2 + ridge/2*|W|^2`. The vector
 * holds the matrices in order, each row by row.
 */
export function linearNetwork({ inputs, targets, shapes, ridge }: LinearNetwork): Objective {
  const dim = shapes.reduce((sum, [rows, columns]) => sum + rows * columns, 0);
  return generic(dim, (A): FieldFunction => {
    const { add, dot, multiply, of, scale, subtract, transpose } = matrices(A);
    const X = of(inputs);
    const Y = of(targets);
    const n = A.of(inputs.length);
    const lambda = A.of(ridge);
    return {
      value(x) {
        const layers = layersOf(x, shapes);
        const weights = entriesOf(layers);
        const errors = entriesOf([subtract(activations(A, layers, X)[layers.length], Y)]);
        return A.div(A.add(A.div(dot(errors, errors), n), A.mul(lambda, dot(weights, weights))), A.of(2));
      },
      gradient(x, out) {
        const layers = layersOf(x, shapes);
        const layerInputs = activations(A, layers, X);
        let slopes = scale(A.div(A.of(1), n), subtract(layerInputs[layers.length], Y));
        const gradients: Matrix[] = [];
        for (let l = layers.length - 1; l >= 0; l--) {
          gradients.unshift(add(multiply(transpose(slopes), layerInputs[l]), scale(lambda, layers[l])));
          slopes = multiply(slopes, layers[l]);
        }
        entriesOf(gradients).forEach((g, i) => (out[i] = g));
      },
    };
  });
}
