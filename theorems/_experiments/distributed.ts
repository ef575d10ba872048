/** The experiments for the methods whose workers share a server or a center. */
import { on } from 'boundlab';
import { coordinateSigns, lopsidedSquare } from 'boundlab/scenarios';
import type { SurveyExperiment } from '../../src/theorem/surveyExperiment.js';

/** On a quadratic, workers that never communicate would have the same mean as workers that do. */
const noisyLopsidedSquare = (low: number) =>
  on(lopsidedSquare({ curvature: 1, low, start: [0, 0, 0, 0] }), coordinateSigns({ size: 0.5 }));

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
