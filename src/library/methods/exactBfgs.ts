import type { Scalar, Vector } from '../../numerics/spaces/space.js';
import { method } from '../../simulation/method.js';

/**
 * BFGS with exact line search: `x+ = x - t*H*∇f(x)`, from `H_0 = I/L`. It stores all pairs of steps and gradient differences
 * instead of H.
 * Parameter: `L` (smoothness constant).
 *
 * @see Nocedal and Wright (2006), "Numerical optimization".
 */
export const exactBfgs = method({
  title: 'BFGS with exact line search',
  latex:
    'x_{k+1} = x_k - t_k H_k \\nabla f(x_k),\\; H_{k+1} = (I - \\frac{s y^\\top}{s^\\top y}) H_k (I - \\frac{y s^\\top}{s^\\top y}) + \\frac{s s^\\top}{s^\\top y}',
  parameters: { L: ['scalar', 'L'] },
  init({ space, oracle }, { L }) {
    const { of, div, sub, compare } = space.scalar;
    const pairs: { s: Vector; y: Vector; sy: Scalar }[] = [];
    const [gradient, direction] = [space.zeros(), space.zeros()];
    /** Multiplies `direction` in place by the matrix H that the first `count` pairs define (the two-loop recursion). */
    const timesH = (count: number): void => {
      if (count === 0) {
        space.scale(direction, div(of(1), L));
        return;
      }
      const { s, y, sy } = pairs[count - 1];
      const along = div(space.dot(s, direction), sy);
      space.subtractScaled(direction, along, y);
      timesH(count - 1);
      space.subtractScaled(direction, sub(div(space.dot(y, direction), sy), along), s);
    };
    return (x) => {
      const [s, y] = [space.zeros(), space.zeros()];
      oracle.gradient(x, gradient);
      space.copy(direction, gradient);
      timesH(pairs.length);
      space.subtractScaled(s, oracle.exactLineSearch(x, direction), direction);
      space.subtractScaled(x, of(-1), s);
      oracle.gradient(x, y);
      space.subtractScaled(y, of(1), gradient);
      const sy = space.dot(s, y);
      if (compare(sy, of(0)) > 0) pairs.push({ s, y, sy });
    };
  },
});
