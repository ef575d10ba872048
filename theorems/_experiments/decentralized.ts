/** The experiments for the methods whose nodes communicate only with their neighbors. */
import { on } from 'boundlab';
import { addScaled, dot, meanVector, type Rows, tabulate } from 'boundlab/math';
import { noNoise, pair, tiltedLopsidedSquares } from 'boundlab/scenarios';
import { metropolis } from '../../src/problems/functions/mixingMatrix.js';
import type { DemoSpec, ObservationContext } from '../../src/reader/demoSpec.js';
import type { SurveyExperiment } from '../../src/reader/surveyExperiment.js';
import {
  adjacentLeaderNodes,
  contractionFactor,
  gossipRound,
  type RandomMatchings,
  squaredConsensusError,
} from './standIns/gossip.js';

export const decentralizedSgd: SurveyExperiment = {
  row: 'd-psgd',
  headline: 'The error floor falls with the squared spectral gap',
  theorem: 'decentralized/d-psgd-pl',
  label: 'D-PSGD',
  ablation: 'no gossip',
  demo: {
    without: 'gossip',
    on: ({ spectralGap }) =>
      on(
        tiltedLopsidedSquares({ low: 0.25, tilt: 1, start: 0 }),
        pair({ weight: spectralGap / 2 }),
        noNoise({ sigma2: 0 }),
        {
          eta: 0.002,
          T: 20_000,
        },
      ),
    sweep: { spectralGap: [0.01, 1] },
    points: 5,
    xLabel: 'spectral gap',
    yLabel: 'final optimality gap',
    note: 'Two nodes have a parabola that is 4 times flatter on one side, plus x or minus x. They take 20,000 exact gradient steps of size 0.002.',
  },
  caveat:
    'The floor comes only from the unequal data, and the bound is far above it. On a quadratic, the mean of the nodes would have no floor.',
  retuning: 'Retuning has no meaning: without gossip, the nodes reach their own minimizers with any stable step size.',
};

const CLIQUE = 16;

/** Two cliques consist of 15 matchings, and their bridge is another one. On average, one matching is active. */
function twoCliques(bridgeProbability: number, alpha: number): RandomMatchings {
  const nodes = tabulate(2 * CLIQUE, (i) => i);
  const withinCliques = tabulate(CLIQUE - 1, (l) => nodes.map((i) => i ^ (l + 1)));
  const bridge = nodes.with(0, CLIQUE).with(CLIQUE, 0);
  return {
    matchings: [...withinCliques, bridge],
    probabilities: [...withinCliques.map(() => (1 - bridgeProbability) / (CLIQUE - 1)), bridgeProbability],
    alpha,
  };
}

function observeGossip(rounds: readonly number[], { random, bound }: ObservationContext) {
  // The probability 0.42 maximizes the connectivity of the expected graph. Each alpha minimizes its contraction factor.
  const optimized = twoCliques(0.42, 0.5);
  const uniform = twoCliques(1 / CLIQUE, 0.53);
  // The cliques disagree, and the squared error is 1.
  const start = tabulate(2 * CLIQUE, (i) => (i < CLIQUE ? 1 : -1) / Math.sqrt(2 * CLIQUE));
  const errors = (network: RandomMatchings): number[] => {
    let x = start;
    let k = 0;
    return rounds.map((last) => {
      for (; k < last; k++) {
        const isActive = network.probabilities.map((probability) => random.uniform() < probability);
        x = gossipRound(network, isActive, x);
      }
      return squaredConsensusError(x);
    });
  };
  const factor = contractionFactor(optimized);
  return {
    method: errors(optimized),
    bound: rounds.map((k) => bound({ '|M - J|_2': factor, 'tr(S_0)': 1, k })),
    ablation: errors(uniform),
  };
}

export const matcha: SurveyExperiment = {
  row: 'matcha',
  headline: 'Favoring the critical link speeds up mixing',
  theorem: 'decentralized/gossip-matcha',
  label: 'MATCHA',
  ablation: 'equal chances',
  demo: {
    claim: 'consensus',
    observe: observeGossip,
    sweep: { k: [0, 1200] },
    runs: 32,
    xScale: 'linear',
    xLabel: 'rounds',
    yLabel: 'squared consensus error',
    note: 'Two cliques of 16 nodes and a bridge form 16 matchings, of which one is active on average. The bridge has the probability 0.42 instead of 1/16.',
  },
  caveat: 'The figure shows gossip alone, without gradients, and with an equal budget of matchings.',
  retuning: 'The ablation already has the link weight with the best contraction factor.',
};

/** A clique of four nodes with a tail of four. */
const TAILED_CLIQUE: readonly (readonly [number, number])[] = [
  ...tabulate(4, (i) => tabulate(i, (j) => [j, i] as const)).flat(),
  ...tabulate(4, (i) => [3 + i, 4 + i] as const),
];

/** Measures the mean gap of the worst node, relative to the first weight of the leaders, which is 0. */
function relativeGaps(omegas: readonly number[], { random }: ObservationContext, heterogeneity: number): number[] {
  const [nodeCount, d, iterations] = [8, 8, 2000];
  const draw = (): number => random.normal() / Math.sqrt(d);
  const { weights } = metropolis(nodeCount, TAILED_CLIQUE);
  const offsets = tabulate(nodeCount, () => tabulate(d, () => heterogeneity * draw()));
  const centers: Rows = offsets.map((offset) => addScaled(offset, -1, meanVector(offsets)));
  // All weights of the leaders get the same noise.
  const noises = tabulate(iterations * nodeCount * d, draw);
  const gaps = omegas.map((omega) => {
    let position = 0;
    const run = adjacentLeaderNodes({ weights, centers, eta: 0.02, omega, noise: () => noises[position++] });
    const totals = centers.map(() => 0);
    for (let k = 0; k < iterations; k++) for (const [i, x] of run.next().value.entries()) totals[i] += dot(x, x);
    return Math.max(...totals);
  });
  return gaps.map((gap) => gap / gaps[0]);
}

const AGAINST_LEADER_WEIGHT: DemoSpec = {
  sweep: { omega: [0, 0.3] },
  runs: 3,
  xScale: 'linear',
  xLabel: 'weight of the leaders',
  yLabel: 'relative gap of worst node',
  note: 'Quadratics on a clique of 4 nodes with a tail of 4, with noise of variance 1. The gap of the worst node is averaged over 2,000 steps of size 0.02, and divided by its value without leaders.',
};

export const adjacentLeaders: SurveyExperiment = {
  row: 'al-dsgd',
  headline: 'No bound that we know favors the leaders',
  theorem: 'decentralized/al-dsgd',
  label: 'identical data',
  ablation: 'no leaders',
  demo: {
    ...AGAINST_LEADER_WEIGHT,
    observe: (omegas, context) => ({ method: relativeGaps(omegas, context, 0), ablation: omegas.map(() => 1) }),
  },
  others: [
    {
      label: 'unequal data',
      theorem: 'decentralized/al-dsgd',
      demo: { ...AGAINST_LEADER_WEIGHT, observe: (omegas, context) => ({ method: relativeGaps(omegas, context, 1) }) },
    },
  ],
  caveat:
    'This is an observation, and a large weight can hurt with unequal data. Our bound grows with the weight of the leaders, and covers only far smaller weights. We have not seen the paper’s theorem, and did not try its changing graphs.',
  retuning: 'Other step sizes were not tried.',
};
