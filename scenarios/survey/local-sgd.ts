/** Local SGD: the theorem and the experiment of each cell, and the ablation. */

import { type MethodRow, on } from 'boundlab';
import { tabulate } from 'boundlab/math';
import { coordinateSigns, gaussian, spectralSoftAbsolute, tiltedQuadratics } from 'boundlab/scenarios';
import { faintNoise, noise, noisyLopsidedSquare, nonConvex, pl, product, wideConvex } from './shared/problems.js';
import { againstExamples, againstK, againstNT, linearRate, logGrid } from './shared/sweeps.js';

/** Two workers that pull in opposite directions, from next to the minimizer. */
const unequalWorkers = product('dent-tilted-free', {
  d: 2,
  flattest: 1,
  D: 1e-9,
  asymmetry: 4,
  knot: Math.SQRT1_2,
  tail: 0.7,
  n: 2,
  share: 0.5,
  tilt: 2,
});

export default {
  name: 'Local SGD',
  group: 'Distributed',
  rank: 180,
  rule: {
    equations: [
      'y^i_k = x^i_k - \\eta\\, g_i(x^i_k)',
      'x^i_{k+1} = \\begin{cases} \\frac1n \\sum_j y^j_k & \\text{if } H \\text{ divides } k + 1 \\\\ y^i_k & \\text{otherwise} \\end{cases}',
    ],
    explanation:
      'Worker $i$ of $n$ has the iterate $x^i$ and the stochastic gradient $g_i$, and $\\eta$ is the step ' +
      'size. The results $y^i$ of the local steps are averaged every $H$ iterations. In the strongly convex ' +
      'cell, each worker has its own loss, and the step size decays.',
  },
  cells: {
    'strongly-convex': {
      theorem: 'distributed/fedavg-strongly-convex',
      order: '1/k',
      note: 'the source’s bound G² on the second moment is replaced by the expected maximum along the run',
      variant: 'FedAvg, measured G',
      rate: {
        on: on(
          tiltedQuadratics({
            curvatures: [1, 0.5].map((c) => tabulate(32, () => c)),
            linearTerms: [1, 0].map((t) => tabulate(32, (j) => (j === 0 ? t : 0))),
            minimizer: tabulate(32, () => 0),
            start: tabulate(32, () => 0.1),
          }),
          noise(2, 32),
          { H: 4 },
        ),
        ...againstK(4000),
        yLabel: 'optimality gap',
      },
    },
    convex: {
      theorem: 'distributed/local-sgd-identical-convex',
      order: '1/√(nT)',
      note: 'identical data',
      variant: 'identical data',
      rate: {
        ...againstNT(1, (M, T) => on(wideConvex, noise(1, 64), { H: 2, M, eta: 0.99 * Math.sqrt(M / T) })),
        yLabel: 'gap of the average',
      },
    },
    pl: {
      theorem: 'distributed/local-sgd-pl',
      order: 'linear + floor',
      note: 'identical data',
      variant: 'identical data',
      rate: {
        on: on(pl(), faintNoise, { H: 4, M: 4, eta: 0.12 }),
        ...linearRate(600),
        yLabel: 'optimality gap',
      },
    },
    'non-convex': {
      theorem: 'distributed/local-sgd-identical-nonconvex',
      order: '1/√(nT)',
      note: 'identical data',
      variant: 'identical data',
      rate: {
        ...againstNT(1, (M, T) => on(nonConvex(), noise(0.7), { H: 2, M, eta: 1.9 * Math.sqrt(M / T) })),
        yLabel: 'mean squared gradient',
      },
    },
    generalization: {
      theorem: 'stability/local-sgd-convex',
      claim: 'gap',
      order: 'ηT/(nm)',
      baseline: 'SGD’s bound',
      variant: 'convex losses',
      note: 'convex losses, n nodes of m examples',
      rate: againstExamples('m', { n: 4, eta: '0.2/L', H: 10 }),
    },
  },
  findings: [
    {
      headline: 'At a fixed step size, averaging lets more workers cut noise',
      theorem: 'distributed/local-sgd-identical-convex',
      label: 'Local SGD',
      ablation: 'no averaging',
      claim: 'sharp',
      without: 'synchronization',
      on: on(noisyLopsidedSquare(0.05), { eta: 0.02, H: 4, T: 3000 }),
      sweep: { M: [1, 100] },
      points: 5,
      runs: 2,
      xLabel: 'workers',
      yLabel: 'mean optimality gap',
      note: 'Parabolas in 4 dimensions that are 20 times flatter on one side, with noise of variance 1. The workers start at the minimizer, and average after every 4 of 3,000 steps of size 0.02.',
      caveat:
        'All workers have the same data. On a quadratic, one average at the end would do as well. The runs start at the minimizer, so a shorter step always lowers the error.',
      retune: { eta: logGrid(0.001, 0.1) },
    },
  ],
  sweeps: [
    {
      theorem: 'distributed/local-sgd-identical-convex',
      on: on(spectralSoftAbsolute({ d: 32, spread: 2, start: 0 }), coordinateSigns({ size: 1 }), {
        eta: '0.01/L',
        H: 10,
        T: 2000,
      }),
      claim: 'sharp',
      sweep: { M: [1, 128] },
      xLabel: 'number of workers',
      yLabel: 'noise floor of the optimality gap',
      note: 'The runs start at the minimizer, so they measure only the noise floor.',
    },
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
