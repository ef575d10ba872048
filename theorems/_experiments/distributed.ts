/** The experiments for the methods whose workers share a server or a center. */
import { on } from 'boundlab';
import { mean, tabulate } from 'boundlab/math';
import { coordinateSigns, gaussian, lopsidedSquare, sumOfCosines } from 'boundlab/scenarios';
import type { ObservationContext } from '../../src/reader/demoSpec.js';
import type { SurveyExperiment } from '../../src/reader/surveyExperiment.js';
import { asynchronousMeanGap, grawaGradients } from './standIns/workers.js';

const WORKERS = 4;
const DURATION = 10_000;

/** The order in which gradients arrive if worker 0 needs `slowdown` units of time for one, and the others need 1. */
function arrivalOrder(slowdown: number): number[] {
  const arrivals: number[] = [];
  for (let time = 1; time <= DURATION; time++)
    for (let worker = time % slowdown === 0 ? 0 : 1; worker < WORKERS; worker++) arrivals.push(worker);
  return arrivals;
}

function observeSlowWorker(slowdowns: readonly number[], { random, bound }: ObservationContext) {
  // The step sizes minimize the leading terms of the bounds, for D = 1 and G^2 = 2.
  const asynchronous = slowdowns.map((slowdown) => {
    const arrivals = arrivalOrder(slowdown);
    const k = arrivals.length;
    const eta = 1 / Math.sqrt(2 * (2 * WORKERS - 1) * k);
    return {
      gap: asynchronousMeanGap(arrivals, eta, () => random.sign()),
      bound: bound({ D: 1, G: Math.SQRT2, M: WORKERS, eta, k }),
    };
  });
  // Waiting for all amounts to one slow worker with a mini-batch.
  const synchronous = slowdowns.map((slowdown) => {
    const rounds = tabulate(Math.floor(DURATION / slowdown), () => 0);
    const eta = 1 / Math.sqrt((1 + 1 / WORKERS) * rounds.length);
    return asynchronousMeanGap(rounds, eta, () => mean(tabulate(WORKERS, () => random.sign())));
  });
  return {
    method: asynchronous.map((run) => run.gap),
    bound: asynchronous.map((run) => run.bound),
    ablation: synchronous,
  };
}

export const downpour: SurveyExperiment = {
  row: 'downpour',
  headline: 'A slow worker does not hold up the others',
  theorem: 'distributed/async-sgd-arbitrary-delay-convex',
  label: 'asynchronous',
  ablation: 'wait for all',
  demo: {
    observe: observeSlowWorker,
    sweep: { slowdown: [1, 1000] },
    xLabel: 'slowdown of one worker',
    yLabel: 'mean optimality gap',
    note: 'Four workers minimize |x| from 1, with the noise ±1, for 10,000 units of time. Three of them need one unit for a gradient.',
  },
  caveat:
    'Time is simulated, communication is free, and all workers have the same data. Without a slow worker, waiting is no worse.',
  retuning: 'With a very slow worker, waiting stays above the bound even with a tuned step size.',
};

/** On a quadratic, workers that never communicate would have the same mean as workers that do. */
const noisyLopsidedSquare = (low: number) =>
  on(lopsidedSquare({ curvature: 1, low, start: [0, 0, 0, 0] }), coordinateSigns({ size: 0.5 }));

export const easgd: SurveyExperiment = {
  row: 'easgd',
  headline: 'With an elastic pull, more workers mean less noise',
  theorem: 'distributed/easgd-strongly-convex',
  ruleOf: 'distributed/easgd-nonconvex',
  label: 'EASGD',
  ablation: 'no pull',
  demo: {
    claim: 'speed-up',
    without: 'the pull',
    on: on(noisyLopsidedSquare(0.25), { eta: 0.02, alpha: 0.2, beta: 0.9, T: 2000 }),
    sweep: { p: [1, 100] },
    settles: true,
    points: 5,
    xLabel: 'workers',
    yLabel: 'squared distance',
    note: 'Parabolas in 4 dimensions that are 4 times flatter on one side, with noise of variance 1, the step size 0.02, α = 0.2 and β = 0.9. The error of the center is averaged over the second half of 2,000 steps from the minimizer.',
  },
  caveat: 'All workers have the same data. On a quadratic, the mean of independent workers would do as well.',
  retuning: 'Other step sizes were not tried for the workers without a pull.',
};

