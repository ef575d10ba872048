import { matricesIn, putMatrices } from '../../numerics/spaces/blocks.js';
import { type SquareMatrix as Matrix, matrices } from '../../numerics/spaces/matrices.js';
import { polarFactor } from '../../numerics/spaces/singularValues.js';
import type { Vector } from '../../numerics/spaces/space.js';
import { type MethodContext, method } from '../../simulation/method.js';
import { directedParameters, directionalMethod } from './directed.js';

/** Each matrix of a point becomes minus an orthogonal one near it. */
function orthogonalized({ space, oracle }: MethodContext, orthogonal: (m: Matrix) => Matrix): (m: Vector) => void {
  const shapes = oracle.matrixShapes;
  const minus = space.scalar.of(-1);
  return (m) => {
    putMatrices(space, m, matricesIn(space, shapes, m).map(orthogonal));
    space.scale(m, minus);
  };
}

/**
 * Muon with the polar factor U V' of each matrix M = U S V', which its Newton-Schulz steps stand for.
 *
 * source  Jordan et al., Muon: an optimizer for hidden layers in neural networks, 2024
 */
export const muon = method({
  title: 'Muon, exact',
  latex:
    'X_{k+1} = (1 - \\eta_k\\lambda) X_k - \\eta_k U V^\\top,\\; U S V^\\top = M_k = \\beta M_{k-1} + (1 - \\beta) G_k',
  parameters: directedParameters,

  init(context, parameters) {
    const { field } = context.space.coordinates;
    const direct = orthogonalized(context, (m) => polarFactor(field, m));
    return directionalMethod(context, parameters, 'zero', direct);
  },
});

/**
 * Muon as it is run: a few steps Y <- a Y + b Y Y'Y + c Y (Y'Y)^2 from Y = M / ||M||_F move all singular values near 1. The
 * coefficients are those of the common implementation; with a = 1.5, b = -0.5, c = 0 the steps converge to the polar factor.
 */
export const newtonSchulzMuon = method({
  title: 'Muon, Newton-Schulz steps',
  latex:
    'X_{k+1} = (1 - \\eta_k\\lambda) X_k - \\eta_k Y_k,\\; Y \\leftarrow a Y + b Y Y^\\top Y + c Y (Y^\\top Y)^2\\;\\text{from}\\; M_k / \\|M_k\\|_F',
  parameters: {
    ...directedParameters,
    iterations: ['integer', '5'],
    first: ['scalar', '3.4445'],
    third: ['scalar', '-4.775'],
    fifth: ['scalar', '2.0315'],
  },

  init(context, { iterations, first, third, fifth, ...parameters }) {
    const { field } = context.space.coordinates;
    const { add, multiply, norm, scale, transpose } = matrices(field);
    const direct = orthogonalized(context, (m) => {
      const length = norm(m);
      if (field.compare(length, field.of(0)) === 0) return m;
      let Y = scale(field.div(field.of(1), length), m);
      for (let i = 0; i < iterations; i++) {
        const cubic = multiply(Y, multiply(transpose(Y), Y));
        const quintic = multiply(cubic, multiply(transpose(Y), Y));
        Y = add(scale(first, Y), add(scale(third, cubic), scale(fifth, quintic)));
      }
      return Y;
    });
    return directionalMethod(context, parameters, 'zero', direct);
  },
});
