/** D-PSGD: the theorem and the experiment of each cell, and the ablation. */

import { type MethodRow, on } from 'boundlab/define';
import { decentralizedSgd, diffusionSgd, diffusionSgdAtNode } from 'boundlab/methods';
import {
  coordinateSigns,
  noNoise,
  pair,
  splitDented,
  tiltedDented,
  tiltedLopsidedSquares,
  uniformRing,
} from 'boundlab/scenarios';
import { faintNoise, lazyClique, ring, scaledNoise, THREE_SCALES, unequal } from './shared/problems.ts';
import { againstExamples, againstNT, againstT, upTo } from './shared/sweeps.ts';

const threeScales = tiltedDented({ ...THREE_SCALES, n: 2, tilt: 0.2 });

export default {
  name: 'D-PSGD',
  group: 'Decentralized',
  rank: 190,
  methods: [decentralizedSgd, diffusionSgd, diffusionSgdAtNode],
  noise: 'yes',
  rule: {
    equations: ['x^i_{k+1} = \\sum_{j=1}^n W_{ij} x^j_k - \\eta\\, g_i(x^i_k)'],
    explanation:
      'Node $i$ of $n$ has the iterate $x^i$ and the stochastic gradient $g_i$ of its own loss, and $\\eta$ is' +
      ' the step size. The mixing matrix $W$ is doubly stochastic, and zero between nodes without a link. The' +
      ' convex and the non-convex cell take the gradient step first, and then mix the results.',
  },
  cells: {
    'strongly-convex': {
      theorem: 'decentralized/d-psgd-pl',
      implied: true,
      order: '(1 − ημ)^k + floor',
      rate: {
        on: on(unequal.stronglyConvex, faintNoise, ring, { eta: 0.03 }),
        ...upTo(6000),
        yLabel: 'optimality gap',
      },
    },
    convex: {
      theorem: 'decentralized/dsgd-convex',
      order: '1/√(nT)',
      improvesOn: 'one worker',
      after: 'koloskova2020',
      variant: 'step, then mix',
      rate: {
        ...againstNT(2, 64, (n, T) =>
          on(unequal.convex(n), scaledNoise(1), lazyClique(n), { eta: 0.9 * Math.sqrt(n / T) }),
        ),
        yLabel: 'mean optimality gap',
      },
    },
    pl: {
      theorem: 'decentralized/d-psgd-pl',
      order: '(1 − ημ)^k + floor',
      rate: {
        on: on(unequal.pl, faintNoise, ring, { eta: 0.015 }),
        ...upTo(4500),
        yLabel: 'optimality gap',
      },
    },
    'non-convex': {
      theorem: 'decentralized/dsgd-nonconvex',
      order: '1/√(nT)',
      improvesOn: 'one worker',
      variant: 'step, then mix',
      rate: {
        ...againstNT(2, 64, (n, T) =>
          on(unequal.nonConvex(n), scaledNoise(2.5), lazyClique(n), { eta: 0.7 * Math.sqrt(n / T) }),
        ),
        yLabel: 'mean squared gradient',
      },
    },
    generalization: {
      theorem: 'stability/decentralized-sgd-per-node',
      claim: 'gap',
      order: 'ηT/(nm)',
      variant: 'convex losses',
      note: 'convex losses, n nodes of m examples',
      rate: againstExamples('m', ring, { eta: '0.2/L', r: 1 }),
    },
    scaling: {
      theorem: 'decentralized/d-psgd-pl',
      order: 'floor 1/δ²',
      variant: 'unequal data',
      note: 'two nodes with exact gradients; on a quadratic, their mean would have no floor',
      rate: {
        without: 'gossip',
        on: ({ delta }) =>
          on(
            tiltedLopsidedSquares({ low: 0.25, tilt: 1, start: 0.1 }),
            pair({ weight: delta / 2 }),
            noNoise({ sigma2: 0 }),
            {
              eta: 0.002,
              T: 20_000,
            },
          ),
        sweep: { delta: [0.01, 1] },
        points: 5,
        xLabel: 'spectral gap',
        yLabel: 'final optimality gap',
      },
    },
  },
  otherTheorems: [
    {
      setting: 'non-convex',
      theorem: 'decentralized/d-psgd',
      order: '1/√(nT) + n²/T',
      fullRunOnly: true,
      variant: 'only T varied',
      improvesOn: 'one worker',
      rate: {
        on: ({ T }) => on(threeScales, scaledNoise(1), lazyClique(2), { eta: 0.6 / Math.sqrt(T) }),
        ...againstT(2048, 65_536),
        points: 4,
        runs: 2,
        note: 'Only T is varied, on 2 workers. The bound shows a speed-up only if T grows like n⁵.',
        yLabel: 'mean squared gradient',
      },
    },
    {
      setting: 'strongly-convex',
      theorem: 'decentralized/dsgd-per-node',
      order: '(1 − ημ)^k + floor',
      note: 'the distance of each node; the nodes mix after the step',
    },
  ],
  sweeps: [
    {
      theorem: 'decentralized/dsgd-consensus-floor',
      on: ({ n }) => {
        const gap = (4 / 3) * Math.sin(Math.PI / n) ** 2;
        const problem = on(splitDented({ n, pull: 1, d: 16, spread: 4, start: 1 }), uniformRing({ n }));
        return on(problem, coordinateSigns({ size: 1 }), { a: 6e-5 / gap, T: Math.ceil(3 / gap) });
      },
      sweep: { n: [8, 88] },
      against: 'spectralGap',
      runs: 3,
      xLabel: 'spectral gap of rings with 8 to 88 nodes',
      yLabel: 'mean squared disagreement',
      note: 'The step size is the same on all rings. The heterogeneity causes this rate; noise alone grows more slowly than its bound.',
    },
  ],
} satisfies MethodRow;
