/** BFGS: the theorem and the experiment of each cell, and the ablation. */

import { on } from 'boundlab';
import type { MethodRow } from '../../src/reader/surveyRow.js';
import { stronglyConvex } from './shared/problems.js';
import { countIterations, guaranteedIterations, illConditioned, quasiNewtonErrors } from './shared/quasiNewton.js';
import { linearRate } from './shared/sweeps.js';

export default {
  name: 'BFGS',
  group: 'Second order',
  rank: 80,
  cells: {
    'strongly-convex': {
      theorem: 'second-order/bfgs-global',
      order: 'linear',
      note: 'exact line search',
      rate: {
        on: on(stronglyConvex({ d: 32, flattest: 0.2 })),
        ...linearRate(30),
        yLabel: 'optimality gap',
      },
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
      observe(kappas, { bound }) {
        const n = 10;
        const iterations = (memory: number) =>
          kappas.map((kappa) => countIterations(quasiNewtonErrors(illConditioned(n, kappa), memory, 'unit')));
        return {
          method: iterations(Number.POSITIVE_INFINITY),
          bound: kappas.map((kappa) => guaranteedIterations((k) => bound({ kappa, n, k, lambda_0: 1 }))),
          ablation: iterations(0),
        };
      },
      sweep: { kappa: [10, 1e4] },
      runs: 1,
      xLabel: 'condition number',
      yLabel: 'iterations needed',
      note: 'A quadratic in 10 dimensions, with unit steps from the matrix I/L. Iterations are counted until the error has fallen by a factor of a million.',
      caveat: 'The theorem is about quadratics, and its number of iterations grows in proportion to the dimension.',
      retuning: 'Without the update, the best constant step size only halves the number of iterations.',
    },
  ],
} satisfies MethodRow;
