import { experiment, theorem } from 'boundlab';
import { dot, gaussianExpectation, identityMatrix, sum, tabulate } from 'boundlab/math';

/** Steps against the slope along a normal direction, on sum_i h_i x_i^2/2: the mean squares of the x_i, step by step. */
const descent = experiment({
  instance: { d: '1..4', h: '[0, 3]^d', x: '[-3, 3]^d' },
  only: { curvature: ({ h }) => Math.max(...h) > 0.1 },
  run({ h, x }) {
    const L = Math.max(...h);
    const eta = 1 / (sum(h) + 2 * L);
    // What a step makes of x_j^2 in x_i^2; mixed terms have the mean 0.
    const step = identityMatrix(h.length).map((axis, i) =>
      h.map((hj, j) => gaussianExpectation(h.length, (u) => (axis[j] - eta * hj * u[j] * u[i]) ** 2)),
    );
    let [squares, total] = [x.map((xi) => xi ** 2), 0];
    const start = dot(h, squares) / 2;
    return tabulate(20, (k) => {
      total += sum(h.map((hi, i) => hi ** 2 * squares[i]));
      squares = step.map((row) => dot(row, squares));
      const mu = Math.min(...h.filter((hi) => hi > 0));
      return { k: k + 1, L, mu, r: sum(h) / L, start, loss: dot(h, squares) / 2, slope: total / (k + 1) };
    });
  },
});
/** One curved direction among four. */
const flat = descent({ h: [1, 0, 0, 0], x: [1, 1, 1, 1] });

export default theorem({
  title: 'Zeroth-order SGD and the effective rank',
  summary:
    'On a quadratic whose Hessian has the effective rank $r$, random directional derivatives give the rates of ' +
    'gradient descent with $r + 2$ times as many steps',
  setting:
    'Let a convex quadratic have the largest curvature $L$, and a Hessian of the trace $rL$. Let each step be ' +
    '$-\\eta\\langle \\nabla f, u\\rangle u$ for a fresh standard normal $u$, with $\\eta = 1/((r + 2)L)$.',
  notes:
    'A step is -eta <∇f, u> u for a standard normal u, which two values of the loss give, with eta = 1/((r + 2) L). ' +
    'Both bounds are the usual ones of gradient descent, with r + 2 times the steps. The source has any loss whose ' +
    'Hessian is locally below a matrix of that effective rank.',
  source: 'malladi2023',

  experiment: descent,
  symbols: {
    k: 'steps',
    L: 'largest curvature [F/X^2]',
    mu: 'least curvature that is not 0 [F/X^2]',
    r: 'effective rank: the trace of the Hessian over L',
    start: '$\\Delta$ gap at the start [F]',
    loss: '$\\mathbb{E}[f(x_k) - f^\\star]$ mean gap after k steps [F]',
    slope: '$\\frac{1}{k} \\sum_{j<k} \\mathbb{E}[\\|\\nabla f(x_j)\\|^2]$ mean squared gradient so far [F^2/X^2]',
  },
  claims: {
    gradient: {
      claim: 'slope <= 2*(r + 2)*L*start/k',
      standing: 'conjectured: the constants',
      attainedAt: flat,
      mutants: { '2*(r + 1)*L*start/k': 'one direction fewer' },
    },
    linear: {
      claim: 'loss <= (1 - mu/((r + 2)*L))^k*start',
      standing: 'conjectured',
      attainedAt: flat,
      mutants: {
        '(1 - mu/(3*L))^k*start': {
          counterexample: descent({ h: [1, 1, 1, 1], x: [1, 1, 1, 1] }),
          reason: 'as fast at every rank',
        },
      },
    },
  },
  proofIdea:
    'For a normal $u$, $\\mathbb{E}[u u^T H u u^T] = 2H + \\operatorname{tr}(H) I$, which is at most $(r + 2)L$. So ' +
    'a step lowers the loss by at least $\\eta\\|\\nabla f\\|^2/2$ on average, in any dimension. Add these up, or ' +
    'use $\\|\\nabla f\\|^2 \\ge 2\\mu(f - f^\\star)$.',
});
