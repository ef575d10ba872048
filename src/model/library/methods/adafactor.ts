/** Adafactor: RMSProp with a rank-one estimate of each matrix's second moments. */

import { matricesIn, putMatrices } from '../../../numerics/spaces/blocks.ts';
import { type SquareMatrix as Matrix, matrices } from '../../../numerics/spaces/matrices.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import { method } from '../../simulation/define/defineMethod.ts';
import { MATRIX_GRADIENT, pseudocode } from '../pseudocode.ts';

/**
 * Adafactor. It averages `G^2 + eps1` with the decay `1 - (k + 1)^(-power)`, and replaces the average V by the rank-one
 * matrix with the same row and column sums. The update `G/sqrt(V)` is clipped to a root mean square (RMS) of `clip`,
 * and multiplied by `eta*max(eps2, RMS(X))`. This version stores all of V, whose row and column sums equal the averages
 * that the paper stores. The formulas are pseudocode.
 * Parameters: `eta` (step size, in the paper `min(0.01, 1/sqrt(k + 1))`), `lambda` (weight decay; default `0`), `power`
 * (exponent of the decay; default `0.8`), `clip` (largest RMS of an update; default `1`), `eps1` (regularizer of V;
 * default `1e-30`), `eps2` (smallest scale of the weights; default `0.001`), `factored` (0 keeps the full V; default
 * `1`), `relative` (0 omits the factor `max(eps2, RMS(X))`; default `1`).
 *
 * @experimental
 * @see Shazeer and Stern (2018), "Adafactor: adaptive learning rates with sublinear memory cost".
 */
export const adafactor = method({
  title: 'Adafactor',
  latex: pseudocode`
    ${MATRIX_GRADIENT}
    w_k = (k + 1)^{-\mathrm{power}}
    V_{k+1} = (1 - w_k) V_k + w_k (G_k^2 + \mathrm{eps}_1) \text{ in each entry}
    F_k \text{: the matrix of rank one with the row and column sums of } V_{k+1} \text{, or } V_{k+1} \text{ if } \mathrm{factored} = 0
    U_k = G_k/\sqrt{F_k}
    s_k = \max\{\mathrm{eps}_2, \operatorname{RMS}(X_k)\} \text{, or } 1 \text{ if } \mathrm{relative} = 0
    X_{k+1} = (1 - \eta_k \lambda) X_k - \eta_k s_k U_k/\max\{1, \operatorname{RMS}(U_k)/\mathrm{clip}\}
  `,
  parameters: {
    eta: ['schedule', 'eta'],
    lambda: ['scalar', '0', '(-inf, inf)'],
    power: ['scalar', '0.8', '[0, inf)'],
    clip: ['scalar', '1', '(0, inf)'],
    eps1: ['scalar', '1e-30', '[0, inf)'],
    eps2: ['scalar', '0.001', '[0, inf)'],
    factored: ['integer', '1', '[0, 1]'],
    relative: ['integer', '1', '[0, 1]'],
  },

  init({ space, oracle, streams }, { eta, lambda, power, clip, eps1, eps2, factored, relative }) {
    const { field: A } = space.coordinates;
    const { norm, outer, scale, sumVectors, transpose } = matrices(A);
    const one = A.of(1);
    const larger = (a: Scalar, b: Scalar): Scalar => (A.compare(a, b) > 0 ? a : b);
    const rms = (M: Matrix): Scalar => A.div(norm(M), A.sqrt(A.of(M.length * M[0].length)));
    const rankOne = (V: Matrix): Matrix => {
      const rowSums = sumVectors(transpose(V));
      const total = rowSums.reduce((sum, row) => A.add(sum, row));
      return scale(A.div(one, total), outer(rowSums, sumVectors(V)));
    };
    const stream = streams.of('sample');
    const gradient = space.zeros();
    const shapes = oracle.matrixShapes;
    const squares = matricesIn(space, shapes, space.zeros());
    return (x, k) => {
      oracle.sample(x, gradient, stream);
      const weight = A.div(one, A.pow(A.of(k + 1), power));
      const average = (old: Scalar, g: Scalar): Scalar =>
        A.add(A.mul(A.sub(one, weight), old), A.mul(weight, A.add(A.mul(g, g), eps1)));
      const weights = matricesIn(space, shapes, x);
      const updates = matricesIn(space, shapes, gradient).map((G, i) => {
        squares[i] = G.map((row, r) => row.map((g, c) => average(squares[i][r][c], g)));
        const V = factored ? rankOne(squares[i]) : squares[i];
        const U = G.map((row, r) => row.map((g, c) => A.div(g, A.sqrt(V[r][c]))));
        const size = relative ? larger(eps2, rms(weights[i])) : one;
        return scale(A.div(size, larger(one, A.div(rms(U), clip))), U);
      });
      putMatrices(space, gradient, updates);
      space.scale(x, A.sub(one, A.mul(eta(k), lambda)));
      space.subtractScaled(x, eta(k), gradient);
    };
  },
});
