import { computation, theorem } from 'boundlab/define';
import {
  addScaled,
  apply,
  diagonal,
  dot,
  eigenvalues,
  plusRows,
  pow,
  rows,
  solve,
  sum,
  transpose,
} from 'boundlab/math';
import { localEntropy } from './shared/localEntropy.ts';

/** The loss <x, H x>/2 at a point x; H/gamma is `half` plus its transpose. */
const smoothed = computation({
  instance: { d: '1..2', half: '[-0.3, 0.6]^(d x d)', x: '[-0.5, 0.5]^d', gamma: '[0.2, 3]', B: '[0.2, 3]' },
  only: {
    'no hill nearly as steep as the pull': ({ half }) => eigenvalues(plusRows(half, 1, transpose(half)))[0] > -0.3,
  },
  variant: { power: 1 },
  run({ half, x, gamma, B }, { variant: { power } }) {
    const H = plusRows(half, 1, transpose(half)).map((row) => row.map((entry) => gamma * entry));
    const loss = (at: readonly number[]): number => pow(dot(at, apply(H, at)) / 2, power);
    return {
      entropy: localEntropy((noise) => loss(addScaled(x, 1, noise)), x.length, B, gamma),
      bowl: dot(apply(H, x), solve(plusRows(H, gamma, diagonal(x.map(() => 1))), x)),
      volume: sum(eigenvalues(H).map((h) => Math.log(1 + h / gamma))),
    };
  },
});
const planarQuadratic = smoothed({ half: rows('0.5 0.2; 0 0.1'), x: [0.5, -0.3], gamma: 2, B: 1 });

export default theorem({
  title: 'Local entropy of a quadratic',
  summary:
    'On a quadratic, local entropy replaces each curvature $h$ by $\\frac{h\\gamma}{h + \\gamma}$ and adds ' +
    '$\\frac{1}{2B}\\log\\det(I + H/\\gamma)$',

  setting:
    'Let $F(x) = -\\log(\\mathbb{E}[\\exp(-Bf(x + \\xi))])/B$ for $f(x) = \\langle x, Hx\\rangle/2$, with ' +
    'independent normal noise $\\xi$ of mean 0 and variance $1/(B\\gamma)$ in each weight. Let all eigenvalues of ' +
    '$H$ be above $-\\gamma$.',
  computation: smoothed,
  symbols: {
    gamma: '$\\gamma$ scope: the pull towards x',
    B: 'inverse temperature',
    entropy: '$F(x)$ local entropy at x',
    bowl: '$\\langle x, H (H + \\gamma I)^{-1} x \\rangle$ a quadratic form with the eigenvectors of the Hessian H',
    volume: '$V$ how narrow the valley is: the logarithm of the determinant of I + H/gamma',
  },
  claim: 'entropy = gamma/2*bowl + volume/(2*B)',
  scale: '1/B',
  tolerance: 1e-9,

  source: ['chaudhari2017, for local entropy', 'folklore: a normal integral'],
  provenance: {
    derived:
      'Complete the square in the Gaussian integral. The minimum of the exponent gives the first term, and the normalization the second.',
  },

  proofIdea:
    'The exponent, with that of the normal density, is a quadratic with the Hessian $B(H + \\gamma I)$. Complete ' +
    'the square. Its least value gives the first term, and the normal integral that is left the determinant.',

  mutants: {
    'gamma/2*bowl': 'omits the log-determinant, which leaves the Moreau envelope',
    'gamma/2*bowl + volume/B': 'doubles the log-determinant term',
  },
  without: {
    'a quadratic': {
      variant: { power: 2 },
      counterexample: planarQuadratic,
      reason: 'the formula fails for the square of a quadratic',
    },
  },
  examples: planarQuadratic,

  notes:
    'Each curvature h becomes h gamma/(h + gamma), as in the Moreau envelope, on which the center of elastic averaging descends. ' +
    'The determinant is what the temperature adds: of two equally deep quadratic valleys it prefers the one that is wider in all directions.',
});
