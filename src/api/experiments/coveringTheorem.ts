/** Finds a theorem of the handbook that has a bound for a run which is outside the hypotheses of its own theorem. */

import { type PlannedJob, planJob } from '../../engines/reproduce/curves/runCurves.ts';
import { RunMonitor } from '../../engines/reproduce/curves/sampleRuns.ts';
import { unlessRejected } from '../../engines/reproduce/experiment/experiment.ts';
import { rateClaims } from '../../engines/reproduce/plan/plan.ts';
import { methodSymbols } from '../../engines/reproduce/plan/planRun.ts';
import { fromClaim } from '../../engines/reproduce/plan/sharedMeasure.ts';
import { findWorkerCount } from '../../engines/reproduce/plan/workerRows.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import { prepare } from '../../model/simulation/run/prepareRuns.ts';
import { floatScopeOf } from '../../model/simulation/setup/symbolValues.ts';
import { seededStreams } from '../../numerics/random.ts';
import { floatField } from '../../numerics/spaces/float64.ts';
import { library, resolveTheorem } from '../handbook.ts';
import { isMethodRow, listPositions, rowOf, surveyRows } from '../survey/rows.ts';

/** Lists the theorems of the same rows of the survey, and those on the same method. */
function listRelated(id: string): string[] {
  const own = listPositions().filter((position) => position.id === id);
  const rows = own.map(rowOf).filter(isMethodRow);
  const swept = rows.flatMap((row) => surveyRows[row].sweeps ?? []).map(({ theorem }) => theorem);
  const folder = id.slice(0, id.indexOf('/') + 1);
  const withSameMethod = Object.keys(library.theorems).filter(
    (other) => other.startsWith(folder) && library.theorems[other].method === library.theorems[id].method,
  );
  return [...new Set([...listPositions(rows).map((position) => position.id), ...swept, ...withSameMethod])];
}

/** Returns the id of a theorem whose hypotheses allow the problem, the noise and the parameters of a run. */
export function findCoveringTheorem(job: PlannedJob): string | undefined {
  const { loaded } = job.curve;
  if (!loaded || loaded.isUserTheorem) return undefined;
  const { underTest, testCase } = job.plan;
  const scope = floatScopeOf(underTest, testCase);
  // The split of the rows determines the number of workers.
  const workerCount = job.parts.shards && findWorkerCount(loaded.theorem);
  const ofMethod = (theorem: Theorem): string[] =>
    [...new Set(methodSymbols(theorem))].filter((name) => name !== workerCount).sort();
  const names = ofMethod(loaded.theorem);
  const parameters = names.filter((name) => name in loaded.theorem.parameters);
  const values = Object.fromEntries(parameters.map((name) => [name, floatField.toNumber(scope[name])]));

  return listRelated(loaded.id).find((id) => {
    const other = resolveTheorem(id, {}, []);
    const { theorem } = other;
    if (id === loaded.id || !theorem.method || theorem.problem || !theorem.training !== !loaded.theorem.training)
      return false;
    if (String(ofMethod(theorem)) !== String(names) || !parameters.every((name) => name in theorem.parameters))
      return false;
    const curve = { loaded: other, name: id, values, named: [] };
    return rateClaims(theorem).some((claim) => {
      const planned = unlessRejected(() => planJob({ ...job, curve }, fromClaim(theorem, claim)));
      return planned?.plan.claim && isSameRun(planned, job);
    });
  });
}

/** The number of iterations after which two runs are compared. */
const COMPARED_STEPS = 9;

/** Two theorems may write one method differently, or two methods with the same symbols, so their iterates decide. */
function isSameRun(...jobs: [PlannedJob, PlannedJob]): boolean {
  const [first, second] = jobs.map((job) => {
    const { underTest, testCase } = job.plan;
    const monitor = new RunMonitor(job);
    const theorem = monitor.watch({ ...underTest.theorem, measures: [] });
    const steps = Math.min(COMPARED_STEPS, testCase.parameters.T);
    unlessRejected(() => prepare({ ...underTest, theorem }, testCase, 'float64').run(seededStreams(0), [steps], true));
    return monitor.iterate;
  });
  return first?.every((entry, j) => Math.abs(entry - (second?.[j] ?? Number.NaN)) <= 1e-9 * Math.abs(entry)) ?? false;
}
