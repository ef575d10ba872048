/** GRAWA: the theorem and the experiment of each cell, and the ablation. */

import { type MethodRow, type ObservationContext, on, type Tuning } from 'boundlab/define';
import { mean, pow, tabulate } from 'boundlab/math';
import { grawa, grawaAtCenter, heterogeneousGrawa } from 'boundlab/methods';
import { tiltedDented } from 'boundlab/scenarios';
import { convex, faintNoise, nonConvex, pl, scaledNoise, stronglyConvex } from './shared/problems.ts';
import { againstT, logGrid, SHORT_STEPS, upTo } from './shared/sweeps.ts';
import { grawaGradients } from './shared/workers.ts';

/** The mean inverse gradient norm of the workers, as the claim prints it. */
const MEAN_INVERSE = 'mean_{i=1}^{p_0} (1/|∇f(x_{i, k})|)';

export default {
  name: 'GRAWA',
  group: 'Distributed',
  rank: 170,
  methods: [grawa, grawaAtCenter, heterogeneousGrawa],
  noise: 'yes',
  rule: {
    equations: [
      'x^i_{k+1} = x^i_k - \\eta\\, g_i(x^i_k) - \\alpha (x^i_k - z_k)',
      'z_k = \\frac{\\sum_j w_j x^j_k}{\\sum_j w_j}',
      'w_j = \\frac{1}{\\|\\nabla f(x^j_k)\\|}',
    ],
    explanation:
      'Worker $i$ of $n$ has the iterate $x^i$ and the stochastic gradient $g_i$, and $\\eta$ is the step ' +
      'size. The center $z$ gives worker $j$ the weight $w_j$, and pulls with the strength $\\alpha$. As in ' +
      'the paper’s theorems, the workers communicate in every step. In the non-convex cell, each has its own loss.',
  },
  alsoTrueOf: 'one with equal weights, for which only a written proof stops fitting',
  cells: {
    'strongly-convex': {
      theorem: 'distributed/grawa',
      claim: 'pl',
      implied: true,
      order: '(1 − ημ)^k + floor',
      restriction: 'iid',
      note: 'the penalty grows with n',
      rate: {
        on: on(stronglyConvex, faintNoise, { p: 3, alpha: 0.6, eta: 0.25 }),
        ...upTo(900),
        yLabel: 'optimality gap',
      },
    },
    convex: {
      theorem: 'distributed/grawa',
      claim: 'convex',
      order: '1/T^(1/3)',
      restriction: 'iid',
      law: 'none',
      note: 'the penalty grows with n',
      rate: {
        on: ({ T }) => on(convex, scaledNoise(0.01), { p: 3, alpha: 15 / pow(T, 2 / 3), eta: 'alpha/(2*L)' }),
        ...againstT(64, 16_384),
        note: SHORT_STEPS,
        yLabel: 'mean optimality gap',
      },
    },
    pl: {
      theorem: 'distributed/grawa',
      claim: 'pl',
      order: '(1 − ημ)^k + floor',
      restriction: 'iid',
      note: 'the penalty grows with n',
      rate: {
        on: on(pl, faintNoise, { p: 3, alpha: 0.6, eta: 0.25 }),
        ...upTo(200),
        yLabel: 'optimality gap',
      },
    },
    'non-convex': {
      theorem: 'distributed/grawa-nonconvex',
      claim: 'average',
      after: 'dimlioglu2024',
      order: '1/√T + floor',
      note: 'the paper’s Theorem 3 without its false factor 1/n, at the average of the workers; see the errata',
      variant: 'different data',
      rate: {
        on: ({ T }) =>
          on(tiltedDented({ d: 8, spread: 3000, start: 1, n: 2, tilt: 0.002 }), scaledNoise(0.4), {
            c: 1,
            lambda: 0.01,
            eta: `${2.5 / Math.sqrt(T)}/L`,
          }),
        ...againstT(64, 4096),
        points: 4,
        runs: 2,
        yLabel: 'mean squared gradient',
      },
    },
  },
  emptyCells: {
    generalization: {
      reason: 'no bound known to us',
      note: 'The weights of the workers depend on the whole sample, and are not Lipschitz in it, so the usual argument for stability fails.',
    },
    scaling: {
      reason: 'no such law in its theorems',
      note: 'Our bounds have only a penalty that grows with the number of workers. They do not describe a gain from the weights.',
    },
  },
  otherTheorems: [
    {
      setting: 'non-convex',
      theorem: 'distributed/grawa',
      claim: 'nonconvex',
      order: '1/√T',
      restriction: 'iid',
      note: 'the penalty grows with n',
      rate: {
        on: ({ T }) => on(nonConvex, scaledNoise(0.4), { p: 3, alpha: 16 / Math.sqrt(T), eta: 'alpha/(2*L)' }),
        ...againstT(256, 16_384),
        points: 4,
        yLabel: 'mean squared gradient',
      },
    },
    {
      setting: 'non-convex',
      theorem: 'distributed/grawa-nonconvex',
      claim: 'workers',
      after: 'dimlioglu2024',
      order: '1/√T + floor',
      note: 'the same at the workers, as in the paper',
      variant: 'different data',
    },
    {
      setting: 'strongly-convex',
      theorem: 'distributed/grawa-one-step',
      after: 'dimlioglu2024',
      order: 'one step',
      restriction: 'iid',
      fullRunOnly: true,
      note: 'the paper’s Theorem 2 without its sharp minimum, which no smooth function has; see the errata',
    },
    {
      setting: 'strongly-convex',
      theorem: 'distributed/grawa-quadratic',
      order: 'linear + floor',
      restriction: 'quadratics',
      note: 'quadratics',
    },
  ],
  findings: [
    {
      headline: 'At a fixed step size, the weights discount a noisy worker',
      theorem: 'distributed/grawa-quadratic',
      label: 'GRAWA',
      ablation: 'equal weights',
      claim: 'center',
      observe: observeNoisyWorker,
      sweep: { noise: [1, 1000] },
      points: 5,
      runs: 2,
      xLabel: 'noise of one worker',
      yLabel: 'gradient norm of center',
      note: 'Four workers on a quadratic with 16 curvatures from 0.25 to 1, three of them with noise of size 1. The curves are means over 2,000 steps of size 0.1, with the pull 0.05.',
      caveat:
        'The bound is the harmonic mean of the workers’ gradient norms. It shows robustness, and not the flatness that the paper aims at. With equal noise, the weights gain little. The runs start at the minimizer, so a shorter step always lowers the error.',
      retune: { eta: logGrid(1e-5, 0.5), alpha: [0.05, 0.5] },
    },
  ],
} satisfies MethodRow;

function observeNoisyWorker(deviations: readonly number[], { random, bound, retuned }: ObservationContext) {
  const d = 16;
  const iterations = 2000;
  const run = (deviation: number, weighting: 'inverse gradient' | 'equal', tuning?: Tuning) => {
    const gradients = grawaGradients(
      {
        curvatures: tabulate(d, (j) => 0.25 + (0.75 * j) / (d - 1)),
        start: tabulate(d, () => 0),
        noises: [deviation, 1, 1, 1].map((size) => () => (size * random.normal()) / Math.sqrt(d)),
        eta: 0.1,
        alpha: 0.05,
        ...tuning,
      },
      weighting,
    );
    return tabulate(iterations, () => gradients.next().value);
  };
  const weighted = deviations.map((deviation) => run(deviation, 'inverse gradient'));
  const equal = (tuning?: Tuning) =>
    deviations.map((deviation) => mean(run(deviation, 'equal', tuning).map(({ center }) => center)));
  return {
    method: weighted.map((steps) => mean(steps.map(({ center }) => center))),
    bound: weighted.map((steps) => mean(steps.map(({ meanInverse }) => bound({ [MEAN_INVERSE]: meanInverse })))),
    ablation: equal(),
    ...retuned(equal),
  };
}