/** The function sum_j (1 - cos(x_j)), from a maximizer. */
const hilltop = (d: number) =>
  sumOfCosines({
    rows: tabulate(d, (i) => tabulate(d, (j) => Number(i === j))),
    weights: tabulate(d, () => 1),
    center: tabulate(d, () => 0),
    start: tabulate(d, () => Math.PI),
  });

export const leaderSgd: SurveyExperiment = {
  row: 'leader-sgd',
  headline: 'Following the best worker avoids a center between valleys',
  theorem: 'distributed/leader-sgd-nonconvex',
  label: 'Leader SGD',
  ablation: 'pull to the mean',
  demo: {
    without: 'a leader',
    on: on(hilltop(8), gaussian({ sigma2: 0.01 }), { p: 3, eta: 0.5, lambda: 0.1 }),
    sweep: { k: [10, 1e4] },
    xLabel: 'iterations',
    yLabel: 'mean squared gradient',
    note: 'Three workers start on a hilltop of a sum of 8 cosines. The noise has the variance 0.01, the step size is 0.5, and the pull is 0.1.',
  },
  caveat: 'The bound does not favor Leader SGD over SGD: workers without any pull satisfy it too.',
  retuning: 'A strong pull toward the mean keeps the workers in one valley, and also ends below the bound.',
};

/** The mean inverse gradient norm of the workers, as the claim prints it. */
const MEAN_INVERSE = 'mean_{i=1}^{p_0} (1/|∇f(x_{i, k})|)';

function observeNoisyWorker(deviations: readonly number[], { random, bound }: ObservationContext) {
  const [d, iterations] = [16, 2000];
  const run = (deviation: number, weighting: 'inverse gradient' | 'equal') => {
    const gradients = grawaGradients(
      {
        curvatures: tabulate(d, (j) => 0.25 + (0.75 * j) / (d - 1)),
        start: tabulate(d, () => 0),
        noises: [deviation, 1, 1, 1].map((size) => () => (size * random.normal()) / Math.sqrt(d)),
        eta: 0.1,
        alpha: 0.05,
      },
      weighting,
    );
    return tabulate(iterations, () => gradients.next().value);
  };
  const weighted = deviations.map((deviation) => run(deviation, 'inverse gradient'));
  const equal = deviations.map((deviation) => run(deviation, 'equal'));
  return {
    method: weighted.map((steps) => mean(steps.map(({ center }) => center))),
    bound: weighted.map((steps) => mean(steps.map(({ meanInverse }) => bound({ [MEAN_INVERSE]: meanInverse })))),
    ablation: equal.map((steps) => mean(steps.map(({ center }) => center))),
  };
}

export const grawa: SurveyExperiment = {
  row: 'grawa',
  headline: 'Weighting by gradients ignores a noisy worker',
  theorem: 'distributed/grawa-quadratic',
  label: 'GRAWA',
  ablation: 'equal weights',
  demo: {
    claim: 'center',
    observe: observeNoisyWorker,
    sweep: { noise: [1, 1000] },
    runs: 2,
    xLabel: 'noise of one worker',
    yLabel: 'gradient norm of center',
    note: 'Four workers on a quadratic with 16 curvatures from 0.25 to 1, three of them with noise of size 1. The curves are means over 2,000 steps of size 0.1, with the pull 0.05.',
  },
  caveat:
    'The bound is the harmonic mean of the workers’ gradient norms. It shows robustness, and not the flatness that the paper aims at. With equal noise, the weights gain little.',
  retuning: 'Other parameters were not tried with equal weights.',
};

export const localSgd: SurveyExperiment = {
  row: 'local-sgd',
  headline: 'Occasional averaging divides the noise among the workers',
  theorem: 'distributed/local-sgd-identical-convex',
  label: 'Local SGD',
  ablation: 'no averaging',
  demo: {
    claim: 'sharp',
    without: 'synchronization',
    on: on(noisyLopsidedSquare(0.05), { eta: 0.02, H: 4, T: 3000 }),
    sweep: { M: [1, 100] },
    points: 5,
    xLabel: 'workers',
    yLabel: 'mean optimality gap',
    note: 'Parabolas in 4 dimensions that are 20 times flatter on one side, with noise of variance 1. The workers start at the minimizer, and average after every 4 of 3,000 steps of size 0.02.',
  },
  caveat: 'All workers have the same data. On a quadratic, one average at the end would do as well.',
  retuning: 'Other step sizes were not tried for the workers that never synchronize.',
};
