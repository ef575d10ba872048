/** The experiments for the methods with adaptive step sizes. */
import { on } from 'boundlab';
import { unevenSlopes } from 'boundlab/scenarios';
import type { SurveyExperiment } from '../../src/theorem/surveyExperiment.js';

export const adaGrad: SurveyExperiment = {
  row: 'adagrad',
  headline: 'AdaGrad adapts to uneven scales',
  theorem: 'adaptive/adagrad-diagonal-regret',
  label: 'AdaGrad',
  ablation: 'one step size',
  demo: {
    without: 'a step size for each coordinate',
    on: ({ d }) => on(unevenSlopes({ d }), { eta: 'Dinf/sqrt(2)', T: 1000 }),
    sweep: { d: [10, 1000] },
    points: 5,
    xLabel: 'dimension',
    yLabel: 'regret',
    note: '1,000 linear losses on a cube, from its worst corner. The slope of coordinate i alternates in sign, and has a size of about 1/i.',
  },
  caveat:
    'The problem is chosen for AdaGrad. On a fixed sum of absolute values with these scales, one tuned step size can be better.',
  retuning: 'In high dimensions, one step size stays above the bound even if it is tuned.',
};
