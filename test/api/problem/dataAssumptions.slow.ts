/** Audits the assumptions that a problem from data declares, and runs the theorems that need them. */
import { describe, expect, it } from 'vitest';
import { loadDataset } from '../../../scenarios/data/shared/tables.ts';
import type { DataProblemOptions } from '../../../src/api/problem/problem.ts';
import { buildPart, type ProblemParts } from '../../../src/engines/reproduce/problem/parts.ts';
import { Problem, run } from '../../../src/index.ts';
import type { Problem as BuiltProblem } from '../../../src/model/problems/problem.ts';
import { auditScenario } from '../../../src/model/simulation/cases/validateScenario.ts';

const { rows, targets } = loadDataset('wages', 'classification', 60, 3);
const withZeros = rows.map((row) => [...row, 0]);
const weights = rows.map((_, i) => i % 3);

const NEWTON = ['twice-differentiable', 'nondegenerate-minimizer'];
const CUBIC = ['hessian-lipschitz', 'regularizable'];
const OF_ROWS = ['dissimilarity', 'component-minima'];
const ALL = [...NEWTON, ...CUBIC, 'sublevel-radius', ...OF_ROWS];

function violationsOf({ library, instance }: ProblemParts, problem: BuiltProblem, properties: string[]) {
  const audited = { ...library.scenarios[instance.objective!.scenario], properties, build: () => problem };
  const audit = auditScenario('audited', { ...library, scenarios: { audited } }, { instances: 1 });
  return audit.properties.filter(({ verdict }) => verdict !== 'holds');
}

describe('a problem from data', () => {
  it.each<[DataProblemOptions, readonly (readonly number[])[], string[]]>([
    [{ loss: 'logistic', ridge: 0.01 }, rows, ALL],
    [{ loss: 'logistic', ridge: 0.01, weights }, withZeros, ALL],
    [{ loss: 'logistic' }, rows, ALL],
    [{ loss: 'logistic' }, withZeros, [...CUBIC, ...OF_ROWS]],
    [{ loss: 'logistic', ridge: 0.01, l1: 0.01 }, rows, ['twice-differentiable', ...CUBIC, 'dissimilarity']],
    [{ loss: 'logistic', ridge: 0.01, workers: 4 }, rows, ALL],
    [{ loss: 'logistic', ridge: 0.01, workers: 7, split: 'label' }, rows, ALL],
    [{ loss: 'logistic', ridge: 1, weights, split: rows.map((_, i) => Number(i < 5)) }, rows, ALL],
    [{ loss: 'squared', ridge: 0.01 }, rows, [...NEWTON, 'hessian-lipschitz', 'sublevel-radius', 'component-minima']],
    [{ loss: 'huber', ridge: 0.01 }, rows, ['sublevel-radius', ...OF_ROWS]],
  ])('declares only true assumptions in case %#', (options, features, expected) => {
    const { parts } = Problem.fromData(features, targets, options);
    const objective = buildPart<BuiltProblem>(parts, 'objective')!;
    const { regularizable, ...others } = objective.facts;
    expect(violationsOf(parts, objective, Object.keys(others))).toEqual([]);
    // The audit of the cubic step has a relative tolerance, and the gradient at a computed minimizer is a rounding
    // error.
    if (regularizable)
      expect(violationsOf(parts, { ...objective, minimizer: undefined }, ['regularizable'])).toEqual([]);
    expect(ALL.filter((fact) => fact in objective.facts)).toEqual(expected);
  });

  it('has a Lipschitz constant of the Hessian that is attained for one row', () => {
    // f(x) = log(1 + exp(-2x)) has the largest third derivative 2^3/(6 sqrt(3)).
    const { constants } = Problem.fromData([[2], [-2]], [1, -1], { loss: 'logistic', intercept: false });
    const exact = 8 / (6 * Math.sqrt(3));
    expect(constants.M).toBeGreaterThanOrEqual(exact);
    expect(constants.M).toBeCloseTo(exact, 9);
  });

  it.each([
    'second-order/newton-local-quadratic',
    'second-order/cubic-regularization-convex',
    'second-order/cubic-regularization-pl',
    'second-order/cubic-regularization-nonconvex',
    'sharpness/sam-minibatch-pl',
    'sharpness/sam-minibatch-nonconvex',
    'sgd/stochastic-polyak-strongly-convex',
  ])('stays below the bound of %s', (id) => {
    const on = Problem.fromData(rows, targets, { loss: 'logistic', ridge: 0.01, noise: { batch: 1 } });
    const { curves, rows: table } = run(id, { on, steps: 20, runs: 4 });
    expect(curves.map(({ status }) => status)).toEqual(['within bound']);
    expect(table.some(({ bound }) => Number.isFinite(bound))).toBe(true);
  });
});
