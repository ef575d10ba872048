/** The claims on generalization that several rows share. */
import { on, type SurveyCell } from 'boundlab';
import { linearLosses } from 'boundlab/scenarios';
import { opposedLosses } from '../../../theorems/stability/erm-regularized.js';

/** The bound of Lei for an adaptive method. Few runs draw the replaced example, so many short ones are needed. */
export const withinOneEpoch = (theorem: string, parameters: Record<string, number>): SurveyCell => ({
  theorem,
  claim: 'uniform',
  order: 'T/n',
  variant: 'one epoch',
  baseline: 'SGD’s bound',
  note: 'any bounded losses, within one epoch; every method that samples its examples has this bound',
  rate: {
    on: on(linearLosses({ examples: [[1], [-1]], L: 1, start: [0] }), { B: 1, T: 8, ...parameters }),
    sweep: { n: [16, 512] },
    points: 4,
    runs: 3000,
    xLabel: 'training examples',
    yLabel: 'uniform stability',
  },
});

export const overfitting = {
  setting: 'generalization',
  theorem: 'adaptive/overfitting',
  claim: 'adaptive',
  order: '1',
  partial: true,
  note: 'a lower bound: on one problem, every new negative example is misclassified',
} as const;

/** The cell of a method that is run until it reaches the minimizer. */
export const atMinimizer: SurveyCell = {
  theorem: 'stability/erm-regularized',
  claim: 'loss',
  order: '1/(μn)',
  after: 'bousquet2002',
  partial: true,
  variant: 'any exact solver',
  note: 'the minimizer of convex losses with a penalty, whichever method finds it',
  rate: {
    on: ({ n }) => on(opposedLosses(n), linearLosses({ examples: [[1], [-0.5]], L: 1, start: [0] })),
    sweep: { n: [1, 8] },
    points: 4,
    xLabel: 'training examples',
    yLabel: 'uniform stability',
    note: 'The curve compares exact minimizers for linear losses. The method of the row is not run.',
  },
};
