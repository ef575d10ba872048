import { on, theorem } from 'boundlab';
import { tabulate } from 'boundlab/math';

/** One weight of curvature 3, with a third derivative that works against the escape. */
const sharp = on({ h: [3], s: [0.001], w: tabulate(4, (t) => [t % 2 === 0 ? -1 : 1]), eta: 1, M: 0.01, r: 0.02 });

export default theorem({
  title: 'Minima sharper than 2/η are unstable',
  summary:
    'Near a minimum with a Hessian eigenvalue above $2/\\eta$, gradient descent escapes exponentially fast ' +
    'from a cone of initial points',
  setting:
    'Let gradient descent start near a minimum 0 of a loss with an $M$-Lipschitz Hessian. Let the curvatures there ' +
    'that exceed $2/\\eta$ be at least $\\lambda$, and let the initial point have the component $u$ along them, and ' +
    '$v$ along the others.',
  notes:
    'Any loss with an M-Lipschitz Hessian, in its eigenvectors at a minimum 0: the gradient is h x, plus anything of ' +
    'length up to M |x|^2/2. A start in the cone u > v, however near, leaves every ball whose radius r is below ' +
    '(lambda - 2/eta)/M, at an exponential pace.',
  source: ['cohen2021, for the phenomenon', 'folklore: instability by linearization'],

  parameters: {
    d: '1..inf',
    T: '1..inf',
    h: '[0, inf)^d',
    s: '(-inf, inf)^d',
    w: '(-inf, inf)^(T x d)',
    eta: '(0, inf)',
    M: '[0, 1]',
    r: '(0, inf)',
  },
  testRanges: {
    T: '1..6',
    d: '1..3',
    h: '[0, 4]^d',
    s: '[-0.1, 0.1]^d',
    w: '[-1, 1]^(T x d)',
    eta: '[0.6, 1]',
    r: '[0.01, 2]',
  },
  where: {
    x_0: 's',
    'x_{t+1}': 'x_t - eta*(diag(h)*x_t + M/2*|x_t|^2*w_{t+1}/max(1, |w_{t+1}|))',
    u: '|(s if eta*h > 2 else 0)|',
    v: '|(s if eta*h <= 2 else 0)|',
    lambda: 'min_i (h_i if eta*h_i > 2 else |h|_inf)',
  },
  symbols: {
    T: 'steps',
    h: 'curvatures at the minimum',
    s: 'initial point',
    x: 'iterates',
    w: 'where the rest of the gradient points, in each step',
    eta: 'step size',
    M: 'Lipschitz constant of the Hessian',
    u: 'part of the start along curvatures above 2/eta',
    v: 'its part along the others',
    lambda: '$\\lambda$ least curvature above 2/eta',
    r: 'radius of a ball around the minimum',
  },
  claim: 'max_{0<=t<=T} |x_t| >= min(r, (eta*(lambda - M*r) - 1)^T*(u - v)) when u > v and lambda - M*r >= 2/eta',
  standing: 'conjectured: the constants',
  proofIdea:
    'To first order a step multiplies $u$ by at least $\\eta\\lambda - 1$, and $v$ by at most 1. The rest of the ' +
    'step is at most $\\eta M\\|x\\|^2/2$ long. In the cone $\\|x\\| \\le \\sqrt{2}u$, so within the radius $r$ ' +
    'this takes at most $\\eta Mru$ from $u - v$. Hence $u - v$ grows by a fixed factor, and the run stays in the ' +
    'cone, until it leaves the ball.',

  attainedAt: sharp,
  mutants: {
    'min(r, (eta*lambda - 1)^T*(u - v))': { counterexample: sharp, reason: 'the pace of a quadratic' },
    'min(r, (eta*(lambda - M*r) - 1)^T*|s|)': {
      counterexample: on(sharp, { h: [3, 1], s: [0.002, 0.001], w: [[0, 0]] }),
      reason: 'all of the start claimed to grow',
    },
  },
});
