/** The claims on generalization that several rows share. */
import type { EmptyCell, SurveyCell } from 'boundlab/define';

/** The bound of Lei for an adaptive method. */
export const withinOneEpoch = (theorem: string): SurveyCell & { setting: 'generalization' } => ({
  setting: 'generalization',
  theorem,
  claim: 'uniform',
  order: 'T/n',
  fullRunOnly: true,
  restriction: 'any method',
  variant: 'bounded losses',
  note:
    'it says something only within one epoch; every method that samples its examples has this bound, and a curve ' +
    'would show only the chance of drawing one example',
});

/** The counterexample of Wilson et al. is about AdaGrad, RMSProp and Adam. */
export const overfitting: SurveyCell = {
  theorem: 'adaptive/overfitting',
  claim: 'adaptive',
  order: 'can fail',
  variant: 'least squares',
  withoutCurve: 'overfits at every step',
  note: 'on one problem, every new negative example is misclassified, while the limit of gradient descent makes no error',
};

/** The cell of a method that is run until it reaches the minimizer. */
export const atMinimizer: EmptyCell = {
  reason: 'as for any minimizer',
  source: 'bousquet2002',
  note: 'With a penalty, the bound 1/(μn) holds for any method that finds the minimizer: see the topic Generalization.',
};
