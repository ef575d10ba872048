/** SOAP, which runs Adam in the eigenbases of Shampoo's preconditioners. */

import { matricesIn, putMatrices } from '../../../numerics/spaces/blocks.ts';
import { expectOrder, type SquareMatrix as Matrix, matrices } from '../../../numerics/spaces/matrices.ts';
import { singularDecomposition } from '../../../numerics/spaces/singularValues.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import { method } from '../../simulation/define/defineMethod.ts';
import { MATRIX_GRADIENT, pseudocode } from '../pseudocode.ts';

/**
 * A variant of SOAP: Adam with bias correction in the eigenbases of Shampoo's matrices
 * `L+ = beta2*L + (1 - beta2)*G*G^T` and R. The bases are recomputed in every iteration, and sorted by their
 * eigenvalues. They include the current gradient, whereas the source updates them after the step, by one power
 * iteration every few steps.
 * The formulas are pseudocode.
 * Parameters: `alpha` (step size), `beta1` (decay of the first moment), `beta2` (decay of the second moment), `eps`
 * (regularizer of the denominator).
 *
 * @experimental
 * @see Vyas et al. (2024), "SOAP: improving and stabilizing Shampoo using Adam", Algorithm 3.
 */
export const eagerSoap = method({
  title: 'SOAP, new eigenbases before each step',
  latex: pseudocode`
    ${MATRIX_GRADIENT}
    P_k \text{: the eigenvectors of the average of } G_k G_k^\top \text{ with the decay } \beta_2
    Q_k \text{: the same for } G_k^\top G_k
    M_{k+1} = \beta_1 M_k + (1 - \beta_1) G_k \text{ from } M_0 = 0
    V_{k+1} = \beta_2 V_k + (1 - \beta_2) (P_k^\top G_k Q_k)^2 \text{ in each entry, from } V_0 = 0
    X_{k+1} = X_k - \alpha_k P_k \frac{P_k^\top M_{k+1} Q_k/(1 - \beta_1^{k+1})}{\sqrt{V_{k+1}/(1 - \beta_2^{k+1})} + \varepsilon} Q_k^\top
  `,
  parameters: {
    alpha: ['schedule', 'alpha'],
    beta1: ['scalar', 'beta1', '[0, 1)'],
    beta2: ['scalar', 'beta2', '[0, 1)'],
    eps: ['scalar', 'eps', '[0, inf)'],
  },

  init({ space, oracle, streams }, { alpha: stepSize, beta1: firstDecay, beta2: secondDecay, eps: epsilon }) {
    const { field: A } = space.coordinates;
    const { add, multiply, scale, transpose } = matrices(A);
    const zero = A.of(0);
    const one = A.of(1);
    const stream = streams.of('sample');
    const grad = space.zeros();
    const shapes = oracle.matrixShapes;
    for (const order of shapes.flat()) expectOrder(order);
    const zeros = (rows: number, columns = rows): Matrix =>
      Array.from({ length: rows }, () => new Array<Scalar>(columns).fill(zero));
    const state = shapes.map(([rows, columns]) => ({
      left: zeros(rows),
      right: zeros(columns),
      mean: zeros(rows, columns),
      square: zeros(rows, columns),
    }));
    const average = (old: Matrix, decay: Scalar, latest: Matrix): Matrix =>
      add(scale(decay, old), scale(A.sub(one, decay), latest));
    const basis = (M: Matrix): Matrix => singularDecomposition(A, M).V;
    return (x, k) => {
      oracle.sample(x, grad, stream);
      const correction = (decay: Scalar): Scalar => A.sub(one, A.pow(decay, A.of(k + 1)));
      const first = correction(firstDecay);
      const second = correction(secondDecay);
      const steps = matricesIn(space, shapes, grad).map((G, i) => {
        const of = state[i];
        of.left = average(of.left, secondDecay, multiply(G, transpose(G)));
        of.right = average(of.right, secondDecay, multiply(transpose(G), G));
        of.mean = average(of.mean, firstDecay, G);
        const left = basis(of.left);
        const right = basis(of.right);
        const inEigenbasis = (M: Matrix): Matrix => multiply(multiply(transpose(left), M), right);
        const squares = inEigenbasis(G).map((row) => row.map((entry) => A.mul(entry, entry)));
        of.square = average(of.square, secondDecay, squares);
        const scaled = inEigenbasis(of.mean).map((row, r) =>
          row.map((m, c) => A.div(A.div(m, first), A.add(A.sqrt(A.div(of.square[r][c], second)), epsilon))),
        );
        return multiply(multiply(left, scaled), transpose(right));
      });
      putMatrices(space, grad, steps);
      space.subtractScaled(x, stepSize(k), grad);
    };
  },
});
