/** The experiments of the survey, in the order of its rows. */
import type { SurveyExperiment } from '../../src/reader/surveyExperiment.js';
import { adaGrad, adam, amsGrad, rmsProp } from './adaptive.js';
import { adjacentLeaders, decentralizedSgd, matcha } from './decentralized.js';
import { downpour, easgd, grawa, leaderSgd, localSgd } from './distributed.js';
import { gradientDescent, momentum, sgd } from './firstOrder.js';
import { entropySgd, lpfSgd, sam, smoothOut } from './flatness.js';
import { sampleSize, weightDecay } from './generalization.js';
import { bfgs, lbfgs, newton } from './secondOrder.js';

export const experiments: readonly SurveyExperiment[] = [
  ...[gradientDescent, sgd, momentum],
  ...[adaGrad, rmsProp, adam, amsGrad],
  ...[newton, bfgs, lbfgs],
  ...[sam, entropySgd, lpfSgd, smoothOut],
  ...[downpour, easgd, leaderSgd, grawa, localSgd],
  ...[decentralizedSgd, matcha, adjacentLeaders],
  ...[weightDecay, sampleSize],
];
