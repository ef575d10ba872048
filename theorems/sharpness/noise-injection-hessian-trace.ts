import { computation, theorem } from 'boundlab/define';
import { dot, identityMatrix, norm, normalMean, pow, sum } from 'boundlab/math';
import { wavy, wavyLoss } from './shared/wavyLoss.ts';

/**
 * Computes the mean loss around 0 under Gaussian noise of standard deviation s. The loss is `wavyLoss` plus r |x_1 -
 * a|^3/6, whose Hessian has a kink.
 */
const perturbedLoss = computation({
  instance: { d: '1..3', ...wavy, r: '[0, 3]', a: '[-1, 1]', s: '[0.05, 2]' },
  only: { 'a Hessian that changes': (loss) => loss.r + wavyLoss(loss).M > 0.01 },
  variant: { power: 3 },
  run(loss, { variant: { power } }) {
    const { half, c, b, p, r, a, s } = loss;
    const { curved, M } = wavyLoss(loss);
    const center = b.map(() => 0);
    const ridge = (x: number): number => (r * pow(Math.abs(x - a), power)) / 6;
    const wave = (z: number): number => c * Math.cos(s * norm(b) * z + p);
    const bent = normalMean((z) => wave(z) - wave(0) + ridge(s * z) - ridge(0), 1 / 64);
    return {
      d: b.length,
      M: M + r,
      rise: s ** 2 * sum(half.map((row, i) => row[i])) + bent,
      trace: sum(identityMatrix(b.length).map((axis) => dot(axis, curved(center, axis)))) + r * Math.abs(a),
    };
  },
});
const kinkAtOrigin = perturbedLoss({ half: [[1]], t: [1], c: 0, b: [0], p: 0, r: 1, a: 0, s: 0.5 });

export default theorem({
  title: 'Weight noise penalizes the trace of the Hessian',
  summary:
    'With a Lipschitz Hessian, Gaussian weight noise of variance $s^2$ adds ' +
    '$\\frac{s^2}{2}\\mathrm{tr}\\,\\nabla^2 f + O(s^3)$ to the expected loss',

  setting:
    'Let independent normal noise $\\xi$ of mean 0 and deviation $s$ be added to each of the $d$ weights of a loss whose ' +
    'Hessian is $M$-Lipschitz.',
  computation: perturbedLoss,
  symbols: {
    d: 'number of weights',
    s: 'standard deviation of the Gaussian noise of a weight [X]',
    M: 'Lipschitz constant of the Hessian [F/X^3]',
    trace: '$\\operatorname{tr} \\nabla^2 f(\\theta)$ trace of the Hessian [F/X^2]',
    rise: '$\\mathbb{E}[f(\\theta + \\xi) - f(\\theta)]$ how much higher the loss is in the mean [F]',
  },
  claim: 'abs(rise - s^2/2*trace) <= M*s^3*d*sqrt(d + 2)/6',

  source: ['bishop1995, for noise in the inputs', 'folklore: Taylor’s formula'],
  provenance: {
    derived: 'The Taylor remainder is at most M s^3 |u|^3/6, and E|u|^3 <= sqrt(E|u|^2 E|u|^4) = d sqrt(d + 2).',
  },

  proofIdea:
    'Expand to second order. The linear term has mean 0, and of the quadratic one only the diagonal has a mean. The ' +
    'rest is at most $M\\|\\xi\\|^3/6$, whose mean Cauchy-Schwarz bounds by the second and fourth moments.',

  tightness: { ratio: 0.92, on: kinkAtOrigin },
  mutants: {
    'M*s^3*d/6': 'omits the factor sqrt(d + 2), which comes from the third moment of the noise',
    'abs(rise - s^2*trace) <= M*s^3*d*sqrt(d + 2)/6': 'doubles the trace penalty',
  },
  without: {
    'a second derivative': {
      variant: { power: 1 },
      reason: 'at a nonsmooth point, the loss increases like s instead of s^2',
    },
  },

  notes: 'For any loss whose Hessian is M-Lipschitz, at any point. On a quadratic M is 0, and nothing is left.',
});
