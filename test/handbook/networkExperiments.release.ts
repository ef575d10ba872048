/** The costly cases of networkExperiments.slow.ts. */
import { describe, expect, it } from 'vitest';
import { runFinding } from '../../src/api/survey/findings.ts';
import { survey } from '../../src/api/survey/survey.ts';
import type { ExperimentSpec } from '../../src/model/reader/fields/experimentSpec.ts';
import { oneIn } from '../support/tiers.ts';
import { experiments, resultAt, withTheorem } from './networkExperimentsFixtures.ts';

describe('an experiment on networks', () => {
  it.each([1, 2, 3])('ends at three times the bound or more if it rounds to nearest, at seed %i', (seed) => {
    const { points, controls } = resultAt(experiments.find(({ row }) => row === 'quantization')!, seed);
    expect(controls[0].points.at(-1)!.measured).toBeGreaterThanOrEqual(3 * points.at(-1)!.bound!);
  });

  it.each(
    oneIn(
      7,
      withTheorem.filter(({ observe }) => observe),
      ({ row }) => row,
    ),
  )('fails with a twentieth of its bound: $headline', ({ row, ...finding }) => {
    const observe: ExperimentSpec['observe'] = (values, context) => {
      const curves = finding.observe!(values, context);
      return { ...curves, bound: curves.bound.map((bound) => bound / 20) };
    };
    expect(runFinding(row, { ...finding, observe }, 1).experiment.status).toBe('bound exceeded');
  });

  it('has the same result whether or not another has trained the classifier', () => {
    const resultOf = (rows: string[], seed: number) =>
      survey(rows, { seed, width: 8 }).findLast((line) => 'experiment' in line);
    const alone = resultOf(['distillation'], 5);
    resultOf(['distillation'], 6);
    expect(resultOf(['pruning', 'distillation'], 5)).toEqual(alone);
  });
});
