/** Natural gradient: the theorem and the experiment of each cell. */

import { type MethodRow, on } from 'boundlab';
import { diagonal, rows } from 'boundlab/math';
import { linearRate } from './shared/sweeps.js';

export default {
  name: 'Natural gradient',
  group: 'Second order',
  rank: 95,
  rule: {
    equations: ['x_{k+1} = x_k - \\eta\\, F_k^{+} g_k'],
    explanation:
      '$g_k$ is an exact or a stochastic gradient, $\\eta$ is the step size, and $F_k^{+}$ is the pseudoinverse of ' +
      'the Fisher matrix. For the squared loss, $F_k = J_k^\\top J_k$ with the Jacobian $J_k$ of the outputs. The ' +
      'strongly convex cell allows any fixed positive definite matrix. K-FAC keeps one block of $F_k$ for each layer, ' +
      'and approximates it by a Kronecker product.',
  },
  cells: {
    'strongly-convex': {
      theorem: 'second-order/natural-gradient-quadratic',
      claim: 'upper',
      order: 'linear + floor',
      partial: true,
      variant: 'quadratics',
      note: 'quadratics, with a fixed curvature matrix',
      rate: {
        on: on({
          P: diagonal([10, 3, 1, 0.1]),
          Q: diagonal([10, 3.3, 1.1, 0.2]),
          S: diagonal([0.01, 0.003, 0.001, 0.0003]),
          z: [1, -2, 3, 10],
          a: 0.7,
        }),
        ...linearRate(18),
        runs: 8,
        yLabel: 'optimality gap',
      },
    },
    'non-convex': {
      theorem: 'second-order/natural-gradient-overparametrized',
      claim: 'general',
      order: 'linear',
      partial: true,
      variant: 'overparametrized',
      note: 'least squares with a Jacobian of full row rank that changes little',
      rate: {
        on: on({ A: rows('1 0.5 0 0; 0 0.3 0.1 0'), B: rows('1 1 0 0; 0 1 1 1'), y: [1, -1], C: 0.25, eta: 0.3 }),
        ...linearRate(30),
        yLabel: 'squared residual',
      },
    },
  },
  emptyCells: {
    convex: {
      reason: 'no source read',
      source: 'martens2020',
      note: 'The bounds that we read in this review are for quadratics.',
    },
    pl: {
      reason: 'no source read',
      source: 'zhang2019',
      note: 'The non-convex cell has a linear rate under conditions on the Jacobian. We have read none under the PL inequality alone.',
    },
    generalization: {
      reason: 'no source read',
      source: 'zhang2019',
      note: 'Zhang et al. also treat the generalization of wide two-layer networks. We have not read that statement.',
    },
  },
  otherTheorems: [
    {
      setting: 'non-convex',
      theorem: 'second-order/kfac-exactness',
      claim: 'quadratic',
      order: 'quadratic',
      partial: true,
      after: 'bernacchia2018',
      note: 'one step of K-FAC on a deep linear network, near a solution',
    },
  ],
} satisfies MethodRow;
