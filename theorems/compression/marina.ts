import { on, theorem } from 'boundlab/define';
import { identity, scaledRandomK } from 'boundlab/scenarios';
import { singleWorker } from './shared/workers.ts';

export default theorem({
  title: 'MARINA, smooth non-convex',
  summary:
    'With unbiased compression of gradient differences and $\\eta \\le \\frac{1}{L(1 + \\sqrt{(m - ' +
    '1)\\omega/n})}$, the mean squared gradient is at most $\\frac{2\\Delta}{\\eta k}$',

  assumes: ['finite-sum(n)', 'mean-squared-smooth(L)', 'bounded-below', 'unbiased-compressor(omega)'],
  method: [
    'c ~ 1..m',
    'q_i = C_i(∇f_i(x) - ∇f_i(x-))',
    'v_i+ = ∇f_i(x) if k = 0 or c = 1 else v_i + q_i',
    'x+ = x - eta*mean_i v_i+',
  ],
  parameters: { m: '1..inf', h: '(0, 1]', eta: 'h/(L*(1 + sqrt((m - 1)*omega/n)))' },
  symbols: {
    omega: '$\\omega$ relative variance of the compressor',
    m: 'steps from one full gradient to the next, in the mean',
    h: 'step size as a fraction of its limit',
  },
  claim: 'E[meanGradSquared] <= 2*Delta/(eta*k) when k >= 1',

  source: 'gorbunov2021',
  provenance: { published: 'gorbunov2021' },

  proof: {
    from: 1,
    invariant:
      '2/eta*gap + (m - 1)*|mean_i v_i - ∇f(x-)|^2 + (m - 1)*omega*L^2/n*|x - x-|^2 + sum_{j<k} |∇f(x_j)|^2 <= 2*Delta/eta',
    start: { 'descent(x0, x)': '2/eta' },
    step: {
      'descent(x, x+)': '2/eta',
      'unbiased-compressor': '(m - 1)/n',
      'mean-squared-smooth(x, x-)': '(m - 1)*omega/n',
      'square(x+ - x)': '1/eta^2 - L/eta - (m - 1)*omega*L^2/n',
    },
    conclusion: { scale: 'k', 'bounded-below(x)': '2/eta' },
  },

  tightness: { ratio: 1, on: on(singleWorker([1]), identity({}), { h: 1, m: 1, T: 6 }) },
  mutants: {
    'Delta/(eta*k)': 'half the bound',
    '2*L*Delta/k': {
      reason: 'claims the bound of uncompressed gradient descent',
      counterexample: on(singleWorker([1, 1]), scaledRandomK({ entries: 1 }), { h: 1, m: 4, T: 4 }),
    },
  },
  testRanges: { T: '1..4', m: '1..4' },

  notes:
    'With m near 1 + omega, a mean squared gradient of epsilon takes the order of (1 + omega/sqrt(n)) L ' +
    'Delta/epsilon rounds: up to omega = sqrt(n), as many as without compression.',
});
