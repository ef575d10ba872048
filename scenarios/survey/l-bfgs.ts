/** L-BFGS: the theorem and the experiment of each cell, and the ablation. */

import { type MethodRow, on } from 'boundlab';
import { growingVariance } from 'boundlab/scenarios';
import { atMinimizer } from './shared/generalization.js';
import { nonConvex, pl, stronglyConvex } from './shared/problems.js';
import { countIterations, guaranteedIterations, illConditioned, quasiNewtonErrors } from './shared/quasiNewton.js';
import { againstT, linearRate } from './shared/sweeps.js';

export default {
  name: 'L-BFGS',
  group: 'Second order',
  rank: 90,
  rule: {
    equations: [
      'x_{k+1} = x_k - t_k H_k \\nabla f(x_k)',
      'H \\gets V^\\top H V + \\frac{s s^\\top}{s^\\top y}',
      'V = I - \\frac{y s^\\top}{s^\\top y}',
    ],
    explanation:
      'The memory holds the last $m$ pairs of a step $s$ and its change of the gradient $y$, and skips pairs ' +
      'with too little curvature. The matrix $H_k$ starts as the identity $I$ times $s^\\top y/\\|y\\|^2$ for ' +
      'the newest pair, and gets one update for each pair, oldest first. The step size $t_k$ is halved from 1' +
      ' until the Armijo condition holds. The non-convex cell does not run this rule: it multiplies a ' +
      'stochastic gradient by a simpler matrix with bounded eigenvalues.',
  },
  cells: {
    // The bound of Moritz et al. needs epochs of 4e7 steps in four dimensions.
    'strongly-convex': {
      theorem: 'second-order/lbfgs-strongly-convex',
      order: 'linear',
      note: 'exact gradients and a line search',
      variant: 'line search',
      rate: {
        on: on(stronglyConvex({ d: 32, flattest: 0.2 }), { m: 3, c: 0.5 }),
        ...linearRate(30),
        yLabel: 'optimality gap',
      },
    },
    pl: {
      theorem: 'second-order/lbfgs-nonconvex',
      claim: 'pl',
      order: 'linear',
      note: 'cautious updates; constant exponential in the memory',
      variant: 'cautious updates',
      rate: {
        on: on(pl({ d: 32, flattest: 0.1 }), { m: 3, c: 0.5, eps: 0.05 }),
        ...linearRate(20),
        yLabel: 'optimality gap',
      },
    },
    'non-convex': {
      theorem: 'second-order/lbfgs-multi-batch-nonconvex',
      claim: 'rate',
      order: '1/√T',
      note: 'stochastic gradients; tested on one family of matrices with bounded eigenvalues, not on those of L-BFGS',
      variant: 'simplified matrices',
      rate: {
        on: ({ T }) =>
          on(
            nonConvex(),
            growingVariance({ gap: 1, gradient: 1, constant: 0.1, hasGap: 0, hasGradient: 0, hasConstant: 1 }),
            { a: 0.5, b: 1, eta: 1.9 / Math.sqrt(T) },
          ),
        ...againstT(64, 16_384),
        yLabel: 'mean squared gradient',
      },
    },
    generalization: atMinimizer,
  },
  emptyCells: {
    convex: {
      reason: 'no source read',
      source: 'liu1989',
      note: 'The classical analysis needs strong convexity. We could read no bound on the gap without it.',
    },
  },
  otherTheorems: [
    {
      setting: 'strongly-convex',
      theorem: 'second-order/lbfgs-stochastic-linear',
      claim: 'rate',
      order: 'linear',
      partial: true,
      note: 'SVRG gradients; pairs from gradient differences; the required epochs are so long that only d = 1 is tested',
    },
    {
      setting: 'non-convex',
      theorem: 'second-order/lbfgs-nonconvex',
      order: '1/k',
      note: 'cautious updates; constant exponential in the memory',
    },
    {
      setting: 'strongly-convex',
      theorem: 'second-order/lbfgs-equals-cg',
      claim: 'rate',
      order: 'linear, √κ',
      partial: true,
      note: 'quadratics, with exact line search',
    },
  ],
  findings: [
    {
      headline: 'With a short memory, about √κ iterations suffice',
      theorem: 'second-order/lbfgs-equals-cg',
      label: 'L-BFGS',
      ablation: 'no memory',
      claim: 'rate',
      observe(kappas, { bound, retuned }) {
        const iterations = (memory: number, relaxation = 1) =>
          kappas.map((kappa) =>
            countIterations(quasiNewtonErrors(illConditioned(300, kappa), memory, 'exact line search', relaxation)),
          );
        const contraction = (kappa: number) => (Math.sqrt(kappa) - 1) / (Math.sqrt(kappa) + 1);
        return {
          method: iterations(3),
          bound: kappas.map((kappa) => guaranteedIterations((k) => bound({ q: contraction(kappa), k, lambda_0: 1 }))),
          ablation: iterations(0),
          ...retuned(({ relaxation }) => iterations(0, relaxation)),
        };
      },
      sweep: { kappa: [10, 1000] },
      points: 5,
      runs: 1,
      xLabel: 'condition number',
      yLabel: 'iterations needed',
      note: 'A quadratic in 300 dimensions, with exact line search and a memory of 3 pairs. Iterations are counted until the error has fallen by a factor of a million.',
      caveat:
        'On a quadratic with exact line search, L-BFGS equals conjugate gradients. The bound does not extend to other functions. Steepest descent with slightly shortened steps gains most of this.',
      retune: { relaxation: [0.5, 0.7, 0.8, 0.85, 0.9, 0.93, 0.95, 0.98, 1, 1.5, 1.9] },
    },
  ],
} satisfies MethodRow;
