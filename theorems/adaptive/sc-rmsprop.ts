import { on, theorem } from 'boundlab/define';
import { scRmsProp } from 'boundlab/methods';
import { squaredOnInterval } from 'boundlab/scenarios';
import { largestSequence } from '../shared/sequences.ts';

export default theorem({
  title: 'SC-RMSProp, strongly convex: logarithmic regret',
  summary:
    'For $\\mu$-strongly convex losses on a box, $1 - 1/t \\le \\beta_t \\le 1 - c/t$ and $\\alpha \\ge (2 - ' +
    'c)G_\\infty^2/\\mu$, RMSProp without the square root has regret $O(\\log T)$',

  assumes: ['online-losses', 'box(Dinf)', 'strongly-convex-losses(mu)', 'coordinate-lipschitz-losses(Ginf)'],
  method: scRmsProp({ beta: 'beta_k' }),
  where: [
    '0 < c <= 1',
    '1 - 1/(k + 1) <= beta_k <= 1 - c/(k + 1)',
    '0 < delta <= 1',
    'alpha >= (2 - c)*Ginf^2/mu',
    'logarithms = sum_i (log(1 + k*v[i]/delta) + (1 - c)*(1 + log(k))/(delta + u[i]))',
  ],
  symbols: {
    Ginf: '$G_\\infty$ bound on the entries of the gradients [F/X]',
    alpha: 'step size [F]',
    delta: 'damping [F^2/X^2]',
    beta: 'decay factor of the second moment',
    c: 'lower bound on (k + 1)(1 - beta)',
    logarithms: 'sum of the logarithmic terms over the coordinates',
  },
  claims: {
    regret: {
      claim: 'regret <= d*delta*Dinf^2/(2*alpha) + alpha/(2*c)*logarithms when k >= 1',
      provenance: { published: 'mukkamala2017, Theorem 4.2', versionRead: 'the first author’s copy' },
      tightness: { ratio: 0.5, on: damped() },
      mutants: {
        'alpha/(2*c)*logarithms': {
          counterexample: damped(),
          reason: 'omits the term of the initial distance, although a large damping slows the method',
        },
        'd*delta*Dinf^2/(2*alpha) + alpha/(4*c)*logarithms': {
          counterexample: squaredLosses(1, [-1, 1]),
          reason: 'halves the logarithmic terms',
        },
      },
    },
  },

  source: 'mukkamala2017, Theorem 4.2',

  proofIdea:
    'Since $\\alpha \\ge (2 - c)G_\\infty^2/\\mu$, strong convexity offsets the growth of $t v_t + \\delta$, where ' +
    '$v_t$ is the second moment, as for SC-Adagrad. Round $t$ increases $t v_t$ by at least $c g_t^2$. So the terms ' +
    '$g_t^2/(t v_t + \\delta)$ sum to at most $1/c$ times a logarithm.',

  notes:
    'Round t is iteration k + 1, and the damping is constant. The variable u is the smallest value of t v_t ' +
    'so far, which only the bound uses. The source defines strong convexity without the factor 1/2, so its ' +
    'constant is mu/2. ' +
    'The condition delta <= 1 and the last term depend on the scale of the losses, which causes a warning on units.',
  tier: 'core',
});

/** Squared distances to the targets in turn, on [-1, 1] from x = 1. */
function squaredLosses(mu: number, targets: number[]) {
  return on(squaredOnInterval({ mu, radius: 1, targets, start: 1 }), largestSequence('beta'), {
    c: 1,
    alpha: 'Ginf^2/mu',
    delta: 1,
    T: 200,
  });
}

/** The damping is 25 times the largest squared gradient. */
function damped() {
  return squaredLosses(0.1, [-1]);
}
