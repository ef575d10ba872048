/** The experiments of the survey, in the order of its rows. */
import type { SurveyExperiment } from '../../src/theorem/surveyExperiment.js';
import { adaGrad } from './adaptive.js';
import { localSgd } from './distributed.js';
import { momentum } from './firstOrder.js';
import { lpfSgd, sam, smoothOut } from './flatness.js';
import { sampleSize, weightDecay } from './generalization.js';
import { bfgs } from './secondOrder.js';

export const experiments: readonly SurveyExperiment[] = [
  momentum,
  adaGrad,
  bfgs,
  sam,
  lpfSgd,
  smoothOut,
  localSgd,
  weightDecay,
  sampleSize,
];
