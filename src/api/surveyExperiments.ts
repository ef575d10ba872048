/** Runs the experiments of the survey, each of which shows what one method is for. */

import type { Finding, FindingCurve } from '../reader/surveyRow.js';
import type { Control } from './control.js';
import { trustedDemo } from './declaredDemos.js';
import { runDemo } from './reproduce.js';
import type { Reproduction } from './reproduction.js';
import { isMethodRow } from './surveyRows.js';

/** The measured curve of one method, with its bound and its ablation. */
export interface ExperimentCurve extends Reproduction {
  readonly label: string;
}

/** The result of an experiment. Its `status` is the worst of all its curves. */
export interface ExperimentResult
  extends ExperimentCurve,
    Pick<Finding, 'headline' | 'ablation' | 'retuning' | 'survivesRetuning'> {
  /** What the figure does not show. */
  readonly caveat: string;
  /** Further methods on the same axes. */
  readonly others: readonly ExperimentCurve[];
}

/** An experiment in its row of the survey. */
export type ExperimentEntry = ({ readonly method: string } | { readonly topic: string }) & {
  readonly schema: 'boundlab/survey@2';
  readonly seed: number;
  readonly experiment: ExperimentResult;
  /** Set if the result was read from the folder of an earlier run. */
  readonly stored?: true;
};

export function runFinding(row: string, finding: Finding, seed: number, control?: Control): ExperimentEntry {
  const { headline, ablation, caveat, retuning, survivesRetuning } = finding;
  const measure = (curve: FindingCurve): ExperimentCurve => ({
    label: curve.label,
    ...runDemo(trustedDemo(curve), { seed }, control),
  });
  const main = measure(finding);
  const others = (finding.others ?? []).map(measure);
  const withStatus = (expected: Reproduction['status']) => [main, ...others].find(({ status }) => status === expected);
  const { status, reason } = withStatus('bound exceeded') ?? withStatus('inconclusive') ?? main;
  return {
    schema: 'boundlab/survey@2',
    ...(isMethodRow(row) ? { method: row } : { topic: row }),
    seed,
    experiment: { headline, ...main, status, reason, ablation, caveat, retuning, survivesRetuning, others },
  };
}
