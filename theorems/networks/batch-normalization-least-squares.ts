import { on, theorem } from 'boundlab/define';

const nearSolution = on({ lambda: [1, 0.5], u: [1, 0], w0: [1, 0.001], k: 3 });

export default theorem({
  title: 'Batch normalization on least squares: linear rate',
  summary:
    'Although the normalized loss is not convex, gradient descent with a step size proportional to the squared scale ' +
    'of the weights shrinks the gap by $(1 - \\mu/L)^2$ in each step',

  setting:
    'Let the inputs $x$ have the second moment $S$, here in the basis of its eigenvectors, and let $u = -\\mathbb{E}[yx]$. ' +
    'Normalize the output $\\langle w, x\\rangle$ to the second moment 1, and multiply it by the best scale. Up to a ' +
    'constant, the squared loss is then $\\rho(w) = -\\langle u, w\\rangle^2/(w^\\top Sw)$. Gradient descent has the ' +
    'step size $w^\\top Sw/(2L|\\rho(w)|)$.',
  parameters: { d: '1..inf', lambda: '(0, inf)^d', u: '(-inf, inf)^d', w0: '(-inf, inf)^d', k: '1..inf' },
  where: {
    S: 'diag(lambda)',
    mu: 'min_i lambda_i',
    L: 'max_i lambda_i',
    rho_t: '-<u, w_t>^2/<w_t, S*w_t>',
    e_t: 'rho_t + <u, S^(-1)*u>',
    w_0: 'w0',
    'w_{t+1}': 'w_t + (<u, w_t>*u + rho_t*S*w_t)/(L*|rho_t|)',
  },
  symbols: {
    lambda: '$\\lambda$ eigenvalues of the second moment',
    S: 'second moment of the inputs',
    mu: 'its smallest eigenvalue',
    L: 'its largest eigenvalue',
    u: 'negative correlation of the inputs with the label',
    w0: '$v$ initial weights',
    w: 'weights after t steps',
    rho: 'normalized loss',
    e: 'its optimality gap',
    k: 'number of steps',
  },
  claim: 'e_k <= (1 - mu/L)^(2*k)*e_0 when <u, w0>^2 > 0',
  scale: '<u, S^(-1)*u>',

  source: 'kohler2019, Theorem 1',
  provenance: { published: 'kohler2019, Theorem 1', versionRead: 'AISTATS 2019' },

  proofIdea:
    'The loss is a generalized Rayleigh quotient. Up to its scale, which the loss ignores, the step is a gradient ' +
    'step of size $1/L$ on the plain squared loss. That shrinks the distance to the solution in the norm of $S$ by ' +
    '$1 - \\mu/L$.',

  mutants: {
    '(1 - mu/L)^(3*k)*e_0': { counterexample: nearSolution, reason: 'claims the exponent 3k' },
  },
  examples: nearSolution,
  testRanges: { d: '1..4', lambda: '[0.01, 1]^d', u: '[-2, 2]^d', w0: '[-2, 2]^d', k: '1..8' },

  notes:
    'This is the rate of gradient descent without normalization, so it shows no acceleration. It holds at any scale ' +
    'of the initial weights.',
  tier: 'core',
});
