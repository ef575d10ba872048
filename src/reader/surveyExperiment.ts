/** An experiment of the survey: a bound, the method below it, and the method without its idea above it. */

import type { SurveyMethod, SurveyTopic } from '../definitions/surveyPosition.js';
import type { DemoSpec } from './demoSpec.js';

/** One curve of a figure: a demonstration of a theorem of the handbook. */
export interface ExperimentRun {
  /** The label of the curve, in at most 16 characters. */
  readonly label: string;
  /** The id of the theorem. */
  readonly theorem: string;
  /** Its `xLabel` and `yLabel` are words. Its `note` is the set-up: the problem, the parameters and the number of runs. */
  readonly demo: DemoSpec;
}

/** The content of a file in `theorems/_experiments`. */
export interface SurveyExperiment extends ExperimentRun {
  readonly row: SurveyMethod | SurveyTopic;
  /** The finding, as a sentence of at most 60 characters without a period. */
  readonly headline: string;
  /** The label of the ablation's curve, in at most 16 characters. */
  readonly ablation?: string;
  /** The theorem whose update rule the report shows for the row. Default: `theorem`, if it has a method. */
  readonly ruleOf?: string;
  /** What the figure does not show. */
  readonly caveat: string;
  /** Whether the ablation does as well as the method with other parameters, or that this was not tried. */
  readonly retuning?: string;
  /** Further methods on the same axes. Each is tested against its own bound. */
  readonly others?: readonly ExperimentRun[];
}
