import { scenario } from 'boundlab/define';
import { boxSet, filter, largestCurvature, lengthOf, list, real, record, safelyAbove, table } from 'boundlab/functions';
import { phaseRetrieval } from '../shared/functions/phaseRetrieval.ts';

/** Half the side of the box that signal and start lie in. */
const SIDE = 3;

/**
 * `f(x) = mean_i |<a_i, x>^2 - <a_i, signal>^2|` for the `rows` a_i, on the box `|x_j| <= 3`. It is weakly convex with
 * `2*lambda_max(mean_i a_i*a_i^T)`, and `G = 6*sqrt(d)*mean_i |a_i|^2`.
 *
 * @experimental
 * @see Davis and Drusvyatskiy (2019), arXiv:1803.06523.
 */
export const robustPhaseRetrieval = scenario({
  title: 'Robust phase retrieval',
  formula: `f(x) = mean_i |<rows_i, x>^2 - <rows_i, signal>^2| for |x_j| <= ${SIDE}`,
  satisfies: ['weakly-convex(rho)', 'lipschitz(G)@set', 'constrained'],
  instance: filter(
    record(
      {
        rows: table('n', 'd', real(-2, 2)),
        signal: list('d', real(-SIDE, SIDE)),
        start: list('d', real(-SIDE, SIDE)),
      },
      { n: [1, 8], d: [1, 4] },
    ),
    'a row that is not zero',
    ({ rows }) => rows.some((row) => Math.hypot(...row) > 0),
  ),

  build({ rows, signal, start }) {
    const rho =
      2 *
      largestCurvature(
        rows,
        rows.map(() => 1 / rows.length),
      );
    const squares = rows.reduce((sum, row) => sum + lengthOf(row) ** 2, 0) / rows.length;
    const ends = signal.map(() => SIDE);
    return {
      dim: signal.length,
      start,
      minimizer: signal,
      minimum: 0,
      objective: phaseRetrieval(rows, signal),
      proximal: boxSet(
        ends.map((end) => -end),
        ends,
      ),
      constants: { rho: safelyAbove(rho), G: safelyAbove(2 * Math.sqrt(signal.length) * SIDE * squares) },
    };
  },
});
