/** Tests the experiments of the survey. survey.slow.ts tests that their stored results are current. */

import { describe, expect, it } from 'vitest';
import { auditedExperiment } from '../../src/api/experiments/declaredExperiments.ts';
import { reproduceTheorem } from '../../src/api/experiments/reproduceTheorem.ts';
import { isMethodRow, listCells, listFindings } from '../../src/api/survey/rows.ts';
import { on } from '../../src/index.ts';
import { mean, tabulate } from '../../src/math.ts';
import * as scenarios from '../../src/scenarios.ts';
import { storedResults } from '../../src/web/data/storedSurvey.ts';
import { auditProblems } from '../engines/reproduce/auditProblems.ts';
import { expectClose, sides } from '../support/claimSides.ts';
import { library } from '../support/library.ts';
import { itInSuite, selectedRows } from '../support/selection.ts';

const { theorems } = library;

const ofMethodsAndGeneralization = selectedRows
  .filter((row) => isMethodRow(row) || row === 'generalization')
  .flatMap((row) => listFindings(row).map((finding) => ({ row, ...finding })));

/** The methods that have rates, but no ablation. */
const WITHOUT_FINDING = [
  'sgd',
  'variance-reduction',
  'conjugate-gradient',
  'barzilai-borwein',
  'cubic-newton',
  'stochastic-l-bfgs',
  'natural-gradient',
];

it.each(selectedRows.filter((row) => isMethodRow(row) && !WITHOUT_FINDING.includes(row)))(
  '%s has an ablation',
  (row) => {
    const scaling = listCells([row]).filter(({ rate }) => rate?.without ?? rate?.observe);
    expect([...listFindings(row), ...scaling], 'Add an experiment with an ablation to `findings`.').not.toEqual([]);
  },
);

const topicsWithoutAblation = selectedRows
  .filter((row) => !isMethodRow(row))
  .flatMap((row) => listFindings(row).map((finding) => ({ row, ...finding })))
  .filter(({ ablation }) => ablation === undefined);

itInSuite.each([
  'dynamical-isometry',
  'residual-networks',
  'spectral-normalization',
  'batch-size',
  'large-batches',
  'schedules',
  'early-stopping',
])('draws a curve that comes within a factor of 2 of its bound for %s', (row) => {
  const { points } = storedResults.experiments[row].find(({ ablation }) => ablation === undefined)!;
  expect(points.map(({ bound }) => bound)).not.toContain(null);
  expect(points.some(({ measured, bound }) => 2 * measured! > bound!)).toBe(true);
});

describe.each([...ofMethodsAndGeneralization, ...topicsWithoutAblation])('$row: $label', (experiment) => {
  it('has texts that fit a figure', () => {
    expect(experiment.headline.length, 'Shorten the headline').toBeLessThanOrEqual(60);
    expect(experiment.caveat, 'Add a `caveat`.').not.toBe('');
    if (experiment.ablation)
      expect(experiment.ablation.length, 'Shorten the name of the ablation').toBeLessThanOrEqual(16);
    for (const { label, ...curve } of [experiment, ...(experiment.others ?? [])]) {
      expect(label.length, 'Shorten the label').toBeLessThanOrEqual(16);
      for (const axis of [curve.xLabel, curve.yLabel])
        expect(axis, 'Name both axes in at most 26 lowercase letters.').toMatch(/^[a-z ]{1,26}$/);
      expect(curve.note, 'Describe the setup in `note`.').toBeDefined();
    }
  });

  if (experiment.on && !experiment.model) it('has valid constants', () => auditProblems(auditedExperiment(experiment)));

  it('has the expected status, with complete curves', () => {
    const result = storedResults.experiments[experiment.row].find(({ headline }) => headline === experiment.headline)!;
    const isSeparation = experiment.ablation !== undefined && experiment.row !== 'al-dsgd';
    expect(result.status, 'Choose a problem on which only the ablation exceeds the bound').toBe(
      isSeparation ? 'separated' : 'measured',
    );
    for (const control of result.controls) expect(control.points).toHaveLength(result.points.length);
    for (const { points } of [result, ...result.others]) {
      expect(points.length, 'Lengthen the sweep').toBeGreaterThanOrEqual(5);
      if (result.yScale !== 'linear')
        for (const { measured } of points) expect(measured, "Set yScale: 'linear'.").toBeGreaterThan(0);
    }
  });
});

describe('an experiment with settles', () => {
  const id = 'distributed/easgd-strongly-convex';
  const problem = on(scenarios.quadratic({ spectrum: [1], start: [1] }), scenarios.noNoise({ sigma2: 0 }));
  const parameters = { eta: 0.02, alpha: 0.2, beta: 0.9, p: 1 };
  const experiment = { without: 'pull', on: on(problem, parameters, { T: 64 }), settles: true };

  itInSuite('averages the left side over the second half of a run', () => {
    const [{ measured }] = reproduceTheorem(id, { ...experiment, sweep: { p: [1, 4] } }).points;
    const secondHalf = tabulate(
      33,
      (i) => sides(theorems[id], 'speed-up', on(problem, parameters, { T: 32 + i })).left,
    );
    expectClose(measured!, mean(secondHalf));
  });

  itInSuite('rejects a sweep over k', () => {
    expect(() => reproduceTheorem(id, { ...experiment, sweep: { k: [1, 64] } })).toThrow(
      /settles needs one complete run/,
    );
  });
});
