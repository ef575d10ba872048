import { on, theorem } from 'boundlab';
import { cosineWaves } from 'boundlab/scenarios';

const saddle = on(cosineWaves({ weights: [1, 1], start: [Math.PI, 0] }), { h: 1, c: 0.01, T: 12, delta: 0.2 });
const minimum = on(saddle, cosineWaves({ weights: [1], start: [0] }));
const kicked = (s: string) => ['u ~ normal', `x+ = x + ${s}*u if k = 0 else x - eta*∇f(x)`, 'y+ = x+ if k = 0 else y'];

export default theorem({
  title: 'Perturbed gradient descent: escape from a strict saddle point',
  summary:
    'After a small random perturbation at a strict saddle point, $T$ gradient steps decrease $f$ by a fixed amount ' +
    'with probability $1 - 2\\delta$',
  notes:
    'The first step is the perturbation, which the source draws uniformly from a ball. The number of steps grows ' +
    'like log(1/s), and so like log(d). The assumption regularizable provides the smallest eigenvalue of the ' +
    'Hessian.',
  source: 'jin2017',

  assumes: ['smooth(L)', 'hessian-lipschitz(M)', 'regularizable', 'minimizer'],
  method: kicked('s'),
  parameters: {
    T: '2..inf',
    h: '[0.5, 1]',
    eta: 'h/L',
    R: '1/(3*eta*M*T)',
    c: '[0.01, 0.3]',
    s: 'c*R',
    delta: '{0.5, 0.2, 0.05}',
  },
  testRanges: { T: '2..16' },
  where: {
    soon: 'lowest0 < 0 and (1 - eta*lowest0)^(T - 1) >= 4*R/(3*s*delta)',
    small: 'max(4*s*(sqrt(d) + sqrt(2*log(1/delta))), 2*eta*|∇f(x0)|) <= R/sqrt(T)',
  },
  symbols: {
    R: 'radius within which the Hessian hardly changes [X]',
    s: 'standard deviation of the kick in each coordinate [X]',
    c: 'the same in units of R',
    soon: 'the steps are enough for the downward curvature at the start',
    small: 'kick and first gradient are small',
  },
  claims: {
    below: {
      claim: 'P[f(x0) - f(x) >= R^2/(8*eta*T)] >= 1 - 2*delta when k == T and soon and small',
      standing: 'conjectured: the constants',
      mutants: { 'when k == T and small': { counterexample: minimum, reason: 'at a minimum, too' } },
    },
    fall: {
      claim: 'P[f(y) - f(x) >= max(R - |y - x0|, 0)^2/(2*eta*T)] >= 1 - delta when k == T and soon',
      standing: 'conjectured',
      summary: 'after a kick of any size, descent likely gains what it takes to leave the radius R',
      mutants: { 'when k == T': { counterexample: minimum, reason: 'at a minimum, too' } },
    },
  },
  proofIdea:
    'Take two kicks that differ along the steepest downward curvature $\\lambda < 0$. While both runs stay within ' +
    '$R$ of the initial point the Hessian changes by $MR$ at most, so their difference grows to at least ' +
    '$0.6\\,(1 - \\eta\\lambda)^{T - 1}$ times itself. The kicks that stay thus fill a short piece of each such ' +
    'line, which has probability at most $\\delta$. And a run that goes the way $w$ in $T$ steps lowers the loss by ' +
    'at least $w^2/(2\\eta T)$, more than a small kick adds.',

  examples: [saddle, on(saddle, cosineWaves({ weights: [1, 0.9, 0.5, 1], start: [3.1, 3, 1, 0] }), { c: 0.1, T: 10 })],
  without: {
    'the random perturbation': {
      method: kicked('0'),
      counterexample: saddle,
      reason: 'gradient descent does not leave an exact saddle point',
    },
  },
});
