/** The tests of the cells must reject the weak experiments that they are meant to keep out. */
import { describe, expect, it } from 'vitest';
import { auditedExperiment } from '../../../src/api/experiments/declaredExperiments.ts';
import { runExperiment } from '../../../src/api/experiments/reproduceTheorem.ts';
import { type CaseInput, type ExperimentSpec, on } from '../../../src/index.ts';
import {
  coordinateSigns,
  halfParabolas,
  huberSum,
  logSpacedSlopes,
  spectralDented,
  spectralQuadratic,
} from '../../../src/scenarios.ts';
import { classDefects } from './runClass.ts';

const experimentOn = (theorem: string, testCase: CaseInput, last: number, fields?: Partial<ExperimentSpec>) =>
  auditedExperiment({ theorem, on: testCase, sweep: { k: [1, last] }, xLabel: '', yLabel: '', ...fields });

describe('the test of the class', () => {
  const BOWL = 'most iterates are in a bowl';
  const CONCAVE = 'few iterates are in a concave part';
  const DECAY = 'the steps c/k give the rate 1/k';

  it.each([
    ['kappa = 2', 'strongly-convex', halfParabolas({ d: 8, kappa: 2 }), ['the condition number is below 10']],
    ['a bowl', 'convex', huberSum({ d: 8, spread: 2 }), [BOWL, DECAY]],
    ['an idle coordinate', 'convex', huberSum({ d: 2, spread: 1e9 }), [BOWL, DECAY]],
    ['a convex function', 'pl', halfParabolas({ d: 8, kappa: 10 }), [CONCAVE]],
    ['a bowl', 'non-convex', spectralDented({ d: 8, spread: 2, start: 1 }), [BOWL, CONCAVE, DECAY]],
    ['an idle coordinate', 'non-convex', spectralDented({ d: 2, spread: 1e9, start: 1 }), [BOWL, CONCAVE, DECAY]],
    ['a convex function', 'non-convex', huberSum({ d: 16, spread: 1e4 }), expect.arrayContaining([CONCAVE])],
  ])('rejects %s in the column %s', (_, setting, problem, defects) => {
    const experiment = experimentOn(
      'sgd/nonconvex-fixed-step',
      on(problem, coordinateSigns({ size: 0.1 }), { h: 0.1, c: 9 }),
      4000,
    );
    expect(classDefects(experiment, setting)).toEqual(defects);
  });
});

describe('a loose bound', () => {
  const looseness = (...input: Parameters<typeof experimentOn>) => runExperiment(experimentOn(...input), {}).loose;
  const manyScales = on(huberSum({ d: 16, spread: 1e6 }), { h: 1 });

  it('guarantees less than a tenth of the initial error', () => {
    expect(looseness('gd/convex-last-iterate-exact', manyScales, 10)).toBe(
      'the bound ends at 0.49 times the initial error',
    );
    expect(looseness('gd/convex-last-iterate-exact', manyScales, 100)).toBeUndefined();
  });

  it('is vacuous in this run only if it ends above the initial error', () => {
    const slopes = on(logSpacedSlopes({ d: 4, spread: 100 }), { eta: 'Dinf/sqrt(2)' });
    const runOf = (steps: number) => runExperiment(experimentOn('adaptive/adagrad-diagonal-regret', slopes, steps), {});
    expect(runOf(100).vacuousInRun).toBe(true);
    expect(runOf(200).loose).toBeDefined();
    expect(runOf(200).vacuousInRun).toBeUndefined();
  });

  it('ends far above the curve', () => {
    const bowl = on(huberSum({ d: 4, spread: 10 }), { h: 1 });
    expect(looseness('gd/convex-last-iterate-exact', bowl, 50)).toMatch(/^the bound ends \d+ times above the curve$/);
  });

  it('needs ten times the iterations of a linear rate', () => {
    const problem = spectralQuadratic({ d: 64, spread: 10, start: 1 });
    const withArmijo = (c: number) =>
      looseness('second-order/lbfgs-quadratic', on(problem, { m: 1, c }), 25, { xScale: 'linear' });
    expect(withArmijo(0.5)).toBeUndefined();
    expect(withArmijo(0.01)).toMatch(/needs \d+ times the measured iterations/);
  });

  it('compares a regret with that of a method at rest', () => {
    const slopes = on(logSpacedSlopes({ d: 4, spread: 100 }), { eta: 'Dinf/sqrt(2)' });
    // The bound is 2*sqrt(2*1.016*k) and the regret at rest is k/4, both times the sum of the scales.
    expect(looseness('adaptive/adagrad-diagonal-regret', slopes, 100)).toBe(
      'the bound ends at 1.1 times the initial error',
    );
    expect(looseness('adaptive/adagrad-diagonal-regret', slopes, 20_000)).toBeUndefined();
  });
});
