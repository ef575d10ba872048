/** Entropy-SGD: the theorem and the experiment of each cell, and the ablation. */

import { type MethodRow, on } from 'boundlab/define';
import { pow } from 'boundlab/math';
import { entropySgd } from 'boundlab/methods';
import { localEntropyCurvature } from './shared/localEntropy.ts';
import { convex, faintNoise, nonConvex, pl, scaledNoise, stronglyConvex } from './shared/problems.ts';
import { againstExamples, againstT, upTo } from './shared/sweeps.ts';

/** The scope grows with the horizon and the thermal noise falls, so that the floor falls like 1/√T. */
const innerLoop = (T: number) => ({
  M: 4,
  gamma: '1.1*L*T^(1/4)',
  tau: '1/gamma',
  alpha: 0.75,
  eps: 0.03 / pow(T, 1 / 8),
});

export default {
  name: 'Entropy-SGD',
  group: 'Seeking flat minima',
  rank: 110,
  methods: [entropySgd],
  noise: 'yes',
  rule: {
    equations: [
      'y \\gets y - \\tau (g(y) + \\gamma (y - x_k)) + \\sqrt{\\tau}\\, \\varepsilon u',
      'z \\gets (1 - \\alpha) z + \\alpha y',
      'x_{k+1} = x_k - \\eta \\gamma (x_k - z)',
    ],
    explanation:
      'Each iteration starts at $y = z = x_k$, and repeats the first two updates $M$ times. These Langevin ' +
      'steps have the stochastic gradient $g$, the step size $\\tau$, the scope $\\gamma$, the thermal noise ' +
      '$\\varepsilon$, and a fresh standard normal vector $u$. Their moving average $z$ has the weight ' +
      '$\\alpha$, and $\\eta$ is the outer step size.',
  },
  cells: {
    'strongly-convex': {
      theorem: 'sharpness/entropy-sgd',
      claim: 'pl',
      implied: true,
      order: '(1 − cημ)^k + floor',
      note: 'scope γ ≥ 3L, too large to seek wide valleys',
      restriction: 'γ ≥ 3L',
      variant: 'large scope',
      rate: {
        on: on(stronglyConvex, faintNoise, { M: 4, eta: 0.49, gamma: 4, tau: 0.25, alpha: 0.75, eps: 1e-4 }),
        ...upTo(600),
        yLabel: 'optimality gap',
      },
    },
    convex: {
      theorem: 'sharpness/entropy-sgd',
      claim: 'convex',
      order: '1/√T + floor',
      note: 'scope γ ≥ 3L, too large to seek wide valleys',
      restriction: 'γ ≥ 3L',
      variant: 'large scope',
      rate: {
        on: ({ T }) => on(convex, scaledNoise(0.25), innerLoop(T), { eta: 4 / Math.sqrt(T) }),
        ...againstT(64, 16_384),
        yLabel: 'mean optimality gap',
      },
    },
    pl: {
      theorem: 'sharpness/entropy-sgd',
      claim: 'pl',
      order: '(1 − cημ)^k + floor',
      note: 'scope γ ≥ 3L, too large to seek wide valleys',
      restriction: 'γ ≥ 3L',
      variant: 'large scope',
      rate: {
        on: on(pl, faintNoise, { M: 4, eta: 0.49, gamma: 4, tau: 0.25, alpha: 0.75, eps: 5e-4 }),
        ...upTo(160),
        yLabel: 'optimality gap',
      },
    },
    'non-convex': {
      theorem: 'sharpness/entropy-sgd',
      claim: 'nonconvex',
      order: '1/√T + floor',
      note: 'scope γ ≥ 3L, too large to seek wide valleys',
      restriction: 'γ ≥ 3L',
      variant: 'large scope',
      rate: {
        on: ({ T }) => on(nonConvex, scaledNoise(0.7), innerLoop(T), { eta: '8/(L*sqrt(T))' }),
        ...againstT(256, 16_384),
        points: 4,
        yLabel: 'mean squared gradient',
      },
    },
    generalization: {
      theorem: 'stability/entropy-sgd-convex',
      claim: 'gap',
      order: 'ηT/n',
      variant: 'convex losses',
      note: 'convex losses; the paper’s non-convex bound cannot be tested, since it is approximate and its hypotheses conflict',
      rate: againstExamples('n', { eta: 0.5, gamma: 1, tau: 0.2, alpha: 0.75, eps: 0.001, K: 3, T: 20 }),
    },
  },
  emptyCells: {
    scaling: {
      reason: 'no such law in its theorems',
      note:
        'Any perturbation of the same size leaves the same floor, so that floor says nothing about the idea of ' +
        'the method.',
    },
  },
  otherTheorems: [
    {
      setting: 'non-convex',
      theorem: 'sharpness/entropy-sgd-keeps-moving',
      order: 'step ≳ ε',
      fullRunOnly: true,
      note: 'a lower bound on the length of a step, which a method without thermal noise violates',
    },
    {
      setting: 'non-convex',
      theorem: 'sharpness/local-entropy-curvature',
      claim: 'valleys',
      order: 'Lγ/(L + γ)',
      restriction: 'one model',
      note: 'the curvature of the local entropy',
    },
  ],
  findings: [
    {
      headline: 'Local entropy caps the curvature at γ',
      theorem: 'sharpness/local-entropy-curvature',
      label: 'local entropy',
      ablation: 'the loss itself',
      claim: 'valleys',
      observe(curvatures, { bound }) {
        const gamma = 1;
        const inverseTemperature = 100;
        const loss = (L: number) => (x: number) => Math.log(Math.cosh(L * x)) / L;
        return {
          method: curvatures.map((L) => localEntropyCurvature(loss(L), gamma, inverseTemperature)),
          bound: curvatures.map((L) => bound({ L, gamma })),
          ablation: curvatures,
        };
      },
      sweep: { L: [0.1, 100] },
      runs: 1,
      xLabel: 'curvature of the loss',
      yLabel: 'curvature of the objective',
      note: 'The loss log(cosh(Lx))/L at its minimizer, with the scope γ = 1 and the inverse temperature 100. The local entropy is computed by quadrature.',
      caveat: 'The bound is about the objective of Entropy-SGD. No bound that we know favors the algorithm over SGD.',
    },
  ],
} satisfies MethodRow;
