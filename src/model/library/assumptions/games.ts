/**
 * Assumptions on the operators of bilinear games.
 *
 * `axis` is the part of a problem that an assumption is about. The constant b is 'exact' because the equations need its
 * true value, and not just an upper or a lower bound.
 */

import { assumption } from '../../problems/assumption.ts';

export const skew = assumption({
  axis: 'objective',
  definition: 'Skew-symmetric operator of a bilinear game with coupling b.',
  holds: ['<A(x) - A(y), x - y> = 0', '|A(x) - A(y)| = b*|x - y|'],
  constants: { b: 'exact' },
});

/** min_u max_v b u^T v, with A(u, v) = (b v, 0) and B(u, v) = (0, -b u). */
export const players = assumption({
  axis: 'objective',
  definition:
    "Bilinear game with coupling b, split by player: A and B are the two players' gradients, and neither depends " +
    "on its own player's variables.",
  holds: ['<A(x) + B(x), x - x*> = 0', '|A(x) + B(x)| = b*|x - x*|', 'A(x + t*A(x)) = A(x)', 'B(x + t*B(x)) = B(x)'],
  constants: { b: 'exact' },
});
