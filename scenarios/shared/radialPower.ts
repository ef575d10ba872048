/** The function `weight*|x|^(1 + nu)/(1 + nu)`, whose gradient is Hölder continuous. */

import { generic, list, type Objective, positive, real, record, type Scalar, safelyAbove } from 'boundlab/functions';
import { pow } from 'boundlab/math';

interface RadialPower {
  readonly dim: number;
  readonly start: readonly number[];
  readonly objective: Objective;
  readonly constants: { readonly L: number; readonly nu: number };
}

/** The map x -> |x|^(nu - 1)*x has the Hölder constant 2^(1 - nu), which it attains at y = -x. */
export function radialPower(weight: number, nu: number, start: readonly number[]): RadialPower {
  const objective = generic(start.length, (A) => {
    const exponent = A.add(A.of(1), A.of(nu));
    const square = (x: readonly Scalar[]): Scalar => x.reduce((sum, xi) => A.add(sum, A.mul(xi, xi)), A.of(0));
    return {
      value: (x) => A.div(A.mul(A.of(weight), A.pow(A.sqrt(square(x)), exponent)), exponent),
      gradient(x, out) {
        const norm = A.sqrt(square(x));
        const isZero = A.compare(norm, A.of(0)) === 0;
        const factor = isZero ? norm : A.div(A.mul(A.of(weight), A.pow(norm, A.of(nu))), norm);
        for (const [i, xi] of x.entries()) out[i] = A.mul(factor, xi);
      },
    };
  });
  return { dim: start.length, start, objective, constants: { L: safelyAbove(Math.abs(weight) * pow(2, 1 - nu)), nu } };
}

export const radialInstance = record(
  { weight: positive(0.1, 10), nu: real(0.1, 1), start: list('d', real(-4, 4)) },
  { d: [1, 4] },
);
