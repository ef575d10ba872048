import { assumption } from '../../problems/assumption.js';

export const skew = assumption({
  axis: 'objective',
  definition:
    'The operator is that of a bilinear game of coupling b: it changes at right angles to a step, and b times as much.',
  holds: ['<A(x) - A(y), x - y> = 0', '|A(x) - A(y)| = b*|x - y|'],
  constants: { b: 'exact' },
});

/** min_u max_v b u^T v, with A(u, v) = (b v, 0) and B(u, v) = (0, -b u). */
export const players = assumption({
  axis: 'objective',
  definition:
    'A and B are the sides of the two players of a bilinear game of coupling b, neither of which depends on what its player does.',
  holds: ['<A(x) + B(x), x - x*> = 0', '|A(x) + B(x)| = b*|x - x*|', 'A(x + t*A(x)) = A(x)', 'B(x + t*B(x)) = B(x)'],
  constants: { b: 'exact' },
});
