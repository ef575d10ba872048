/** The experiments of the survey on neural networks. They run on Fashion-MNIST. */
import type { SurveyExperiment } from '../../../src/reader/surveyExperiment.js';
import type { NetworkSize } from './classifier.js';
import { distillation, lotteryTickets, pruning, quantization, rewinding } from './compression.js';
import { initialization, normalization, vanishingGradients } from './gradients.js';
import { infiniteWidth, localMinima, modeConnectivity } from './landscape.js';

export const networkExperiments = ({ width = 64, depth = 32 }: Partial<NetworkSize>): SurveyExperiment[] =>
  [
    ...[vanishingGradients, initialization, normalization],
    ...[infiniteWidth, localMinima, modeConnectivity],
    ...[pruning, lotteryTickets, rewinding, quantization, distillation],
  ].map((experiment) => experiment({ width, depth }));
