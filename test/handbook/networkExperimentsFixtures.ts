/** Definitions that networkExperiments.slow.ts and networkExperiments.release.ts share. */
import { type ExperimentResult, runFinding } from '../../src/api/survey/findings.ts';
import { listFindings, selectRows, surveyRows } from '../../src/api/survey/rows.ts';
import { storedResults } from '../../src/web/data/storedSurvey.ts';

export const OBSERVED = /normalization|kernel|own initial weights|Soft labels/;

export const experiments = selectRows([])
  .filter((row) => surveyRows[row].group === 'Networks')
  .flatMap((row) => listFindings(row).map((finding) => ({ row, ...finding })))
  .filter(({ ablation }) => ablation !== undefined);
export const withTheorem = experiments.filter(({ headline }) => !OBSERVED.test(headline));

// Each result takes seconds, and some are needed twice.
export const results = new Map<string, ExperimentResult>();

export function resultAt({ row, ...finding }: (typeof experiments)[number], seed: number) {
  if (seed === 1) return storedResults.experiments[row].find(({ headline }) => headline === finding.headline)!;
  const key = `${finding.headline} ${seed}`;
  const result = results.get(key) ?? runFinding(row, finding, seed).experiment;
  results.set(key, result);
  return result;
}
