import { on, theorem } from 'boundlab';
import { delayedGradientDescent } from 'boundlab/methods';
import { isotropicQuadratic } from 'boundlab/scenarios';

const one = (tau: number, c: number, T: number) => on(isotropicQuadratic({ curvature: 1, start: [1] }), { tau, c, T });

export default theorem({
  title: 'Delayed gradient descent with small steps',
  summary:
    'On a quadratic with delay $\\tau$ and $\\eta h \\le \\tau^\\tau/(\\tau + 1)^{\\tau + 1}$, the distance is at ' +
    'most $(1 - \\eta h)^k D$, as without delay',
  notes:
    'For long delays the limit is about 1/(e tau). Below it the iterates never overshoot the minimizer, so a ' +
    'stale gradient is larger than the current one and has the same sign.',
  source: 'arjevani2020',

  assumes: ['isotropic(h)', 'minimizer'],
  method: delayedGradientDescent,
  parameters: { tau: '0..inf', c: '(0, 1]', eta: 'c*limit/h' },
  testRanges: { T: '1..60', tau: '0..8' },
  where: { limit: 'tau^tau/(tau + 1)^(tau + 1)' },
  symbols: {
    tau: '$\\tau$ delay in steps',
    c: 'step size as a fraction of its limit',
    limit: 'best step with this delay, times h',
  },
  claims: {
    rate: {
      claim: 'dist <= (1 - eta*h)^k*D',
      standing: 'conjectured',
      attainedAt: one(1, 1, 1),
      mutants: { '(1 - 1.1*eta*h)^k*D': 'a tenth faster', '(1 - eta*h)^(k + 1)*D': 'one step ahead' },
    },
    side: {
      claim: '<x - x*, x0 - x*> >= 0',
      standing: 'conjectured',
      summary: 'the iterates never overshoot the minimizer',
      mutants: { 'D^2/100': { counterexample: one(1, 1, 30), reason: 'it never comes near' } },
    },
  },
  proofIdea:
    'Below this step the recursion has a positive root, and the error never changes its sign. So it decreases all ' +
    'the time, and a late gradient is larger than a fresh one.',
  without: { c: { counterexample: one(1, 2.5, 60), reason: 'longer steps oscillate' } },
});
