/** The heavy ball: the theorem and the experiment of each cell, and its cycle. */

import { type MethodRow, on } from 'boundlab/define';
import { type RealVector, runMethod } from 'boundlab/math';
import { heavyBall, movingAverageSgd, stochasticHeavyBall, unifiedMomentum } from 'boundlab/methods';
import { absoluteSum, halfParabolas, spectralQuadratic } from 'boundlab/scenarios';
import { faintNoise, nonConvex, pl, scaledNoise } from './shared/problems.ts';
import { againstExamples, againstKappa, againstT, upTo } from './shared/sweeps.ts';

/** The gradient of scenarios/strongly-convex/lessard.ts. */
const threeSlopes = ([x]: RealVector) => [x < 1 ? 25 * x : Math.max(x + 24, 25 * x - 24)];

export default {
  name: 'Heavy ball',
  group: 'Gradient methods',
  rank: 28,
  methods: [heavyBall, movingAverageSgd, stochasticHeavyBall, unifiedMomentum],
  noise: 'yes',
  rule: {
    equations: ['x_{k+1} = x_k - \\eta\\, g(x_k) + \\beta (x_k - x_{k-1})'],
    explanation:
      'With a stochastic gradient $g$, this is SGD with momentum. The step size is $\\eta$, and $\\beta$ is the ' +
      'momentum. The PL cell writes the method with a moving average of the gradients. Polyak’s parameters are ' +
      'those that are best on quadratics.',
  },
  cells: {
    'strongly-convex': {
      theorem: 'momentum/heavy-ball-strongly-convex',
      order: '(1 − ημ)^k',
      restriction: 'no noise',
      variant: 'no noise',
      note: 'not with Polyak’s parameters, with which the method can cycle',
      rate: { on: on(halfParabolas({ d: 8, kappa: 50 }), { h: 0.5 }), ...upTo(300), yLabel: 'optimality gap' },
    },
    convex: {
      theorem: 'momentum/unified-convex',
      order: '1/√T',
      variant: 'Lipschitz losses',
      note: 'also for Nesterov’s momentum; the bound is smallest without momentum',
      rate: {
        on: on(absoluteSum({ d: 8, spread: 1000 }), scaledNoise(1), { beta: 0.5, s: 0, c: 1 }),
        ...againstT(16, 4096),
        yLabel: 'mean optimality gap',
      },
    },
    pl: {
      theorem: 'momentum/stochastic-pl',
      order: '(1 − αμ)^k + floor',
      rate: {
        on: on(pl, faintNoise, { beta: 0.9, alpha: 0.049 }),
        ...upTo(1700),
        yLabel: 'optimality gap',
      },
    },
    'non-convex': {
      theorem: 'momentum/liu-gao-yin-nonconvex',
      after: 'liu2020momentum',
      order: '1/√T',
      rate: {
        on: ({ T }) => on(nonConvex, scaledNoise(4), { beta: 0.9, h: 32 / Math.sqrt(T) }),
        ...againstT(1024, 262_144),
        runs: 2,
        yLabel: 'mean squared gradient',
      },
    },
    generalization: {
      theorem: 'stability/sgd-momentum',
      claim: 'gap',
      order: '1/(μn)',
      restriction: 'strongly convex',
      variant: 'weight decay',
      note: 'convex losses with the weight decay μ; a large momentum needs a very short step',
      rate: againstExamples('n', { mu: '0.5*L', eta: '0.02/L', beta: 0.5 }),
    },
    scaling: {
      theorem: 'momentum/heavy-ball-quadratic',
      order: '√κ steps',
      after: 'polyak1964',
      improvesOn: 'GD',
      restriction: 'quadratics',
      variant: 'quadratics, no noise',
      rate: againstKappa(1e-10, (kappa) => spectralQuadratic({ d: 8, spread: kappa, start: 1 })),
    },
  },
  otherTheorems: [
    {
      setting: 'non-convex',
      theorem: 'momentum/yu-jin-yang-nonconvex',
      order: '1/√T',
      note: 'its noise floor has a further factor 1/(1 − β)',
      rateName: 'published',
      rate: {
        on: ({ T }) => on(nonConvex, scaledNoise(4), { beta: 0.9, eta: 0.045 / Math.sqrt(T) }),
        ...againstT(1024, 262_144),
        runs: 2,
        yLabel: 'mean squared gradient',
      },
    },
    {
      setting: 'strongly-convex',
      theorem: 'momentum/heavy-ball-quadratic',
      order: 'k((√κ − 1)/(√κ + 1))^k',
      after: 'polyak1964',
      restriction: 'quadratics',
      variant: 'quadratics, no noise',
      rate: { on: on(spectralQuadratic({ d: 8, spread: 100, start: 1 })), ...upTo(120), yLabel: 'distance' },
    },
    {
      setting: 'strongly-convex',
      theorem: 'momentum/heavy-ball-counterexample',
      claim: 'cycle',
      order: 'can fail',
      after: 'lessard2016',
      restriction: 'Polyak’s β',
      variant: 'Polyak’s parameters',
    },
    {
      setting: 'non-convex',
      theorem: 'momentum/unified-nonconvex',
      order: '1/√T',
      note: 'also for Nesterov’s momentum',
      variant: 'bounded gradients',
      rateName: 'unified',
      fullRunOnly: true,
      rate: {
        on: ({ T }) => on(nonConvex, scaledNoise(2), { beta: 0.9, s: 0, alpha: 0.1 / Math.sqrt(T) }),
        ...againstT(64, 16_384),
        yLabel: 'mean squared gradient',
      },
    },
    {
      setting: 'generalization',
      theorem: 'stability/sgd-momentum-projected',
      claim: 'gap',
      order: '1/n',
      restriction: 'strongly convex',
      variant: 'strongly convex',
      note: 'strongly convex losses, momentum below 1/6; tested with weight decay on a ball',
      rateName: 'projected',
      rate: againstExamples('n', { mu: '0.02*K', R: 10, eta: '0.2/K', beta: 0.001 }),
    },
  ],
  findings: [
    {
      headline: 'Tuned for quadratics, the heavy ball can cycle forever',
      theorem: 'momentum/heavy-ball-counterexample',
      claim: 'cycle',
      label: 'heavy ball',
      observe(iterations, { bound }) {
        const iterates = runMethod(heavyBall({ eta: 1 / 9, beta: 4 / 9 }), threeSlopes, [3.3], iterations.at(-1)!);
        return {
          method: iterations.map((k) => iterates[k][0]),
          bound: iterations.map((k) => bound({ k, s: 1, D: 3.3 })),
        };
      },
      runs: 1,
      sweep: { k: [1, 30] },
      points: 30,
      xScale: 'linear',
      yScale: 'linear',
      xLabel: 'iterations',
      yLabel: 'iterate',
      note: 'The strongly convex function of Lessard et al., with κ = 25 and the minimizer 0, from the start 3.3.',
      caveat: 'The cycle needs Polyak’s parameters and a suitable start. With a shorter step, the method converges.',
    },
  ],
} satisfies MethodRow;
