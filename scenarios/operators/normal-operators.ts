/** Linear operators that scale and rotate orthogonal planes. They include the gradient fields of bilinear games. */

import { scenario } from 'boundlab/define';
import { type Constants, list, type Operator, positive, real, record, type ScenarioProblem } from 'boundlab/functions';
import { PLANES } from '../shared/formulas.ts';
import {
  type InvariantPlane,
  largestModulus,
  leastInverse,
  leastReal,
  normalOperator,
} from '../shared/functions/normalOperator.ts';

const plane = record({ real: positive(0.05, 5), imaginary: real(-5, 5) }, {});
const point = record({ u: real(-10, 10), v: real(-10, 10) }, {});

interface Point {
  readonly u: number;
  readonly v: number;
}

const flat = (points: readonly Point[]): number[] => points.flatMap(({ u, v }) => [u, v]);

/** Builds the problem of a normal operator with its zero at 0, and adds its Lipschitz constant. */
function aboutOrigin(
  planes: readonly InvariantPlane[],
  start: readonly Point[],
  constants: Constants,
): ScenarioProblem {
  const center = planes.flatMap(() => [0, 0]);
  return {
    dim: center.length,
    start: flat(start),
    minimizer: center,
    operators: { A: normalOperator(planes, center) },
    constants: { ...constants, L: largestModulus(planes) },
  };
}

/**
 * A linear operator that multiplies each of the `planes` by a complex number z with a positive real part, as in a
 * bilinearly coupled saddle problem. It has `mu = min Re(z)`, `L = max |z|`, and the cocoercivity constant
 * `min Re(z)/|z|^2`.
 * @experimental
 */
export const stronglyMonotoneField = scenario({
  title: 'Scaling and rotation, plane by plane',
  formula: `A(z)_j = planes_j*z_j; ${PLANES}`,
  satisfies: ['strongly-monotone(mu)@A', 'lipschitz-operator(L)@A', 'cocoercive(beta)@A', 'resolvable@A', 'zero'],
  instance: record({ planes: list('m', plane), start: list('m', point) }, { m: [1, 4] }),

  build({ planes, start }) {
    return aboutOrigin(planes, start, { mu: leastReal(planes), beta: leastInverse(planes) });
  },
});

/**
 * The operator of the bilinear games `min_u max_v w*u*v`, with one of the `speeds` w in each plane. It is monotone with
 * `<A(x), x> = 0`, the worst case for forward steps, and `L = max |w|`.
 * @experimental
 */
export const rotationField = scenario({
  title: 'Rotation field of a bilinear game',
  formula: `A(z)_j = i*speeds_j*z_j; ${PLANES}`,
  satisfies: ['monotone@A', 'lipschitz-operator(L)@A', 'resolvable@A', 'zero'],
  instance: record({ speeds: list('m', positive(0.05, 5)), start: list('m', point) }, { m: [1, 4] }),

  build({ speeds, start }) {
    return aboutOrigin(
      speeds.map((imaginary) => ({ real: 0, imaginary })),
      start,
      {},
    );
  },
});

/**
 * Two operators A (`first`) and B (`second`) that multiply each plane by a complex number, about a common zero
 * `center`. It certifies the strong monotonicity of A and the cocoercivity of B.
 * @experimental
 */
export const normalPair = scenario({
  title: 'Two operators that scale and rotate',
  formula: `A(z)_j = first_j*(z_j - center_j), B(z)_j = second_j*(z_j - center_j); ${PLANES}`,
  satisfies: ['strongly-monotone(mu)@A', 'cocoercive(beta)@B', 'resolvable@A', 'resolvable@B', 'zero'],
  instance: record(
    {
      first: list('m', plane),
      second: list('m', plane),
      center: list('m', point),
      start: list('m', point),
    },
    { m: [1, 4] },
  ),

  build({ first, second, center, start }) {
    return {
      dim: 2 * first.length,
      start: flat(start),
      minimizer: flat(center),
      operators: { A: normalOperator(first, flat(center)), B: normalOperator(second, flat(center)) },
      constants: { mu: leastReal(first), beta: leastInverse(second) },
    };
  },
});

