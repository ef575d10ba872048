import { scenario } from 'boundlab/define';
import { lengthOf, maxOfAffineObjective, positive, real, record } from 'boundlab/functions';

/**
 * `f(x) = weight*max(0, a*x_1 + b*|x_2|)` with a = `cosine` and `a^2 + b^2 = 1`. It starts on the kink `x_2 = 0`, where
 * a subgradient points mostly sideways. Random initial points are never on a kink.
 * @experimental
 */
export const ridge = scenario({
  title: 'Piecewise linear function, started on a kink',
  formula: 'f(x) = weight*max(0, cosine*x_1 + sqrt(1 - cosine^2)*|x_2|)',
  satisfies: ['convex', 'lipschitz(G)', 'minimizer'],
  instance: record({ weight: positive(1, 100), cosine: real(0.05, 0.45), start: positive(0.1, 10) }),

  build({ weight, cosine, start }) {
    const a = weight * cosine;
    const b = weight * Math.sqrt(1 - cosine * cosine);
    const slopes = [
      [a, b],
      [a, -b],
      [0, 0],
    ];
    return {
      dim: 2,
      start: [start, 0],
      minimizer: [0, 0],
      minimum: 0,
      objective: maxOfAffineObjective(slopes, [0, 0, 0]),
      constants: { G: lengthOf(slopes[0]) },
    };
  },
});
