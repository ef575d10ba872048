/** BFGS: the theorem and the experiment of each cell, and the ablation. */

import { type MethodRow, on } from 'boundlab';
import { atMinimizer } from './shared/generalization.js';
import { stronglyConvex } from './shared/problems.js';
import { countIterations, guaranteedIterations, illConditioned, quasiNewtonErrors } from './shared/quasiNewton.js';
import { linearRate } from './shared/sweeps.js';

export default {
  name: 'BFGS',
  group: 'Second order',
  rank: 80,
  rule: {
    equations: [
      'x_{k+1} = x_k - t_k H_k \\nabla f(x_k)',
      'H_{k+1} = V_k^\\top H_k V_k + \\frac{s_k s_k^\\top}{s_k^\\top y_k}',
      'V_k = I - \\frac{y_k s_k^\\top}{s_k^\\top y_k}',
    ],
    explanation:
      'The step is $s_k = x_{k+1} - x_k$, and the change of the gradient is $y_k = \\nabla f(x_{k+1}) - \\nabla' +
      ' f(x_k)$. The matrix $H_k$ estimates the inverse Hessian, and $I$ is the identity. In the cell, an ' +
      'exact line search gives the step size $t_k$.',
  },
  cells: {
    'strongly-convex': {
      theorem: 'second-order/bfgs-global',
      order: 'linear',
      note: 'exact line search',
      variant: 'exact line search',
      rate: {
        on: on(stronglyConvex({ d: 32, flattest: 0.2 })),
        ...linearRate(30),
        yLabel: 'optimality gap',
      },
    },
    generalization: atMinimizer,
  },
  emptyCells: {
    convex: {
      reason: 'no source read',
      source: 'powell1976',
      note: 'Powell treats convex functions with an inexact line search. We could not read that paper.',
    },
    pl: {
      reason: 'no source read',
      source: 'powell1976',
      note: 'Powell’s analysis needs convexity. We could read no bound under the PL inequality alone.',
    },
    'non-convex': {
      reason: 'can fail',
      source: 'berahas2016',
      note: 'Without a safeguard such as cautious updates, BFGS can fail on non-convex functions, as Berahas et al. note in their Section 3.2.',
    },
  },
  otherTheorems: [
    {
      setting: 'strongly-convex',
      theorem: 'second-order/bfgs-superlinear-rodomanov-nesterov',
      order: 'superlinear',
      partial: true,
      note: 'quadratics',
    },
  ],
  findings: [
    {
      headline: 'Learning the curvature turns κ into log κ',
      theorem: 'second-order/bfgs-superlinear-rodomanov-nesterov',
      label: 'BFGS',
      ablation: 'no update',
      claim: 'sharper',
      observe(kappas, { bound, retuned }) {
        const n = 10;
        const iterations = (memory: number, eta = 1) =>
          kappas.map((kappa) => countIterations(quasiNewtonErrors(illConditioned(n, kappa), memory, 'unit', eta)));
        return {
          method: iterations(Number.POSITIVE_INFINITY),
          bound: kappas.map((kappa) => guaranteedIterations((k) => bound({ kappa, n, k, lambda_0: 1 }))),
          ablation: iterations(0),
          ...retuned(({ eta }) => iterations(0, eta)),
        };
      },
      sweep: { kappa: [10, 1e4] },
      runs: 1,
      xLabel: 'condition number',
      yLabel: 'iterations needed',
      note: 'A quadratic in 10 dimensions, with unit steps from the matrix I/L. Iterations are counted until the error has fallen by a factor of a million.',
      caveat: 'The theorem is about quadratics, and its number of iterations grows in proportion to the dimension.',
      retune: { eta: [0.5, 1, 1.5, 1.9, 1.99, 1.9998, 2.1] },
    },
  ],
} satisfies MethodRow;
