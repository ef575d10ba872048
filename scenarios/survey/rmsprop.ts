/** RMSProp: the theorem and the experiment of each cell, and the ablation. */

import { type MethodRow, on } from 'boundlab';
import { huber, noNoise } from 'boundlab/scenarios';
import { largestSequence } from '../../theorems/shared/sequences.js';
import { overfitting, withinOneEpoch } from './shared/generalization.js';
import { alternatingSlopes, alternatingTargets, noise, nonConvex } from './shared/problems.js';
import { againstExamples, againstK, againstT, logGrid } from './shared/sweeps.js';

export default {
  name: 'RMSProp',
  group: 'Adaptive step sizes',
  rank: 50,
  rule: {
    equations: [
      'v_{k+1} = \\beta v_k + (1 - \\beta) g_k^2',
      'x_{k+1} = x_k - \\frac{\\eta_k\\, g_k}{\\sqrt{v_{k+1}} + \\varepsilon}',
    ],
    explanation:
      '$g_k$ is a stochastic gradient at $x_k$, or the gradient of the $k$-th loss in a regret bound. All ' +
      'operations are coordinatewise. The average $v$ starts at 0 and has the decay factor $\\beta$, $\\eta_k$ ' +
      'is the step size, and $\\varepsilon$ the damping. In the regret bounds, $\\beta$ tends to 1, the step ' +
      'size and the damping decay, and the iterates are projected onto a box. SC-RMSProp omits the square ' +
      'root. The non-convex cell has $\\varepsilon$ under the root, and corrects the bias of $v$ as Adam does.',
  },
  cells: {
    'strongly-convex': {
      theorem: 'adaptive/sc-rmsprop',
      claim: 'regret',
      order: 'regret log T',
      note: 'the variant SC-RMSProp, on a box',
      variant: 'SC-RMSProp',
      rate: {
        on: on(alternatingTargets, largestSequence('beta'), { c: 0.9, alpha: '(2 - c)*Ginf^2/mu', delta: 1 }),
        ...againstK(1e4),
        yLabel: 'regret',
      },
    },
    convex: {
      theorem: 'adaptive/rmsprop-convex',
      claim: 'regret',
      order: 'regret √T',
      note: 'β tends to 1; on a box',
      variant: 'β tends to 1',
      rate: {
        on: on(alternatingSlopes, largestSequence('beta'), { c: 0.9, alpha: 1, delta: 0.01 }),
        ...againstK(1e4),
        yLabel: 'regret',
      },
    },
    'non-convex': {
      theorem: 'adaptive/rmsprop-nonconvex',
      order: 'log T/√T',
      rate: {
        on: ({ T }) => on(nonConvex(), noise(0.4), { beta2: 1 - 1 / T, alpha: 0.3 / Math.sqrt(T), eps: 0.01 }),
        ...againstT(16, 4096),
        yLabel: 'mean squared gradient',
      },
    },
    generalization: withinOneEpoch('stability/rmsprop-sampling', { alpha: 0.3, c: 0.01, beta2: 0.9 }),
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
      theorem: 'adaptive/rmsprop-nonconvex-epsilon',
      order: '1/k + floor',
      note: 'fixed ε and η ≤ ε/L, which says little for ε = 10⁻⁸',
    },
    {
      setting: 'non-convex',
      theorem: 'adam/unbounded-gradients',
      order: '1/√T + floor',
      note: 'the gradient norm and not its square; with bias correction and ε = 0',
    },
  ],
  findings: [
    {
      headline: 'Forgetting old gradients tolerates a small step size',
      theorem: 'adam/unbounded-gradients',
      label: 'RMSProp',
      ablation: 'no forgetting',
      without: 'forgetting',
      on: on(huber({ L: 1, kink: 1, start: 3 }), noNoise({ sigma2: 0 }), {
        beta1: 0,
        beta2: 0.9,
        c: '0.001/sqrt(Delta/L)',
      }),
      sweep: { k: [1000, 1e5] },
      points: 9,
      xLabel: 'iterations',
      yLabel: 'mean gradient norm',
      note: 'The Huber function from 3, with exact gradients, the step size 0.001 and β₂ = 0.9. Without forgetting, the method is AdaGrad.',
      caveat:
        'The figure shows tolerance of a small step size. No bound that we know favors RMSProp over a tuned AdaGrad.',
      retune: { eta: logGrid(0.001, 10) },
    },
  ],
  sweeps: [
    {
      theorem: 'stability/rmsprop-sampling',
      claim: 'gap',
      ...againstExamples('n', { alpha: 0.01, c: 0.01, beta2: 0.9, B: 1, T: 100 }),
    },
  ],
} satisfies MethodRow;
