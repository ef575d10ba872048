import { on, theorem } from 'boundlab';
import { distanceToMatrix, noNoise } from 'boundlab/scenarios';

/** One weight, from 0, without noise. */
const line = (target: number) => on(distanceToMatrix({ norm: 'spectral', target: [[target]] }), noNoise({ sigma2: 0 }));

export default theorem({
  title: 'Muon with an inexact polar factor',
  summary:
    'An error $e < 1$ of the polar factor in the spectral norm changes the non-convex bound of Muon by at most the ' +
    'factor $\\frac{(1 + e)^2}{1 - e}$',
  notes:
    'The proof takes any error of that size, in any norm. Five tuned Newton-Schulz steps have e = 0.32 if no ' +
    'singular value is below 1/660 of the Frobenius norm: see adaptive/muon-newton-schulz-tuned. With e = 0 it is ' +
    'adaptive/lmo-stochastic-momentum.',
  source: 'kim2026',

  assumes: ['norm-smooth(C)', 'dual-ratio(rho)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'],
  method: ['m+ = g(x) if k = 0 else (1 - a)*m + a*g(x)', 'x+ = x + eta*(steepest(m+) + e*steepest(w*g(x) - m+))'],
  parameters: { c: '(0, inf)', eta: 'c*sqrt(Delta/C)', a: '(0, 1]', e: '[0, 1)', w: '[0, inf)' },
  testRanges: { T: '1..12', c: '[0.01, 10]', e: '[0, 0.9]', w: '[0, 2]' },
  when: 'Delta > 0',
  where: { noise: 'rho*sqrt(sigma2)*(1/(a*k) + sqrt(a/(2 - a)))', lag: '(1 + e)*eta*C*(1 - a)/a' },
  symbols: {
    a: 'weight of the newest gradient in the average',
    e: 'error of the polar factor, in the norm of the steps',
    w: 'which way it points',
    c: 'length of a step, in units of one that suits the function',
    eta: 'length of an exact step in its norm [X]',
    noise: 'noise that the average does not remove [F/X]',
    lag: 'price of the age of the average [F/X]',
  },
  claim: 'E[mean_{j<k} |∇f(x_j)|_*] <= (Delta/(eta*k) + (1 + e)^2*eta*C/2 + 2*(noise + lag))/(1 - e) when k >= 1',
  standing: 'conjectured: the constants',
  proofIdea:
    'The exact step gains $\\eta$ times the dual norm of the gradient, less twice the error of the momentum. The ' +
    'error of the polar factor takes back at most the fraction $e$ of that norm, and makes the step at most $1 + e$ ' +
    'times as long. The error of the momentum is lag, a geometric series in these steps, plus averaged noise.',

  tightness: { 0.98: on(line(3), { c: 0.014, a: 1, e: 0.1, w: 0, T: 112 }) },
  mutants: {
    'Delta/(eta*k) + eta*C/2 + 2*(noise + lag)': 'the bound with an exact polar factor',
    '(Delta/(eta*k) + (1 + e)^2*eta*C/2 + 2*noise)/(1 - e)': {
      counterexample: on(line(0.5), { c: 3, a: 0.1, e: 0, w: 0, T: 40 }),
      reason: 'the lag forgotten',
    },
  },
});
