/**
 * Test problems that realize the worst cases over convex quadratics.
 *
 * `shape` lists the fields of an instance. Random instances are small (`generated`, `FEW`), but the large ones that a
 * worst-case computation constructs are accepted too (`accepted`, `MANY`); see wide.ts.
 */

import { scenario } from 'boundlab/define';
import { diagonalQuadratic, filter, generatedAs, list, real, record } from 'boundlab/functions';
import { accepted, FEW, type Fields, generated, type Lengths, MANY, MAX_MAGNITUDE } from './shared/wide.ts';

const shape = ({ constant, vector }: Fields, maxCurvature: number, { d }: Lengths) =>
  filter(
    record({ L: constant, spectrum: list('d', real(0, maxCurvature)), start: vector }, { d }),
    'curvatures of at most L',
    ({ L, spectrum }) => spectrum.every((lambda) => lambda <= L),
  );

/** A diagonal quadratic with eigenvalues in [0, L], and the minimum 0 at 0. @experimental */
export const convexQuadratic = scenario({
  title: 'Quadratic with curvatures between 0 and L',
  formula: 'f(x) = sum_i spectrum_i*x_i^2/2',
  satisfies: ['convex', 'smooth(L)', 'minimizer', 'quadratic'],
  instance: generatedAs(shape(generated, 10, FEW), shape(accepted, MAX_MAGNITUDE, MANY)),

  build({ L, spectrum, start }) {
    return {
      dim: start.length,
      start,
      minimizer: start.map(() => 0),
      minimum: 0,
      objective: diagonalQuadratic(spectrum),
      hessian: (A, v, out) => spectrum.forEach((lambda, i) => (out[i] = A.mul(A.of(lambda), v[i]))),
      constants: { L },
    };
  },
});
