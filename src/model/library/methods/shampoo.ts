/** Shampoo, which preconditions the gradient of a matrix from both sides. */

import { matricesIn, putMatrices } from '../../../numerics/spaces/blocks.ts';
import { matrices } from '../../../numerics/spaces/matrices.ts';
import { symmetricPower } from '../../../numerics/spaces/singularValues.ts';
import { method } from '../../simulation/define/defineMethod.ts';
import { MATRIX_GRADIENT, pseudocode } from '../pseudocode.ts';

/**
 * Shampoo: `X+ = X - eta*L^(-1/4)*G*R^(-1/4)` for each matrix X, with `L+ = beta*L + G*G^T` and `R+ = beta*R + G^T*G`.
 * If `eps = 0`, the powers are taken on the range.
 * The formulas are pseudocode.
 * Parameters: `eta` (step size), `beta` (decay of L and R, 1 in the source), `eps` (initial diagonal of L and R).
 *
 * @experimental
 * @see Gupta, Koren and Singer (2018), arXiv:1802.09568.
 */
export const shampoo = method({
  title: 'Shampoo',
  latex: pseudocode`
    ${MATRIX_GRADIENT}
    L_{k+1} = \beta L_k + G_k G_k^\top \text{ from } L_0 = \varepsilon I
    R_{k+1} = \beta R_k + G_k^\top G_k \text{ from } R_0 = \varepsilon I
    X_{k+1} = X_k - \eta_k L_{k+1}^{-1/4} G_k R_{k+1}^{-1/4}
  `,
  parameters: { eta: ['schedule', 'eta'], beta: ['scalar', 'beta', '[0, inf)'], eps: ['scalar', 'eps', '[0, inf)'] },

  init({ space, oracle, streams }, { eta: stepSize, beta: decay, eps: epsilon }) {
    const { field } = space.coordinates;
    const { add, identity, multiply, scale, transpose } = matrices(field);
    const root = field.div(field.of(-1), field.of(4));
    const stream = streams.of('sample');
    const grad = space.zeros();
    const shapes = oracle.matrixShapes;
    const left = shapes.map(([rows]) => scale(epsilon, identity(rows)));
    const right = shapes.map(([, columns]) => scale(epsilon, identity(columns)));
    return (x, k) => {
      oracle.sample(x, grad, stream);
      const steps = matricesIn(space, shapes, grad).map((G, i) => {
        left[i] = add(scale(decay, left[i]), multiply(G, transpose(G)));
        right[i] = add(scale(decay, right[i]), multiply(transpose(G), G));
        return multiply(multiply(symmetricPower(field, left[i], root), G), symmetricPower(field, right[i], root));
      });
      putMatrices(space, grad, steps);
      space.subtractScaled(x, stepSize(k), grad);
    };
  },
});
