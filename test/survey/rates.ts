/** Runs the experiments of the survey that measure a rate. */
import { expect } from 'vitest';
import { cellDemo, trustedDemo } from '../../src/api/experiments/declaredDemos.js';
import { listCells, surveyRows } from '../../src/api/survey/rows.js';
import { keepsUp, measureDecay } from '../../src/engines/reproduce/decay.js';
import type { Demo } from '../../src/engines/reproduce/definition.js';
import type { SurveySetting } from '../../src/model/definitions/surveyPosition.js';
import type { DemoSpec } from '../../src/model/reader/demoSpec.js';

/** Returns the slopes of the runs and of the bound: exponents, or for a linear rate the logarithms of the factors. */
function measure(demo: Demo) {
  const { fit, judgment, sweep } = measureDecay(demo, { seed: 1, runs: demo.spec.runs, report() {} });
  expect(judgment).toSatisfy(keepsUp);
  return { ...fit, constants: sweep.constants() };
}

export const measureCell = (method: string, column: SurveySetting) =>
  measure(cellDemo(listCells([method]).find(({ setting }) => setting === column)!));

/** Runs the first sweep of a topic on a given range. */
export const measureTopic = (topic: string, sweep: DemoSpec['sweep']) =>
  measure(trustedDemo({ ...surveyRows[topic].sweeps![0], sweep }));
