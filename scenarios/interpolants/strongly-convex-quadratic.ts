/**
 * Test problems that realize the worst cases over strongly convex quadratics.
 *
 * `shape` lists the fields of an instance. Random instances are small (`generated`, `FEW`), but the large ones that a
 * worst-case computation constructs are accepted too (`accepted`, `MANY`); see wide.ts.
 */

import { scenario } from 'boundlab/define';
import { diagonalQuadratic, filter, generatedAs, list, positive, record } from 'boundlab/functions';
import { accepted, FEW, type Fields, generated, type Lengths, MANY } from './shared/wide.ts';

const shape = ({ constant, vector }: Fields, spectrum: typeof vector, { d }: Lengths) =>
  filter(
    record({ mu: constant, L: constant, spectrum, start: vector }, { d }),
    'curvatures between mu and L',
    ({ mu, L, spectrum: all }) => all.every((lambda) => mu <= lambda && lambda <= L),
  );

/**
 * A diagonal quadratic with eigenvalues in [mu, L], which need not include the ends. These functions include the worst
 * cases over quadratics.
 * @experimental
 */
export const stronglyConvexQuadratic = scenario({
  title: 'Quadratic with curvatures between mu and L',
  formula: 'f(x) = sum_i spectrum_i*x_i^2/2',
  satisfies: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'quadratic'],
  instance: generatedAs(
    shape(generated, list('d', positive(0.1, 10)), FEW),
    shape(accepted, list('d', accepted.constant), MANY),
  ),

  build({ mu, L, spectrum, start }) {
    return {
      dim: start.length,
      start,
      minimizer: start.map(() => 0),
      minimum: 0,
      objective: diagonalQuadratic(spectrum),
      hessian: (A, v, out) => spectrum.forEach((lambda, i) => (out[i] = A.mul(A.of(lambda), v[i]))),
      constants: { mu, L },
    };
  },
});
