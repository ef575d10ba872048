/** The experiments for gradient descent, SGD and momentum. */
import { on } from 'boundlab';
import { spectralQuadratic } from 'boundlab/scenarios';
import type { SurveyExperiment } from '../../src/theorem/surveyExperiment.js';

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
