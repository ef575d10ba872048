/** Newton’s method with cubic regularization: the theorem and the experiment of each cell. */

import { type MethodRow, on } from 'boundlab/define';
import { cubicNewton } from 'boundlab/methods';
import { logarithmicWell, logisticTail, wavySquares } from 'boundlab/scenarios';
import { atMinimizer } from './shared/generalization.ts';
import { againstK } from './shared/sweeps.ts';

export default {
  name: 'Cubic Newton',
  group: 'Second order',
  rank: 72,
  methods: [cubicNewton],
  noise: 'no',
  assumes: 'Lipschitz Hessian',
  rule: {
    equations: [
      'x_{k+1} = x_k + \\operatorname*{argmin}_d \\left( g_k^\\top d + \\tfrac12 d^\\top H_k d + ' +
        '\\tfrac{M}{6} \\|d\\|^3 \\right)',
    ],
    explanation:
      'The gradient is $g_k = \\nabla f(x_k)$, and the Hessian is $H_k = \\nabla^2 f(x_k)$. The fixed parameter $M$ ' +
      'is the Lipschitz constant of the Hessian, and penalizes the length of the step $d$.',
  },
  cells: {
    convex: {
      theorem: 'second-order/cubic-regularization-convex',
      order: '1/k²',
      improvesOn: 'GD',
      variant: 'Lipschitz Hessian',
      rate: {
        on: on(logisticTail({ margin: 22 })),
        ...againstK(1e4),
        yLabel: 'optimality gap',
      },
    },
    pl: {
      theorem: 'second-order/cubic-regularization-pl',
      claim: 'linear',
      order: 'linear, Δ^(1/4) steps',
      note: 'superlinear once the gap is small',
      variant: 'Lipschitz Hessian',
      rate: {
        on: ({ x }) => on(wavySquares({ weights: [1, 1, 1], start: [x, 0.7 * x, 0.4 * x] }), { T: 1000 }),
        sweep: { x: [100, 1e5] },
        against: 'Delta',
        stepsTo: 0.1,
        points: 4,
        xLabel: 'initial gap',
        yLabel: 'iterations needed',
      },
    },
    'non-convex': {
      theorem: 'second-order/cubic-regularization-nonconvex',
      claim: 'published',
      order: '1/k^(4/3)',
      improvesOn: 'GD',
      variant: 'Lipschitz Hessian',
      rate: {
        on: on(logarithmicWell({ m: 3e4 })),
        ...againstK(7000),
        note:
          'The run fails the test of the class: it soon leaves the concave part, and the exponent comes from a long ' +
          'convex slope.',
        yLabel: 'best squared gradient',
      },
    },
  },
  emptyCells: {
    'strongly-convex': {
      reason: 'see PL',
      note: 'Strong convexity implies the PL inequality, so the bound of that cell holds here too.',
    },
    generalization: atMinimizer,
    scaling: { reason: 'see PL', note: 'That cell measures the iterations against the initial gap.' },
  },
} satisfies MethodRow;
