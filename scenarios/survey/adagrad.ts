/** AdaGrad: the theorem and the experiment of each cell, and the ablation. */

import { type MethodRow, on } from 'boundlab';
import { unevenSlopes } from 'boundlab/scenarios';
import { overfitting, withinOneEpoch } from './shared/generalization.js';
import { alternatingSlopes, alternatingTargets, noise, nonConvex } from './shared/problems.js';
import { againstExamples, againstK } from './shared/sweeps.js';

export default {
  name: 'AdaGrad',
  group: 'Adaptive step sizes',
  rank: 40,
  rule: {
    equations: ['v_{k+1} = v_k + g_k^2', 'x_{k+1} = x_k - \\frac{\\eta\\, g_k}{\\sqrt{v_{k+1} + \\varepsilon}}'],
    explanation:
      '$g_k$ is a stochastic gradient at $x_k$, or the gradient of the $k$-th loss in a regret bound. All ' +
      'operations are coordinatewise. The sum $v$ starts at 0, $\\eta$ is the step size, and $\\varepsilon \\ge ' +
      '0$ is the damping. SC-Adagrad omits the square root. The regret bounds project each iterate onto a ' +
      'box.',
  },
  cells: {
    'strongly-convex': {
      theorem: 'adaptive/sc-adagrad',
      claim: 'regret',
      order: 'regret log T',
      note: 'the variant SC-Adagrad, on a box',
      variant: 'SC-Adagrad',
      rate: {
        on: on(alternatingTargets, { alpha: 'Ginf^2/mu', delta: 1 }),
        ...againstK(1e4),
        yLabel: 'regret',
      },
    },
    convex: {
      theorem: 'adaptive/adagrad-diagonal-regret',
      order: 'regret √T',
      rate: {
        on: on(alternatingSlopes, { eta: 'Dinf/sqrt(2)' }),
        ...againstK(1e4),
        yLabel: 'regret',
      },
    },
    'non-convex': {
      theorem: 'adaptive/adagrad-nonconvex',
      order: 'log T/√T',
      rate: {
        on: on(nonConvex(), noise(0.4), { alpha: 0.2, eps: 0.01 }),
        ...againstK(16_000),
        yLabel: 'mean squared gradient',
      },
    },
    generalization: withinOneEpoch('stability/rmsprop-sampling', { alpha: 0.3, c: 0.01, beta2: 1 }),
  },
  emptyCells: {
    pl: {
      reason: 'no source read',
      source: 'xie2020',
      note: 'Xie, Wu and Ward treat AdaGrad-Norm under the PL inequality. We could not read that paper, or one on this method.',
    },
  },
  otherTheorems: [
    {
      setting: 'generalization',
      theorem: 'stability/rmsprop-sampling',
      claim: 'gap',
      order: 'αT²/n',
      variant: 'step length only',
      note: 'any Lipschitz losses; the bound uses only the length of a step',
    },
    overfitting,
    {
      setting: 'non-convex',
      theorem: 'adaptive/adagrad-norm-nonconvex',
      claim: 'short',
      order: '1/k',
      note: 'AdaGrad-Norm with exact gradients, and an initial step size of at most 1/L',
    },
    {
      setting: 'non-convex',
      theorem: 'adaptive/adagrad-norm-nonconvex',
      claim: 'long',
      order: '1/k',
      note: 'AdaGrad-Norm with exact gradients, and any larger initial step size',
    },
    {
      setting: 'convex',
      theorem: 'adaptive/adagrad-norm-damped-regret',
      order: 'regret √T',
      after: 'streeter2010',
      note: 'AdaGrad-Norm, with one step size for all coordinates',
    },
  ],
  findings: [
    {
      headline: 'AdaGrad adapts to uneven scales',
      theorem: 'adaptive/adagrad-diagonal-regret',
      label: 'AdaGrad',
      ablation: 'one step size',
      without: 'coordinateSteps',
      on: ({ d }) => on(unevenSlopes({ d }), { eta: 'Dinf/sqrt(2)', T: 1000 }),
      sweep: { d: [10, 1000] },
      points: 5,
      xLabel: 'dimension',
      yLabel: 'regret',
      note: '1,000 linear losses on a cube, from its worst corner. The slope of coordinate i alternates in sign, and has a size of about 1/i.',
      caveat:
        'The problem is chosen for AdaGrad. On a fixed sum of absolute values with these scales, one tuned step size can be better.',
      retune: { eta: [0.02, 0.1, 0.15, 0.2, 0.25, 0.3, 0.4, 0.5, 2] },
    },
  ],
  sweeps: [
    {
      theorem: 'stability/rmsprop-sampling',
      claim: 'gap',
      ...againstExamples('n', { alpha: 0.01, c: 0.01, beta2: 1, B: 1, T: 100 }),
    },
  ],
} satisfies MethodRow;
