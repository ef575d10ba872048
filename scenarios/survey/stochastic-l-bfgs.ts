/** L-BFGS with stochastic gradients: the theorem and the experiment of each cell. */

import { type EmptyCell, type MethodRow, on } from 'boundlab/define';
import { growingVariance } from 'boundlab/scenarios';
import { nonConvex } from './shared/problems.ts';
import { againstT } from './shared/sweeps.ts';

const absent: EmptyCell = {
  reason: 'not in the handbook',
  note: 'The handbook has bounds for this method only on strongly convex and on non-convex losses.',
};

export default {
  name: 'Stoch. L-BFGS',
  group: 'Second order',
  rank: 92,
  fullRunOnly: true,
  // Each source has its own variant, and neither theorem is tested with the matrices that its source uses.
  methods: [],
  noise: 'yes',
  rule: {
    equations: ['x_{k+1} = x_k - \\eta H_k\\, g(x_k)'],
    explanation:
      'The stochastic gradient is $g$, $\\eta$ is the step size, and $H_k$ estimates the inverse Hessian as in ' +
      'L-BFGS. The strongly convex cell has the gradients of SVRG, and counts its epochs. The proofs use only bounds ' +
      'on the eigenvalues of $H_k$.',
  },
  cells: {
    'strongly-convex': {
      theorem: 'second-order/lbfgs-stochastic-linear',
      claim: 'rate',
      order: 'linear',
      withoutCurve: 'epochs too long to run',
      variant: 'SVRG gradients',
      restriction: 'variant',
      note: 'pairs from gradient differences; the required epochs are so long that only d = 1 is tested',
    },
    'non-convex': {
      theorem: 'second-order/lbfgs-multi-batch-nonconvex',
      claim: 'rate',
      order: '1/√T',
      restriction: 'variant',
      note: 'tested on one family of matrices with bounded eigenvalues, not on those of L-BFGS',
      variant: 'simplified matrices',
      rate: {
        on: ({ T }) =>
          on(
            nonConvex,
            growingVariance({ gap: 1, gradient: 1, constant: 1, hasGap: 0, hasGradient: 0, hasConstant: 1 }),
            { a: 0.5, b: 1, eta: 5 / Math.sqrt(T) },
          ),
        ...againstT(1024, 65_536),
        points: 4,
        runs: 2,
        yLabel: 'mean squared gradient',
      },
    },
  },
  emptyCells: { convex: absent, pl: absent, generalization: absent, scaling: absent },
} satisfies MethodRow;
