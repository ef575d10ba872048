/** The experiments for gradient descent, SGD and momentum. */
import { on } from 'boundlab';
import { coordinateSigns, spectralQuadratic } from 'boundlab/scenarios';
import type { SurveyExperiment } from '../../src/reader/surveyExperiment.js';

export const gradientDescent: SurveyExperiment = {
  row: 'gd',
  headline: 'With the step size 1/L, the error falls like 1/k',
  theorem: 'gd/convex-exact-all-steps',
  label: 'step size 1/L',
  ablation: 'step size 2/L',
  demo: {
    claim: 'moderate',
    without: 'a step size below 2/L',
    on: on(spectralQuadratic({ d: 100, spread: 1e8, start: 0.1 }), { h: 1 }),
    sweep: { k: [1, 1000] },
    xLabel: 'iterations',
    yLabel: 'optimality gap',
    note: 'A quadratic with 100 curvatures from 1e-8 to 1, from the distance 1.',
  },
  caveat: 'The rate 1/k needs curvatures close to 0. On any fixed quadratic, the error eventually falls linearly.',
  retuning: 'The ablation is only a badly chosen step size: any fixed step size below 2/L converges.',
};

export const sgd: SurveyExperiment = {
  row: 'sgd',
  headline: 'Decaying steps remove the noise floor',
  theorem: 'sgd/bottou-curtis-nocedal-decaying',
  label: 'decaying steps',
  ablation: 'constant step',
  demo: {
    without: 'the decay',
    on: on(spectralQuadratic({ d: 16, spread: 2, start: 0.25 }), coordinateSigns({ size: 0.25 }), {
      beta: '2/mu',
      gamma: 'beta*L - 1',
    }),
    sweep: { k: [10, 1e4] },
    runs: 8,
    xLabel: 'iterations',
    yLabel: 'optimality gap',
    note: 'A quadratic with 16 curvatures from 0.5 to 1, and noise of variance 1. The step sizes are 4/(k + 4), or constantly 0.1.',
  },
  caveat: 'The gain of the decay is that the number of iterations need not be known in advance.',
  retuning: 'The best constant step size for a given number of iterations also ends below the bound.',
};

export const momentum: SurveyExperiment = {
  row: 'momentum',
  headline: 'Momentum turns 1/k into 1/k²',
  theorem: 'momentum/nesterov-convex',
  label: 'Nesterov',
  ablation: 'no momentum',
  demo: {
    without: 'momentum',
    on: on(spectralQuadratic({ d: 100, spread: 1e8, start: 1 })),
    sweep: { k: [10, 1e4] },
    xLabel: 'iterations',
    yLabel: 'optimality gap',
    note: 'A quadratic with 100 curvatures from 1e-8 to 1, and the step size 1/L.',
  },
  caveat: 'The gradients are exact. On any fixed quadratic, both methods eventually converge linearly.',
  retuning: 'Gradient descent stays above the bound with any stable step size.',
};
