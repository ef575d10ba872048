import { on, theorem } from 'boundlab';
import { quadratic, symmetricSpikes } from 'boundlab/scenarios';

const parabola = (start: number, values: object) =>
  on(quadratic({ spectrum: [1], start: [start] }), symmetricSpikes({ m: 32, size: 0.1, p: 2 }), { T: 60, ...values });

export default theorem({
  title: 'Normalized SGD with momentum under heavy-tailed noise',
  summary:
    'If the noise has a bounded moment of order $p \\in (1, 2]$, the mean gradient norm is $O(T^{-(p - 1)/(3p - ' +
    '2)})$ in expectation with tuned parameters, without clipping',
  notes:
    'The noise needs only a finite moment of an order 1 < p <= 2. No spike moves the weights by more than a step. ' +
    'Tuned, the bound is of the order T^(-(p - 1)/(3 p - 2)).',
  source: ['hubler2024', 'liu2024'],
  assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'noise-moment(p, sigma)'],
  method: ['m+ = g(x) if k = 0 else (1 - a)*m + a*g(x)', 'x+ = x - eta*m+/|m+|'],
  parameters: { a: '(0, 1]', c: '(0, inf)', eta: 'c*sqrt(Delta/L)' },
  testRanges: { T: '1..20', a: '[0.05, 1]', c: '[0.01, 1]' },
  when: 'Delta > 0',
  symbols: {
    eta: 'length of a step [X]',
    c: 'the same in units of the start',
    a: 'weight of the newest gradient in the average',
    p: 'power of the noise that has a mean',
    sigma: '$\\sigma$ noise: the root of order p of that mean [F/X]',
    way: 'what the start costs',
    floor: 'noise that the average does not remove',
    lag: 'price of the age of the average',
  },
  where: {
    way: 'Delta/(eta*k) + eta*L/2',
    floor: 'sigma/(a*k) + 2^((2 - p)/p)*sigma*a/(1 - (1 - a)^p)^(1/p)',
    lag: 'eta*L*(1 - a)/a',
  },
  claim: 'E[mean_{j<k} |∇f(x_j)|] <= way + 2*(floor + lag) when k >= 1',
  standing: 'conjectured: the constants',
  proofIdea:
    'A step of fixed length gains the size of the gradient, less twice the error of the momentum. That error is lag ' +
    'plus a weighted sum of independent noise. The inequality of von Bahr and Esseen bounds the sum by moments of ' +
    'the power $p$ alone.',
  tightness: { 0.85: parabola(1, { a: 1, c: 0.02 }) },
  mutants: {
    'way + 2*lag': {
      reason: 'the noise forgotten',
      counterexample: on(parabola(0.5, { a: 1, c: 0.3 }), symmetricSpikes({ m: 2, size: 20, p: 2 })),
    },
    'way + 2*floor': { reason: 'the lag forgotten', counterexample: parabola(0.5, { a: 0.05, c: 1 }) },
  },
});
