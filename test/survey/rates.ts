/** Runs the experiments of the survey that measure a rate. */
import { expect } from 'vitest';
import { auditedExperiment, cellExperiment } from '../../src/api/experiments/declaredExperiments.ts';
import { listCells, surveyRows } from '../../src/api/survey/rows.ts';
import type { Experiment } from '../../src/engines/reproduce/experiment/experiment.ts';
import { attainsRate } from '../../src/engines/reproduce/experiment/judgment.ts';
import { judgeRate } from '../../src/engines/reproduce/judge.ts';
import { constantsOf } from '../../src/engines/reproduce/result/setting.ts';
import type { SurveySetting } from '../../src/model/definitions/surveyPosition.ts';
import type { ExperimentSpec } from '../../src/model/reader/fields/experimentSpec.ts';

/** Returns the slopes of the runs and of the bound: exponents, or for a linear rate the logarithms of the factors. */
export function measure(experiment: Experiment) {
  const { fit, judgment, sweep } = judgeRate(experiment, { seed: 1, runs: experiment.spec.runs, report() {} });
  expect(judgment).toSatisfy(attainsRate);
  return { ...fit, constants: constantsOf(sweep) };
}

export const measureCell = (method: string, column: SurveySetting) =>
  measure(cellExperiment(listCells([method]).find(({ setting }) => setting === column)!));

/** Runs the first sweep of a topic on a given range. */
export const measureTopic = (topic: string, sweep: ExperimentSpec['sweep']) =>
  measure(auditedExperiment({ ...surveyRows[topic].sweeps![0], sweep }));
