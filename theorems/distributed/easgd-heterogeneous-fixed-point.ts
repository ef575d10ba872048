import { on, theorem } from 'boundlab';
import { elasticGradientDescent } from 'boundlab/methods';
import { tiltedQuadratics } from 'boundlab/scenarios';

/** A steep and a flat parabola that pull apart, from the optimum. */
const apart = (c: number, T: number) =>
  on(tiltedQuadratics({ curvatures: [[1], [0.5]], linearTerms: [[1], [-1]], minimizer: [0], start: [0] }), {
    c,
    h: 1,
    T,
  });
const alike = on(tiltedQuadratics({ curvatures: [[1], [1]], linearTerms: [[0], [0]], minimizer: [0], start: [1] }), {
  c: 0.1,
  h: 1,
  T: 5,
});

export default theorem({
  title: 'EASGD on heterogeneous data: bias',
  summary:
    'On strongly convex losses, the center of elastic averaging with coupling $\\rho$ converges linearly to ' +
    'within $O(1/\\rho)$ of the minimizer',
  notes:
    'The method is gradient descent on the losses plus a quadratic coupling to the center x. So the center ' +
    'converges to the minimizer of the mean of the Moreau envelopes, as in FedProx.',
  source: 'zhang2015, for the method',

  assumes: [
    'finite-sum(n)',
    'strongly-convex(mu)@each',
    'smooth(L)@each',
    'minimizer',
    'variance-at-minimizer(sigma2)',
  ],
  method: elasticGradientDescent({ al: 'eta*rho', be: 'eta*rho' }),
  parameters: { c: '(0, inf)', rho: 'c*L', h: '(0, 1]', eta: 'h/(L + 2*rho)' },
  testRanges: { T: '1..60', c: '[0.01, 100]' },
  symbols: {
    rho: '$\\rho$ pull between worker and center [F/X^2]',
    c: 'the same in units of L',
    h: 'step size as a fraction of its limit',
    sigma2: '$\\sigma_\\star^2$ mean squared gradient of the workers at x* [F^2/X^2]',
    q: 'contraction factor of the distance per step',
    start: 'the way from the start, at most [X]',
    bias: 'how far from x* the center ends, at most [X]',
  },
  where: {
    q: '1 - eta*mu*rho/(mu + 2*rho)',
    start: 'sqrt(2)*(D + sqrt(kappa*sigma2)/rho)',
    bias: '(kappa - 1)/2*sqrt(sigma2/(kappa*(L + rho)*(mu + rho)))',
  },
  claim: 'dist <= q^k*start + bias',
  standing: 'conjectured: the bound',
  proofIdea:
    'Losses and springs together have a curvature between $\\mu\\rho/(\\mu + 2\\rho)$ and $L + 2\\rho$, so the ' +
    'steps contract. At rest the springs cancel the gradients, whose mean is 0. Average the interpolation ' +
    'inequalities between the workers and $x^\\star$, and maximize over these gradients: that leaves the bias.',

  tightness: { 0.94: apart(10, 800) },
  mutants: {
    'q^k*start': { counterexample: apart(10, 400), reason: 'the optimum itself' },
    '(1 - eta*mu)^k*start + bias': { counterexample: alike, reason: 'the rate of a worker that is alone' },
  },
});
