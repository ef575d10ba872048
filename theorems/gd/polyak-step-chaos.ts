import { on, theorem } from 'boundlab';

const run = on({ L: 1, e: 1, x0: 7, T: 12 });

export default theorem({
  title: 'Polyak step size with an underestimated minimum: chaos',
  summary:
    'On a one-dimensional quadratic with an underestimate of $f^*$, the iterates are $\\sqrt{c}\\cot(2^k t)$, ' +
    'which is chaotic',
  notes:
    'The steps are Newton’s for x^2 + c = 0, which has no solution. Each doubles the angle t: from almost all starts ' +
    'the iterates come near the minimum and go far away, again and again. For the best of them see gd/polyak-step-wrong-minimum.',
  source: 'orabona2025, that the steps do not converge',

  where: { 'f(x)': 'L*x^2/2', c: '2*e/L', t: 'acos(x0/sqrt(x0^2 + c))' },
  method: 'x+ = x - (f(x) + e)/|∇f(x)|^2*∇f(x)',
  parameters: { L: '(0, inf)', e: '(0, inf)', x0: '(0, inf)' },
  testRanges: { T: '1..12', L: '[0.1, 10]', e: '[0.01, 10]', x0: '[0.1, 10]' },
  symbols: {
    L: 'curvature',
    e: 'by how much the least loss is guessed too low',
    c: 'squared distance from the minimum at which the loss is e',
    t: 'angle whose cotangent is x_0/sqrt(c)',
  },
  claim: 'x = sqrt(c)*cos(2^k*t)/sin(2^k*t) when |sin(2^k*t)| > 0.01',
  standing: 'conjectured',
  scale: 'sqrt(c)',
  proofIdea: 'A step leads from $x$ to $(x^2 - c)/(2x)$, and $\\cot 2t = (\\cot^2 t - 1)/(2 \\cot t)$.',

  examples: run,
  mutants: {
    'x0/2^k': { counterexample: run, reason: 'halved by each step, as with the right guess' },
    '|x| <= 10*sqrt(c) when k >= 5': {
      counterexample: on(run, { x0: 4.65 }),
      reason: 'the last point said to stay near the minimum',
    },
  },
});
