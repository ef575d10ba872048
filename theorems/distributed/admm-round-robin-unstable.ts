import { on, theorem } from 'boundlab';
import { roundRobinEasgd, roundRobinLinearizedAdmm } from 'boundlab/methods';
import { isotropicQuadratic } from 'boundlab/scenarios';

const at = (p: number, c: number) => on(isotropicQuadratic({ curvature: 1, start: [1] }), { p, c, s: 2.5 });

export default theorem({
  title: 'Round-robin ADMM is unstable',
  summary:
    'With three or more workers in round-robin order and small step sizes, linearized ADMM diverges on a ' +
    'quadratic at a rate of at least $1 + \\sqrt{\\eta\\rho}/16 - \\eta(h + \\rho)$',
  notes:
    'The bound exceeds 1 for all eta < rho/(16 (h + rho))^2, where EASGD with the same coupling is stable. ' +
    'The square root is the first term of an expansion in eta. That the last term covers the remainder is ' +
    'only tested.',
  source: 'zhang2015, for examples',

  assumes: ['isotropic(h)'],
  method: roundRobinLinearizedAdmm,
  parameters: { p: '3..inf', c: '(0, inf)', s: '(0, inf)', eta: 'c/h', rho: 's*h' },
  testRanges: { p: '3..8', c: '[0.00001, 0.01]', s: '[0.1, 10]' },
  symbols: {
    p: 'number of workers',
    c: 'step size times curvature',
    rho: '$\\rho$ penalty [F/X^2]',
    s: 'the same in units of the curvature',
  },
  claim: 'rate >= 1 + sqrt(eta*rho)/16 - eta*(h + rho)',
  standing: 'conjectured',
  proofIdea:
    'With short steps each worker swings around the center like a weight on a spring, by an angle of the order ' +
    '$\\sqrt{\\eta\\rho}$ a round. The center that it sees leans to those just before it, which drives a wave ' +
    'around the circle. With $\\omega = e^{2\\pi i/p}$ that wave grows by $\\sqrt{\\eta\\rho}$ times the imaginary ' +
    'part of $\\sqrt{1 - 1/(p\\omega - p + 1)}$: 0 for two workers, and between 0.0627 and 0.082 for more. Damping ' +
    'is only of the order $\\eta$.',

  examples: [at(3, 0.00001), at(8, 0.001)],
  mutants: {
    'rate <= 1': 'stable in round-robin order as it is in rounds',
    '1 + sqrt(eta*rho)/15 - eta*(h + rho)': 'more than three workers have',
  },
  without: {
    p: { claim: 'rate >= 1', counterexample: at(2, 0.0001), reason: 'two workers are stable' },
    multipliers: {
      method: roundRobinEasgd({ al: 'eta*rho' }),
      claim: 'rate >= 1',
      counterexample: at(3, 0.0001),
      reason: 'elastic averaging with the same pull is stable',
    },
  },
});
