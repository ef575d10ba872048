/** Conjugate gradient: the theorem and the experiment of each cell. */

import { type EmptyCell, type MethodRow, on } from 'boundlab';
import { spectralQuadratic } from 'boundlab/scenarios';
import { linearRate } from './shared/sweeps.js';

const nonlinear: EmptyCell = {
  reason: 'no source read',
  source: 'nocedal2006',
  note: 'Beyond quadratics, the method needs a line search. We have read no rate for such a variant.',
};

export default {
  name: 'Conjugate gradient',
  group: 'Gradient methods',
  rank: 34,
  rule: {
    equations: [
      'x_{k+1} = x_k + \\frac{\\|r_k\\|^2}{p_k^\\top H p_k}\\, p_k',
      'p_{k+1} = r_{k+1} + \\frac{\\|r_{k+1}\\|^2}{\\|r_k\\|^2}\\, p_k',
    ],
    explanation:
      'The loss is a quadratic with the Hessian $H$, and $r_k = -\\nabla f(x_k)$ is the residual. The first direction ' +
      'is $p_0 = r_0$.',
  },
  cells: {
    'strongly-convex': {
      theorem: 'momentum/conjugate-gradient-energy-norm',
      claim: 'chebyshev',
      order: 'linear',
      partial: true,
      variant: 'quadratics',
      note: 'quadratics',
      rate: {
        on: on(spectralQuadratic({ d: 200, spread: 100, start: 1 })),
        ...linearRate(50),
        yLabel: 'error in the energy norm',
      },
    },
  },
  emptyCells: {
    convex: nonlinear,
    pl: nonlinear,
    'non-convex': nonlinear,
    generalization: {
      reason: 'no source read',
      source: 'hestenes1952',
      note: 'We could read no generalization bound for this method. The citation is the paper that introduced it.',
    },
  },
  sweeps: [
    {
      theorem: 'momentum/conjugate-gradient-energy-norm',
      on: ({ kappa }) => spectralQuadratic({ d: 5000, spread: kappa, start: 1 }),
      sweep: { kappa: [10, 1e4] },
      xLabel: 'condition number',
      yLabel: 'iterations needed',
      stepsTo: 1e-8,
      note: 'The rate needs a dimension that is well above the number of iterations.',
    },
  ],
} satisfies MethodRow;
