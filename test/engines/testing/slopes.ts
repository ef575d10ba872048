import { measure } from '../../../src/model/simulation/define/defineMeasure.ts';
import type { Scalar, Scalars } from '../../../src/numerics/spaces/space.ts';

/** Defines a non-Euclidean norm of the gradient, by combining the absolute partial derivatives. */
export const slopes = (latex: string, joined: (scalar: Scalars, all: Scalar, slope: Scalar) => Scalar) =>
  measure({
    title: 'size of the partial derivatives',
    symbol: 'slopes',
    dimension: 'F/X',
    latex,
    start({ oracle, space }) {
      const { scalar, coordinates } = space;
      const grad = space.zeros();
      return (x) => {
        oracle.gradient(x, grad);
        const sizes = coordinates.read(grad).map((g) => scalar.neg(scalar.min(g, scalar.neg(g))));
        return sizes.reduce((all, size) => joined(scalar, all, size), scalar.of(0));
      };
    },
  });
