/** The costly cases of cellRates.slow.ts. */
import { describe, expect, it } from 'vitest';
import { cellExperiment } from '../../../src/api/experiments/declaredExperiments.ts';
import { reproduceTheorem } from '../../../src/api/experiments/reproduceTheorem.ts';
import { measureRow } from '../../../src/api/survey/theorems.ts';
import { type Experiment, showsLinearRate } from '../../../src/engines/reproduce/experiment/experiment.ts';
import { attainsRate } from '../../../src/engines/reproduce/experiment/judgment.ts';
import { judgeRate } from '../../../src/engines/reproduce/judge.ts';
import { itInSuite } from '../../support/selection.ts';
import { cells, onConvergence, stoppedAt } from './cellRatesFixtures.ts';
import { classDefects } from './runClass.ts';

/** These runs are not shown to be of their class. The note of each rate tells the reader why. */
const EXCEPTIONS = [
  'barzilai-borwein strongly-convex',
  'natural-gradient strongly-convex',
  'natural-gradient convex',
  'natural-gradient non-convex',
  'cubic-newton non-convex',
];

/** The iteration at which the broken method stops. If each run has one step, it takes none. */
function earlyStop(experiment: Experiment): number {
  const horizon = experiment.casesAt(experiment.values.at(-1)!)[0].parameters.T;
  return showsLinearRate(experiment) ? Math.ceil(horizon / 16) : Math.min(32, horizon - 1);
}

describe.each(cells)('the experiment for $method, $setting', (cell) => {
  const options = { seed: 1, runs: cell.rate?.runs, report() {} };
  const passes = cell.law === 'logarithm' ? ({ status }: { status: string }) => status === 'measured' : attainsRate;

  it('fails if the method stops early', () => {
    const experiment = cellExperiment(cell);
    const control = stoppedAt(earlyStop(experiment), experiment);
    const { judgment } = judgeRate(experiment, { ...options, control });
    expect(passes(judgment), 'Lengthen the sweep of the `rate`, or choose a harder problem.').toBe(false);
  });
});

const linear = onConvergence.filter((cell) => showsLinearRate(cellExperiment(cell)));

it.each(linear)('keeps up with the bound in a sweep of $method, $setting that is four times as long', (cell) => {
  const sweep = { k: [1, 4 * cell.rate!.sweep.k[1]] } as const;
  const longer = cellExperiment({ ...cell, rate: { ...cell.rate!, sweep } });
  expect(judgeRate(longer, { seed: 1, report() {} }).judgment).toSatisfy(attainsRate);
});

it.each(onConvergence)('runs $method on iterates that show the class $setting', (cell) => {
  const defects = classDefects(cellExperiment(cell), cell.setting);
  if (!EXCEPTIONS.includes(`${cell.method} ${cell.setting}`))
    return expect(defects, 'Choose a problem of scenarios/survey/shared/problems.ts, or a shorter run.').toEqual([]);
  expect(defects, 'Remove the cell from the exceptions.').not.toEqual([]);
  expect(cell.rate?.note).toContain('test of the class');
});

itInSuite('gives the same points in the survey and in reproduce', () => {
  for (const { id, rate } of measureRow('smoothout', 5))
    expect(reproduceTheorem(id, { seed: 5, experiment: rate!.experiment }).points).toEqual(rate!.points);
});
