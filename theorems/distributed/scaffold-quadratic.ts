import { on, theorem } from 'boundlab';
import { fedAvg, scaffold } from 'boundlab/methods';
import { pulledQuadratics } from 'boundlab/scenarios';

/** Two workers who are pulled apart. */
const two = (flat: number, c: number, H: number, T: number) =>
  on(
    pulledQuadratics({ start: [1], workers: [1, flat].map((h) => ({ spectrum: [h], rankOne: [0], linearTerm: [3] })) }),
    {
      c,
      H,
      T,
    },
  );

export default theorem({
  title: 'SCAFFOLD on quadratics with similar Hessians',
  summary:
    'On quadratics whose Hessians differ by at most $\\delta$, a round of $H$ steps contracts the error by $(1 ' +
    '- \\eta\\mu)^H + O(\\eta H\\delta)$, for any local minimizers',
  notes:
    'All workers take part, with exact gradients. For any Hessians q < 1 if eta H < 2/L. Longer rounds can ' +
    'diverge, although each worker alone is stable.',
  source: 'karimireddy2020',

  assumes: [
    'finite-sum(n)',
    'quadratic@each',
    'strongly-convex(mu)@each',
    'smooth(L)@each',
    'similar-hessians(delta)',
    'minimizer',
  ],
  method: scaffold,
  parameters: { c: '(0, 1]', eta: 'c/L', H: '1..inf' },
  testRanges: { T: '1..6', H: '1..12' },
  where: {
    a: '(1 - (1 - eta*L)^H)/L',
    b: '(1 - (1 - eta*mu)^H)/mu',
    q: 'min((1 - eta*mu)^H + (b - a)*delta/2, max(1 - a*mu, b*L - 1))',
  },
  symbols: {
    H: 'number of local steps per round',
    c: 'step size in units of 1/L',
    a: 'length of a round along the largest curvature [X^2/F]',
    b: 'that along the smallest [X^2/F]',
    q: 'contraction factor of the error per round',
  },
  claim: 'gap <= q^(2*k)*Delta',
  standing: 'conjectured',
  proofIdea:
    'With its correction a worker descends on a quadratic with the global gradient and its own Hessian $A_i$. Its ' +
    '$H$ steps are that gradient times a geometric series in $I - \\eta A_i$, whose eigenvalues lie between $a$ and ' +
    '$b$. So a round is a gradient step with such a preconditioner. It leaves the mean of $(I - \\eta A_i)^H$, plus ' +
    'the covariance of series and $A_i$.',

  attainedAt: two(1, 0.2, 5, 3),
  mutants: {
    Delta: { counterexample: two(0.1, 1, 12, 3), reason: 'stable whenever each worker is' },
    '(1 - eta*mu)^(2*H*k)*Delta': {
      counterexample: two(0.1, 1, 12, 1),
      reason: 'the rate of as many steps on the mean loss',
    },
  },
  without: {
    corrections: {
      method: fedAvg,
      counterexample: two(0.5, 0.3, 4, 6),
      reason: 'without control variates, client drift biases the limit',
    },
  },
});
