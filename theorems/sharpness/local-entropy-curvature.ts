import { computation, theorem } from 'boundlab/define';
import { dot, eigenvalues, norm, normalMean, plusRows, pow, rows, transpose } from 'boundlab/math';
import { localEntropy } from './shared/localEntropy.ts';
import { wavy, wavyLoss } from './shared/wavyLoss.ts';

/**
 * Computes F(0) = -log(E exp(-B f(noise)))/B for Gaussian noise of variance 1/(B gamma), its curvature, and the Moreau
 * envelope.
 */
export const smoothed = computation({
  instance: { d: '1..2', ...wavy, t: '[-0.3, 0.3]^d', q: '[0.05, 0.5]', B: '[0.2, 2]', wide: '0..1' },
  only: { 'curvature, also across a wave': (loss) => wavyLoss(loss).L > Math.max(0.5, loss.c) },
  run(loss) {
    const { value, gradient, L } = wavyLoss(loss);
    const spectrum = eigenvalues(plusRows(loss.half, 1, transpose(loss.half)));
    // A scope of at most L needs a loss that is bounded below, and a finer grid.
    const isWide = loss.wide === 1 && spectrum[0] > 0;
    const gamma = L / (isWide ? 20 * loss.q : loss.q);
    const spacing = Math.min(1, Math.sqrt(gamma / (2 * L))) / 2;
    const weight = (...z: number[]): number => Math.exp(-loss.B * value(z.map((zi) => zi / Math.sqrt(loss.B * gamma))));
    const known = new Map<number, number>();
    const along = (z: number): number => {
      if (!known.has(z))
        known.set(z, loss.t.length === 1 ? weight(z) : normalMean((other) => weight(z, other), spacing));
      return known.get(z)!;
    };
    const moment = (power: number) => normalMean((z) => pow(z, power) * along(z), spacing);
    const mass = moment(0);
    const first = moment(1);
    const second = moment(2);
    const d = loss.b.length;
    const wave = loss.c * norm(loss.b) ** 2;
    let proximal = loss.b.map(() => 0);
    for (let k = 0; k < 50 && !isWide; k++) proximal = gradient(proximal).map((g) => -g / gamma);
    return {
      d,
      L,
      gamma,
      mu: spectrum[0] - wave,
      M: spectrum.at(-1)! + wave,
      bend: gamma * (1 - second / mass + (first / mass) ** 2),
      entropy: localEntropy(value, d, loss.B, gamma),
      envelope: value(proximal) + (gamma / 2) * dot(proximal, proximal),
    };
  },
});

export default theorem({
  title: 'Local entropy (Entropy-SGD): curvature and Moreau envelope',
  summary:
    'For an $L$-smooth loss and scope $\\gamma > L$, the curvature of the local entropy lies between ' +
    '$-\\frac{L\\gamma}{\\gamma - L}$ and $\\frac{L\\gamma}{\\gamma + L}$',

  setting:
    'Let $F(x) = -\\log(\\mathbb{E}[\\exp(-Bf(x + \\xi))])/B$ for an $L$-smooth loss, with a normal $\\xi$ of mean ' +
    '0 and variance $1/(B\\gamma)$ in each weight. Let $\\gamma > L$, or let the loss be bounded below.',
  computation: smoothed,
  symbols: {
    L: 'smoothness constant of the loss [F/X^2]',
    gamma: '$\\gamma$ scope [F/X^2]',
    B: 'inverse temperature [1/F]',
    bend: '$\\langle u, \\nabla^2 F(x) u \\rangle$ curvature of the local entropy along a unit vector [F/X^2]',
    d: 'dimension',
    mu: 'smallest curvature of the loss, of either sign [F/X^2]',
    M: 'largest curvature of the loss, of either sign [F/X^2]',
    entropy: '$F(x)$ local entropy [F]',
    envelope: '$e(x)$ Moreau envelope: the minimum of f(y) + gamma/2 |y - x|^2 [F]',
  },
  claims: {
    valleys: {
      summary: 'for a loss that is bounded below, with any scope',
      claim: 'bend <= L*gamma/(gamma + L)',
      provenance: {
        derived:
          'The Hessian of F is gamma I - B gamma^2 C, where C is the covariance of the density proportional to exp(-B (f(y) + gamma/2 |y - x|^2)). By the Cramér-Rao inequality, C is at least I/(B (gamma + L)).',
      },
      tightness: { ratio: 1, on: [parabola(1), parabola(1, 1)] },
      mutants: { 'L*gamma/(2*gamma + L)': 'replaces gamma by 2 gamma in the denominator' },
    },
    hilltops: {
      summary: 'negative curvature can increase',
      claim: '-bend <= L*gamma/(gamma - L) when gamma > L',
      provenance: { derived: 'By the Brascamp-Lieb inequality, that covariance is at most I/(B (gamma - L)).' },
      tightness: { ratio: 1, on: parabola(-1) },
      mutants: {
        'L*gamma/(gamma + L)': 'claims that negative curvature shrinks like positive curvature',
        L: 'claims that the local entropy is at least as smooth as the loss',
      },
    },
    below: {
      summary: 'local entropy is the Moreau envelope up to a term of order d/B',
      claim: 'entropy - envelope <= d/(2*B)*log(1 + M/gamma) when gamma > L',
      scale: '1/B',
      provenance: {
        derived:
          'Around its minimizer, f(y) + gamma/2 |y - x|^2 lies below a quadratic of curvature gamma + M. Integrate.',
      },
      tightness: { ratio: 1, on: tilted(1) },
      mutants: { '1/(2*B)*log(1 + M/gamma)': { counterexample: bowl(), reason: 'omits the dimension' } },
    },
    above: {
      claim: 'entropy - envelope >= d/(2*B)*log(1 + mu/gamma) when gamma > L',
      scale: '1/B',
      provenance: {
        derived:
          'Around its minimizer, f(y) + gamma/2 |y - x|^2 lies above a quadratic of curvature gamma + mu. Integrate.',
      },
      tightness: { ratio: 1, on: tilted(1) },
      mutants: { '0': { counterexample: tilted(-1), reason: 'the bound for a convex loss' } },
    },
  },

  source: 'chaudhari2017',

  proofIdea:
    'The Hessian of the local entropy is $\\gamma I - B\\gamma^2 C$, where $C$ is the covariance of the Gibbs ' +
    'distribution of $f(y) + \\gamma\\|y - x\\|^2/2$. This function has a curvature of at most $L + \\gamma$, so the ' +
    'Cramér-Rao inequality gives $C \\succeq I/(B(L + \\gamma))$.',

  notes:
    'Local entropy flattens minima, but can sharpen maxima. The source proves the smoothness L/(1 + c/gamma) under ' +
    'the assumption that no Hessian eigenvalue lies in [-2 gamma - c, c]. A loss that is bounded below satisfies ' +
    'this everywhere only if it is strongly convex, so these bounds do not use that assumption. As the temperature ' +
    '1/B tends to 0, local entropy tends to the Moreau envelope.',
  tier: 'core',
});

function parabola(h: number, wide = 0) {
  return smoothed({ half: [[h / 2]], t: [0], c: 0, b: [0], p: 0, q: 0.5, B: 1, wide });
}

function tilted(h: number) {
  return smoothed({ half: [[h / 2]], t: [0.3], c: 0, b: [0], p: 0, q: 0.5, B: 1, wide: 0 });
}

function bowl() {
  return smoothed({ half: rows('0.5 0; 0 0.5'), t: [0, 0], c: 0, b: [0, 0], p: 0, q: 0.5, B: 1, wide: 0 });
}
