/** Strongly convex online losses whose coordinates have different scales. */

import { scenario } from 'boundlab/define';
import { boxSet, type Field, type Losses, record, type Scalar, safelyAbove } from 'boundlab/functions';
import { dimension, spread, weightsOf } from '../large/shared/sizes.ts';
import { normBound } from '../products/terms.ts';

const target = (round: number): number => (round % 2 === 0 ? -1 : 1);

function weightedSquares(weights: readonly number[]): Losses {
  const weightedSum = (A: Field, term: (j: number) => Scalar): Scalar =>
    weights.reduce((total, c, j) => A.add(total, A.mul(A.of(c / 2), term(j))), A.of(0));
  return {
    value(A, t, x) {
      const errors = weights.map((_, j) => A.sub(x[j], A.of(target(t))));
      return weightedSum(A, (j) => A.mul(errors[j], errors[j]));
    },
    gradient(A, t, x, out) {
      for (let j = 0; j < weights.length; j++) out[j] = A.mul(A.of(weights[j]), A.sub(x[j], A.of(target(t))));
    },
    // The best decision is the mean target: 0 after an even number of rounds, and otherwise -1/rounds.
    best(A, rounds) {
      const gain = rounds % 2 === 0 ? A.of(0) : A.div(A.of(1), A.of(rounds));
      return weightedSum(A, () => A.sub(A.of(rounds), gain));
    },
  };
}

/**
 * Squared losses on `[-1, 1]^d` with curvatures from 1 down to mu = 1/kappa, from the corner (1, ..., 1). @experimental
 */
export const unevenSquares = scenario({
  title: 'Squared losses with uneven scales',
  formula:
    'the losses sum_j c_j*(x_j + 1)^2/2 and sum_j c_j*(x_j - 1)^2/2 alternate, for |x_j| <= 1; c_j log-spaced in [1/kappa, 1]',
  satisfies: [
    'online-losses',
    'strongly-convex-losses(mu)',
    'box(Dinf)',
    'bounded-set(diam)',
    'lipschitz-losses(G)',
    'coordinate-lipschitz-losses(Ginf)',
  ],
  experimentOnly: true,
  instance: record({ d: dimension, kappa: spread }),

  build({ d, kappa }) {
    const weights = weightsOf(d, kappa);
    const corner = (sign: number): number[] => weights.map(() => sign);
    return {
      dim: d,
      start: corner(1),
      proximal: boxSet(corner(-1), corner(1)),
      losses: weightedSquares(weights),
      constants: {
        mu: weights[d - 1],
        Dinf: 2,
        diam: safelyAbove(2 * Math.sqrt(d)),
        G: 2 * normBound(weights),
        Ginf: 2,
      },
    };
  },
});
