/** Runs the experiments of the survey, each of which shows what one method is for. */

import { experiments } from '../../theorems/_experiments/index.js';
import { networkExperiments } from '../../theorems/_experiments/networks/index.js';
import { METHODS, type SurveyMethod, type SurveyTopic } from '../definitions/surveyPosition.js';
import type { ExperimentRun, SurveyExperiment } from '../reader/surveyExperiment.js';
import type { Control } from './control.js';
import { type Reproduction, reproduceDemo } from './reproduce.js';

/** The measured curve of one method, with its bound and its ablation. */
export interface ExperimentCurve extends Reproduction {
  readonly label: string;
}

/** The result of an experiment. Its `status` is the worst of all its curves. */
export interface ExperimentResult
  extends ExperimentCurve,
    Pick<SurveyExperiment, 'headline' | 'ablation' | 'retuning'> {
  /** What the figure does not show. */
  readonly caveat: string;
  /** Further methods on the same axes. */
  readonly others: readonly ExperimentCurve[];
}

/** An experiment in its row of the survey. */
export type ExperimentEntry = ({ readonly method: SurveyMethod } | { readonly topic: SurveyTopic }) & {
  readonly schema: 'boundlab/survey@2';
  readonly seed: number;
  readonly experiment: ExperimentResult;
  /** Set if the result was read from the folder of an earlier run. */
  readonly stored?: true;
};

/** The sizes of the networks in the experiments. */
export interface NetworkOptions {
  /** The hidden units of the trained classifier, a multiple of 8. The other widths are multiples of it. Default 64. */
  readonly width?: number;
  /** The layers of the deepest random network, at least 4. Default 32. */
  readonly depth?: number;
}

/** Lists the experiments of some rows. It runs nothing. */
export function listExperiments(rows: readonly string[], sizes: NetworkOptions = {}): SurveyExperiment[] {
  const all = [...experiments, ...networkExperiments(sizes)];
  return rows.flatMap((row) => all.filter((experiment) => experiment.row === row));
}

export function runExperiment(experiment: SurveyExperiment, seed: number, control?: Control): ExperimentEntry {
  const { row, headline, ablation, caveat, retuning } = experiment;
  const measure = ({ label, theorem, demo }: ExperimentRun): ExperimentCurve => ({
    label,
    ...reproduceDemo(theorem, demo, seed, control),
  });
  const main = measure(experiment);
  const others = (experiment.others ?? []).map(measure);
  const withStatus = (expected: Reproduction['status']) => [main, ...others].find(({ status }) => status === expected);
  const { status, reason } = withStatus('bound exceeded') ?? withStatus('inconclusive') ?? main;
  return {
    schema: 'boundlab/survey@2',
    ...(Object.hasOwn(METHODS, row) ? { method: row as SurveyMethod } : { topic: row as SurveyTopic }),
    seed,
    experiment: { headline, ...main, status, reason, ablation, caveat, retuning, others },
  };
}