/**
 * An operator A like {@link stronglyMonotoneField}, and an operator B like {@link rotationField}, with the same zero.
 * It certifies the strong monotonicity of A and the Lipschitz constant of B.
 * @experimental
 */
export const gamePair = scenario({
  title: 'A rotation field and a strongly monotone operator',
  formula: `A(z)_j = planes_j*z_j, B(z)_j = i*speeds_j*z_j; ${PLANES}`,
  satisfies: [
    'strongly-monotone(mu)@A',
    'monotone@B',
    'lipschitz-operator(L)@B',
    'resolvable@A',
    'resolvable@B',
    'zero',
  ],
  instance: record(
    { planes: list('m', plane), speeds: list('m', positive(0.05, 5)), start: list('m', point) },
    { m: [1, 4] },
  ),

  build({ planes, speeds, start }) {
    const rotations = speeds.map((imaginary) => ({ real: 0, imaginary }));
    const center = flat(start).map(() => 0);
    return {
      dim: center.length,
      start: flat(start),
      minimizer: center,
      operators: { A: normalOperator(planes, center), B: normalOperator(rotations, center) },
      constants: { mu: leastReal(planes), L: largestModulus(rotations) },
    };
  },
});

/**
 * A linear operator that multiplies each of the `planes` by any complex number. It gives counterexamples to theorems
 * from which monotonicity is dropped.
 * @experimental
 */
export const linearField = scenario({
  title: 'Expansion and rotation, plane by plane',
  formula: `A(z)_j = planes_j*z_j; ${PLANES}`,
  satisfies: ['lipschitz-operator(L)@A', 'resolvable@A', 'zero'],
  instance: record(
    { planes: list('m', record({ real: real(-5, 5), imaginary: real(-5, 5) }, {})), start: list('m', point) },
    { m: [1, 4] },
  ),

  build({ planes, start }) {
    return aboutOrigin(planes, start, {});
  },
});

/**
 * The operator of the game `min_u max_v coupling*<u, v>`, with its zero at 0. For alternating methods, use
 * {@link bilinearPlayers}.
 * @experimental
 */
export const bilinearGame = scenario({
  title: 'Bilinear game',
  formula: 'A(u, v) = coupling*(v, -u) for each pair (u, v) = (x_{2j-1}, x_{2j})',
  satisfies: ['skew(b)@A', 'monotone@A', 'lipschitz-operator(L)@A', 'resolvable@A', 'zero'],
  instance: record({ coupling: positive(0.05, 5), start: list('m', point) }, { m: [1, 4] }),

  build({ coupling, start }) {
    return aboutOrigin(
      start.map(() => ({ real: 0, imaginary: -coupling })),
      start,
      { b: coupling },
    );
  },
});

/**
 * {@link bilinearGame} with one operator for each player: `A = (coupling*v, 0)` and `B = (0, -coupling*u)`.
 * @experimental
 */
export const bilinearPlayers = scenario({
  title: 'Bilinear game, one operator for each player',
  formula: 'A(u, v) = (coupling*v, 0), B(u, v) = (0, -coupling*u) for each pair (u, v) = (x_{2j-1}, x_{2j})',
  satisfies: ['players(b)', 'zero'],
  instance: record({ coupling: positive(0.05, 5), start: list('m', point) }, { m: [1, 4] }),

  build({ coupling, start }) {
    /** Sets one player's coordinates to `factor` times those of the other player. */
    const side = (own: 0 | 1, factor: number): Operator => ({
      apply: (A, x, out) =>
        out.forEach((_, i) => {
          out[i] = i % 2 === own ? A.mul(A.of(factor), x[own === 0 ? i + 1 : i - 1]) : A.of(0);
        }),
    });
    return {
      dim: 2 * start.length,
      start: flat(start),
      minimizer: start.flatMap(() => [0, 0]),
      operators: { A: side(0, coupling), B: side(1, -coupling) },
      constants: { b: coupling },
    };
  },
});
