import { on, theorem } from 'boundlab';
import { varyingDelaySgd } from 'boundlab/methods';
import { gaussian, noNoise, quadratic } from 'boundlab/scenarios';
import { anyOf } from './orders.js';

const parabola = (start: number, h: number, tau: number, T: number) =>
  on(quadratic({ spectrum: [1], start: [start] }), noNoise({ sigma2: 0 }), { h, tau, o: 1 - 2 ** -53, T });

export default theorem({
  title: 'SGD with time-varying delays, non-convex',
  summary:
    'With any delays up to $\\tau$ and $\\eta \\le \\frac{1}{L(2\\tau + 1)}$, the mean squared gradient is at most ' +
    '$\\frac{2\\Delta}{\\eta k} + \\eta L\\sigma^2(1 + 2\\eta L\\tau)$',
  notes:
    'The steps are x_{k+1} = x_k - eta g(x_{k - tau_k}), for any delays tau_k <= tau fixed beforehand: ' +
    'z keeps the last iterates, and z_m is x_{k - tau_k}.',
  source: 'stich2020',
  assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'],
  method: varyingDelaySgd({ m: anyOf('(tau + 1)') }),
  parameters: { tau: '0..inf', o: '[0, 1)', h: '(0, 1]', eta: 'h/(L*(2*tau + 1))' },
  testRanges: { T: '1..18', tau: '0..5' },
  symbols: {
    tau: '$\\tau$ longest delay in steps',
    o: 'the delays, as its digits in base tau + 1',
    h: 'step size as a fraction of its limit',
  },
  claim: 'E[meanGradSquared] <= 2*Delta/(eta*k) + eta*L*sigma2*(1 + 2*eta*L*tau) when k >= 1',
  standing: 'conjectured: the constants',
  proofIdea:
    'The descent lemma loses the squared difference of the fresh and the late gradient, at most $L^2$ times the ' +
    'squared way of the last $\\tau$ steps. Split that way into gradients and noise, at the price of a factor 2. ' +
    'Each gradient appears in at most $\\tau$ such ways, and with $\\eta L(2\\tau + 1) \\le 1$ its own gain pays ' +
    'for them. The noise adds $2\\tau\\eta^2\\sigma^2$.',
  attainedAt: parabola(1, 1, 0, 1),
  mutants: {
    'Delta/(eta*k) + eta*L*sigma2*(1 + 2*eta*L*tau)': 'half of the first term',
    '2*Delta/(eta*k)': { counterexample: on(parabola(0.001, 1, 0, 18), gaussian({ sigma2: 1 })), reason: 'no floor' },
  },
  without: {
    h: { counterexample: parabola(1, 10, 5, 18), reason: 'a step size near 1/L is too large for delayed gradients' },
  },
});
