/** Local SGD: the theorem and the experiment of each cell, and the ablation. */

import { type MethodRow, on } from 'boundlab/define';
import { pow, tabulate } from 'boundlab/math';
import { heterogeneousLocalSgd, localSgd } from 'boundlab/methods';
import { gaussian, lopsidedSquare, tiltedLopsidedSquares, tiltedQuadratics } from 'boundlab/scenarios';
import { convex, faintNoise, noise, nonConvex, pl, scaledNoise, unequal } from './shared/problems.ts';
import { againstExamples, againstK, againstNT, upTo } from './shared/sweeps.ts';

/** Two workers that pull in opposite directions, from next to the minimizer. */
const unequalWorkers = tiltedLopsidedSquares({ low: 0.25, tilt: 1, start: 0 });

/** Two workers with the condition number 10, whose curvatures and minimizers differ. */
const twoQuadratics = tiltedQuadratics({
  curvatures: [10, 8].map((steepest) => tabulate(32, (j) => steepest * pow(10, -j / 31))),
  linearTerms: [1, 0].map((slope) => tabulate(32, (j) => (j === 0 ? slope : 0))),
  minimizer: tabulate(32, () => 0),
  start: tabulate(32, () => 0.1),
});

export default {
  name: 'Local SGD',
  group: 'Distributed',
  rank: 180,
  methods: [heterogeneousLocalSgd, localSgd],
  noise: 'yes',
  rule: {
    equations: [
      'y^i_k = x^i_k - \\eta\\, g_i(x^i_k)',
      'x^i_{k+1} = \\begin{cases} \\frac1n \\sum_j y^j_k & \\text{if } H \\text{ divides } k + 1 \\\\ y^i_k & \\text{otherwise} \\end{cases}',
    ],
    explanation:
      'Worker $i$ of $n$ has the iterate $x^i$ and the stochastic gradient $g_i$, and $\\eta$ is the step ' +
      'size. The results $y^i$ of the local steps are averaged every $H$ iterations. Each worker has its own ' +
      'loss, unless the cell says iid. In the strongly convex cell, the step size decays. The iid theorems write $M$ for $n$, and all count the rounds in $r_k$.',
  },
  cells: {
    'strongly-convex': {
      theorem: 'distributed/fedavg-strongly-convex',
      order: '1/k',
      note: 'the source’s bound G² on the second moment is replaced by the expected maximum along the run',
      variant: 'FedAvg, measured G',
      rate: {
        on: on(twoQuadratics, noise(2, 32), { H: 2 }),
        ...againstK(8e4),
        runs: 2,
        yLabel: 'optimality gap',
      },
    },
    convex: {
      theorem: 'distributed/local-sgd-heterogeneous-convex',
      order: '1/√(nT)',
      improvesOn: 'one worker',
      variant: 'additive noise',
      note: 'each worker has its own loss, and its noise does not depend on the point',
      rate: {
        ...againstNT(2, 64, (n, T) => on(unequal.convex(n), scaledNoise(0.3), { H: 2, eta: 1.2 * Math.sqrt(n / T) })),
        yLabel: 'gap of the average',
      },
    },
    pl: {
      theorem: 'distributed/local-sgd-pl',
      order: '(1 − ημ)^k + floor',
      restriction: 'iid',
      rate: {
        on: on(pl, faintNoise, { H: 4, M: 4, eta: 0.12 }),
        ...upTo(600),
        yLabel: 'optimality gap',
      },
    },
    'non-convex': {
      theorem: 'distributed/local-sgd-yu-jin-yang',
      order: '1/√(nT)',
      improvesOn: 'one worker',
      variant: 'different data',
      rate: {
        ...againstNT(2, 64, (n, T) =>
          on(unequal.nonConvex(n), scaledNoise(2.5), { H: 2, eta: 0.44 * Math.sqrt(n / T) }),
        ),
        yLabel: 'mean squared gradient',
      },
    },
    generalization: {
      theorem: 'stability/local-sgd-convex',
      claim: 'gap',
      order: 'ηT/(nm)',
      variant: 'convex losses',
      note: 'convex losses, n nodes of m examples',
      rate: againstExamples('m', { n: 4, eta: '0.2/L', H: 10 }),
    },
    scaling: {
      theorem: 'distributed/local-sgd-identical-convex',
      claim: 'sharp',
      order: 'floor 1/n',
      restriction: 'iid',
      note: 'n workers start at the minimizer, with a fixed step size; on a quadratic, one average at the end would do as well',
      rate: {
        on: on(lopsidedSquare({ curvature: 1, low: 0.25, start: tabulate(32, () => 0) }), noise(1, 32), {
          eta: 0.01,
          H: 2,
          T: 1500,
        }),
        without: 'synchronization',
        sweep: { M: [1, 32] },
        points: 5,
        runs: 2,
        xLabel: 'workers',
        yLabel: 'mean optimality gap',
      },
    },
  },
  otherTheorems: [
    {
      setting: 'non-convex',
      theorem: 'distributed/local-sgd-heterogeneous-nonconvex',
      claim: 'rate',
      after: 'koloskova2020',
      order: '1/√(nT)',
      fullRunOnly: true,
      variant: 'different data',
      note: 'it allows longer steps than the published bound',
    },
    {
      setting: 'convex',
      theorem: 'distributed/local-sgd-identical-convex',
      order: '1/√(nT)',
      restriction: 'iid',
      improvesOn: 'one worker',
      rateName: 'iid',
      fullRunOnly: true,
      rate: {
        ...againstNT(1, 64, (M, T) => on(convex, scaledNoise(0.3), { H: 2, M, eta: 2 * Math.sqrt(M / T) })),
        yLabel: 'gap of the average',
      },
    },
    {
      setting: 'non-convex',
      theorem: 'distributed/local-sgd-identical-nonconvex',
      order: '1/√(nT)',
      restriction: 'iid',
      improvesOn: 'one worker',
      rateName: 'iid',
      fullRunOnly: true,
      rate: {
        ...againstNT(1, 32, (M, T) => on(nonConvex, scaledNoise(2.5), { H: 2, M, eta: 0.9 * Math.sqrt(M / T) })),
        yLabel: 'mean squared gradient',
      },
    },
  ],
  sweeps: [
    {
      theorem: 'distributed/local-sgd-heterogeneous-nonconvex',
      on: ({ eta }) => on(unequalWorkers, gaussian({ sigma2: 1e-6 }), { H: 4, T: Math.ceil(50 / eta) }),
      sweep: { eta: [0.1, 0.001] },
      xLabel: 'step size',
      yLabel: 'floor of the squared gradient norm',
      note: 'The runs start next to the minimizer and have little noise, so they measure only the client drift.',
    },
  ],
} satisfies MethodRow;
