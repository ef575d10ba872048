import { on, theorem } from 'boundlab';
import { delayedGradientDescent } from 'boundlab/methods';
import { isotropicQuadratic } from 'boundlab/scenarios';

const at = (tau: number, a: number) => on(isotropicQuadratic({ curvature: 1, start: [1] }), { tau, a });

export default theorem({
  title: 'Delayed SGD on a quadratic: stationary variance',
  summary:
    'With delay $\\tau$, unit noise and $\\eta h = 2\\sin\\theta$, the stationary variance is $\\frac{\\eta(1 + ' +
    '\\sin((2\\tau + 1)\\theta))}{2h\\cos\\theta\\cos((2\\tau + 1)\\theta)}$',
  notes:
    'One direction of curvature h; noise of variance sigma^2 multiplies the floor by that. Every stable step has ' +
    'eta h = 2 sin(theta) with (2 tau + 1) theta < pi/2. Far below that limit the floor is near eta/(2 h); at it the ' +
    'floor becomes infinite.',

  assumes: ['isotropic(h)'],
  method: delayedGradientDescent,
  parameters: { tau: '0..inf', a: '(0, 1)', theta: 'a*pi/(4*tau + 2)', eta: '2*sin(theta)/h' },
  testRanges: { tau: '0..4', a: '[0.02, 0.95]' },
  symbols: {
    tau: '$\\tau$ delay in steps',
    theta: '$\\theta$ angle of the step size [1]',
    a: 'the same in units of its limit',
  },
  claims: {
    any: {
      claim: 'Var[x] = eta*(1 + sin((2*tau + 1)*theta))/(2*h*cos(theta)*cos((2*tau + 1)*theta))',
      standing: 'conjectured',
      mutants: { 'eta/(h*(2 - eta*h))': 'the floor without delay', 'eta/(2*h)': 'that of short steps' },
    },
    one: {
      claim: 'Var[x] = eta*(1 + eta*h)/(h*(1 - eta*h)*(2 + eta*h)) when tau == 1',
      standing: 'conjectured',
      summary: 'for a delay of one step',
      mutants: { 'eta*(1 + eta*h)/(h*(2 + eta*h))': 'no limit of stability' },
    },
  },
  proofIdea:
    'At rest the covariance over $j \\le \\tau$ steps obeys $R_{j+1} = R_j - \\eta hR_{\\tau - j}$, where the noise ' +
    'is independent of the past. A wave $\\cos(2\\theta j + \\varphi)$ does that if ' +
    '$2\\varphi = \\pi/2 - (2\\tau + 1)\\theta$. Its height follows from the square of a step, in which the noise ' +
    'adds $\\eta^2$.',
  examples: [at(1, 0.5), at(4, 0.9)],
});
