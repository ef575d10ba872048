/** The experiments of the survey, in the order of its rows. */
import type { SurveyExperiment } from '../../src/theorem/surveyExperiment.js';
import { momentum } from './firstOrder.js';

export const experiments: readonly SurveyExperiment[] = [momentum];
