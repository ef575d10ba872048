/** Momentum: the theorem and the experiment of each cell, and the ablation. */

import { type LabeledDemo, type MethodRow, on } from 'boundlab';
import { spectralQuadratic } from 'boundlab/scenarios';
import { convex, faintNoise, noise, nonConvex, pl, stronglyConvex } from './shared/problems.js';
import { againstExamples, againstK, againstT, linearRate } from './shared/sweeps.js';

const acceleration: LabeledDemo = {
  on: on(convex({ d: 48, flattest: 1e-9 })),
  ...againstK(4000),
  yLabel: 'optimality gap',
};

export default {
  name: 'Momentum',
  group: 'Gradient methods',
  rank: 30,
  rule: {
    equations: [
      '\\text{Heavy ball: } x_{k+1} = x_k - \\eta\\, g(x_k) + \\beta (x_k - x_{k-1})',
      '\\text{Nesterov: } x_{k+1} = y_k - \\eta\\, g(y_k),\\; y_k = x_k + \\beta (x_k - x_{k-1})',
    ],
    explanation:
      'The gradient $g$ is exact or stochastic, $\\eta$ is the step size, $\\beta$ the momentum, and $y$ the ' +
      'extrapolated point. In the convex cell, $\\beta$ grows toward 1 with $k$. The PL cell writes the heavy ' +
      'ball with a moving average of the gradients. The unified method of the non-convex cell contains both ' +
      'rules.',
  },
  cells: {
    'strongly-convex': {
      theorem: 'momentum/nesterov-strongly-convex',
      order: 'linear, √κ',
      note: 'exact gradients',
      variant: 'Nesterov',
      rate: {
        on: on(stronglyConvex({ flattest: 0.005 })),
        ...linearRate(300),
        yLabel: 'optimality gap',
      },
    },
    convex: {
      theorem: 'momentum/nesterov-convex',
      order: '1/k²',
      note: 'exact gradients',
      variant: 'Nesterov',
      rate: acceleration,
    },
    pl: {
      theorem: 'momentum/stochastic-pl',
      order: 'linear + floor',
      baseline: 'SGD’s bound',
      variant: 'heavy ball',
      rate: {
        on: on(pl(), faintNoise, { beta: 0.5, alpha: 0.2 }),
        ...linearRate(320),
        yLabel: 'optimality gap',
      },
    },
    'non-convex': {
      theorem: 'momentum/unified-nonconvex',
      order: '1/√T',
      variant: 'unified momentum',
      rate: {
        on: ({ T }) => on(nonConvex(), noise(0.4), { beta: 0.9, s: 0, alpha: 1 / (5.1 * Math.sqrt(T)) }),
        ...againstT(64, 16_384),
        yLabel: 'mean squared gradient',
      },
    },
    generalization: {
      theorem: 'stability/sgd-momentum-projected',
      claim: 'gap',
      order: '1/n',
      variant: 'strongly convex',
      note: 'strongly convex losses, momentum below 1/6; tested with weight decay on a ball',
      rate: againstExamples('n', { mu: '0.02*K', R: 10, eta: '0.2/K', beta: 0.001 }),
    },
  },
  otherTheorems: [
    {
      setting: 'convex',
      theorem: 'momentum/unified-convex',
      order: '1/√T',
      note: 'stochastic gradients of a Lipschitz loss; the bound is smallest without momentum',
    },
  ],
  findings: [
    {
      headline: 'Momentum turns 1/k into 1/k²',
      theorem: 'momentum/nesterov-convex',
      label: 'Nesterov',
      ablation: 'no momentum',
      without: 'momentum',
      ...acceleration,
      note: 'A Huber function with 48 curvatures from 1e-9 to 1, and the step size 1/L.',
      caveat: 'The gradients are exact. On any fixed quadratic, both methods eventually converge linearly.',
      retune: { eta: [0.5, 1, 1.5, 1.9, 1.99, 2, 2.5, 5] },
    },
  ],
  sweeps: [
    {
      theorem: 'momentum/nesterov-strongly-convex',
      on: ({ kappa }) => spectralQuadratic({ d: 16, spread: kappa, start: 1 }),
      sweep: { kappa: [10, 1e4] },
      stepsTo: 1e-20,
      xLabel: 'condition number',
      yLabel: 'iterations needed',
    },
  ],
} satisfies MethodRow;
