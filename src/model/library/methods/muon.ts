/** Muon, which orthogonalizes the momentum of each weight matrix. */

import { matricesIn, putMatrices } from '../../../numerics/spaces/blocks.ts';
import { type SquareMatrix as Matrix, matrices } from '../../../numerics/spaces/matrices.ts';
import { newtonSchulz } from '../../../numerics/spaces/newtonSchulz.ts';
import { polarFactor } from '../../../numerics/spaces/singularValues.ts';
import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import type { MethodContext, Schedule, Step } from '../../definitions/methodContext.ts';
import { method } from '../../simulation/define/defineMethod.ts';
import { MATRIX_GRADIENT, pseudocode } from '../pseudocode.ts';

const muonParameters = {
  eta: ['schedule', 'eta'],
  /** The weight of the old momentum in the moving average. */
  beta: ['scalar', '0', '[0, 1]'],
  /** Decoupled weight decay. Its unit is an inverse distance, since eta is a length. */
  lambda: ['scalar', '0', '(-inf, inf)'],
} as const;

const MOMENTUM = String.raw`${MATRIX_GRADIENT}
  M_{k+1} = \beta M_k + (1 - \beta) G_k \text{ from } M_0 = 0`;

const NEWTON_SCHULZ = String.raw`Y \gets Y/\|Y\|_F
  \mathrm{iterations} \text{ times: } Y \gets \mathrm{first} Y + \mathrm{third} Y Y^\top Y + \mathrm{fifth} Y (Y^\top Y)^2`;

/** Returns a function that overwrites each weight matrix M in a vector with -orthogonal(M), the descent direction. */
function orthogonalized({ space, oracle }: MethodContext, orthogonal: (m: Matrix) => Matrix): (m: Vector) => void {
  const shapes = oracle.matrixShapes;
  const minus = space.scalar.of(-1);
  return (m) => {
    putMatrices(space, m, matricesIn(space, shapes, m).map(orthogonal));
    space.scale(m, minus);
  };
}

/** Builds the step `M+ = beta*M + (1 - beta)*G` and `X+ = (1 - eta*lambda)*X - eta*orthogonal(M+)`, from M = 0. */
function muonStep(
  context: MethodContext,
  { eta: stepSize, beta, lambda }: { eta: Schedule; beta: Scalar; lambda: Scalar },
  orthogonal: (m: Matrix) => Matrix,
): Step {
  const { space, oracle, streams } = context;
  const { scalar } = space;
  const direct = orthogonalized(context, orthogonal);
  const stream = streams.of('sample');
  const gradient = space.zeros();
  const momentum = space.zeros();
  const direction = space.zeros();
  const one = scalar.of(1);
  const gradientWeight = scalar.sub(one, beta);
  return (x, k) => {
    oracle.sample(x, gradient, stream);
    space.mix(momentum, beta, gradient, gradientWeight);
    space.copy(direction, momentum);
    direct(direction);
    const eta = stepSize(k);
    space.mix(x, scalar.sub(one, scalar.mul(eta, lambda)), direction, eta);
  };
}

/**
 * Muon with the exact polar factor: `X+ = (1 - eta*lambda)*X - eta*U*V^T` for each matrix X, where `U*S*V^T` is the SVD
 * of its momentum.
 * The formulas are pseudocode.
 * Parameters: `eta` (step size), `beta` (momentum; default `0`), `lambda` (weight decay; default `0`).
 *
 * @experimental
 * @see Jordan and others (2024), "Muon: an optimizer for hidden layers in neural networks".
 */
export const muon = method({
  title: 'Muon, exact',
  latex: pseudocode`
    ${MOMENTUM}
    U S V^\top = M_{k+1} \text{, the singular value decomposition}
    X_{k+1} = (1 - \eta_k \lambda) X_k - \eta_k U V^\top
  `,
  parameters: muonParameters,

  init(context, parameters) {
    const { field } = context.space.coordinates;
    return muonStep(context, parameters, (m) => polarFactor(field, m));
  },
});

