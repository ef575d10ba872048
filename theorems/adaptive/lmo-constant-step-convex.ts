import { on, theorem } from 'boundlab';
import { steepestDirection } from 'boundlab/methods';
import { distanceToMatrix } from 'boundlab/scenarios';

const line = (c: number, T: number) => on(distanceToMatrix({ norm: 'entries', target: [[3]] }), { c, T });

export default theorem({
  title: 'Normalized steepest descent, smooth convex',
  summary:
    'Steps of constant length $\\eta$ in any norm converge at the rate $(1 - \\eta/R)^k$ to a gap of at most ' +
    '$\\eta C R/2$',
  notes:
    'This covers sign descent and Muon without momentum. C is the smoothness constant in the norm, and R the ' +
    'radius of the initial sublevel set.',
  source: 'kovalev2025',

  assumes: ['convex', 'curvature(C)', 'minimizer', 'sublevel-radius(R)'],
  method: steepestDirection,
  parameters: { c: '(0, 1]', eta: '2*c*Delta/(C*R)' },
  testRanges: { T: '1..60', c: '[0.001, 1]' },
  when: 'Delta > 0',
  symbols: { c: 'the floor over the first gap', eta: 'length of a step in its norm [X]' },
  claim: 'gap <= (1 - eta/R)^k*Delta + eta*C*R/2*(1 - (1 - eta/R)^k)',
  standing: 'conjectured: the constants',
  proofIdea:
    'On the initial sublevel set, convexity makes the gap at most $R\\|\\nabla f\\|_*$. A step gains at least ' +
    '$\\eta\\|\\nabla f\\|_* - C\\eta^2/2$. Together that is a linear recursion, which never leads above that ' +
    'level.',

  tightness: { 0.99: line(0.003, 1) },
  examples: line(0.07, 60),
  mutants: {
    '(1 - eta/R)^k*Delta': { counterexample: line(0.3, 60), reason: 'no floor' },
    '(1 - eta/R)^(3*k)*Delta + eta*C*R/2': 'three times the rate',
  },
  without: {
    curvature: {
      counterexample: on(line(0.0013, 60), { C: 0.01 }),
      reason: 'the curvature is 100 times the assumed one',
    },
  },
});