const newtonSchulzParameters = {
  iterations: ['integer', '5', '[0, inf)'],
  first: ['scalar', '3.4445', '(-inf, inf)'],
  third: ['scalar', '-4.775', '(-inf, inf)'],
  fifth: ['scalar', '2.0315', '(-inf, inf)'],
} as const;

/**
 * Muon with Newton-Schulz steps `Y+ = first*Y + third*Y*Y^T*Y + fifth*Y*(Y^T*Y)^2`, from the momentum divided by its
 * Frobenius norm. The default coefficients move all singular values near 1. With 1.5, -0.5 and 0, the steps converge to
 * the polar factor. The formulas are pseudocode.
 * Parameters: `eta` (step size), `beta` (momentum; default `0`), `lambda` (weight decay; default `0`), `iterations`
 * (number of Newton-Schulz steps; default `5`), `first` (linear coefficient; default `3.4445`), `third` (cubic
 * coefficient; default `-4.775`), `fifth` (quintic coefficient; default `2.0315`).
 *
 * @experimental
 * @see Jordan and others (2024), "Muon: an optimizer for hidden layers in neural networks".
 */
export const newtonSchulzMuon = method({
  title: 'Muon, Newton-Schulz steps',
  latex: pseudocode`
    ${MOMENTUM}
    Y = M_{k+1}
    ${NEWTON_SCHULZ}
    X_{k+1} = (1 - \eta_k \lambda) X_k - \eta_k Y
  `,
  parameters: { ...muonParameters, ...newtonSchulzParameters },

  init(context, parameters) {
    const { field } = context.space.coordinates;
    return muonStep(context, parameters, (m) => newtonSchulz(field, m, parameters));
  },
});

/**
 * Muon as PyTorch implements it. The Newton-Schulz steps are applied to `past*M + current*G`, which by default is
 * Nesterov momentum, and the update of a tall matrix is multiplied by `sqrt(rows/columns)`.
 * The formulas are pseudocode.
 * Parameters: `eta` (step size), `beta` (momentum), `lambda` (weight decay; default `0`), `iterations` (number of
 * Newton-Schulz steps; default `5`), `first` (linear coefficient; default `3.4445`), `third` (cubic coefficient;
 * default `-4.775`), `fifth` (quintic coefficient; default `2.0315`), `past` (weight of the momentum M; default
 * `beta`), `current` (weight of the gradient G; default `1 - beta`).
 *
 * @experimental
 * @see Jordan and others (2024), "Muon: an optimizer for hidden layers in neural networks".
 */
export const nesterovMuon = method({
  title: 'Muon, Nesterov momentum',
  latex: pseudocode`
    ${MOMENTUM}
    Y = \mathrm{past}_k M_{k+1} + \mathrm{current}_k G_k
    ${NEWTON_SCHULZ}
    X_{k+1} = (1 - \eta_k \lambda) X_k - \eta_k \sqrt{\max\{1, \text{rows}/\text{columns}\}} Y
  `,
  parameters: {
    ...muonParameters,
    ...newtonSchulzParameters,
    beta: ['scalar', 'beta', '[0, 1]'],
    past: ['schedule', 'beta'],
    current: ['schedule', '1 - beta'],
  },

  init(context, { eta, beta, lambda, past, current, ...coefficients }) {
    const { space, oracle, streams } = context;
    const { field } = space.coordinates;
    const { scale } = matrices(field);
    const stream = streams.of('sample');
    const gradient = space.zeros();
    const momentum = space.zeros();
    const direction = space.zeros();
    const one = field.of(1);
    const direct = orthogonalized(context, (m) => {
      const rows = m.length;
      const columns = m[0].length;
      const aspect = field.div(field.of(Math.max(rows, columns)), field.of(columns));
      return scale(field.sqrt(aspect), newtonSchulz(field, m, coefficients));
    });
    return (x, k) => {
      oracle.sample(x, gradient, stream);
      space.mix(momentum, beta, gradient, field.sub(one, beta));
      space.copy(direction, momentum);
      space.mix(direction, past(k), gradient, current(k));
      direct(direction);
      space.mix(x, field.sub(one, field.mul(eta(k), lambda)), direction, eta(k));
    };
  },
});
