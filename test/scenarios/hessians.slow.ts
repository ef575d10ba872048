/**
 * Compares the Hessian that formulas read as ∇²f(x) with differences of the gradient, on every scenario that has one.
 */

import { expect, it } from 'vitest';
import { check } from '../../src/index.ts';
import { hessianAt, impliesHessian } from '../../src/model/problems/functions/hessian.ts';
import { sample } from '../../src/model/problems/generators.ts';
import type { Objective, Problem } from '../../src/model/problems/problem.ts';
import { preciseField } from '../../src/model/simulation/arithmetics.ts';
import { floatField } from '../../src/numerics/spaces/float64.ts';
import type { Field, Scalar } from '../../src/numerics/spaces/space.ts';
import { library } from '../support/library.ts';
import { stated } from '../support/stated.ts';
import { byTier } from '../support/tiers.ts';

const DRAWS = byTier({ gate: 2, robustness: 20 });
const A = preciseField;

/** Returns the outcomes of all comparisons that the gradient makes. They identify the piece in which a point lies. */
function pieceAt(f: Objective, x: readonly number[]): string {
  const outcomes: number[] = [];
  const compare: Field['compare'] = (a, b) => outcomes[outcomes.push(floatField.compare(a, b)) - 1];
  const abs = (a: Scalar): Scalar => (compare(a, floatField.of(0)) < 0 ? floatField.neg(a) : a);
  f.inArithmetic!({ ...floatField, compare, abs }).gradient(x.map(floatField.of), x.map(floatField.of));
  return outcomes.join();
}

/** Bisects along the first coordinate, and returns the adjacent floats between which the piece changes. */
function findKnots(f: Objective, [, ...rest]: readonly number[]): number[][] {
  const knots: number[][] = [];
  const bisect = (low: number, high: number): void => {
    if (knots.length >= 24 || pieceAt(f, [low, ...rest]) === pieceAt(f, [high, ...rest])) return;
    const middle = (low + high) / 2;
    if (middle === low || middle === high || high - low < 1e-30) knots.push([low, ...rest], [high, ...rest]);
    else {
      bisect(low, middle);
      bisect(middle, high);
    }
  };
  bisect(0, 64);
  bisect(-64, 0);
  return knots;
}

/** Returns the columns of the Hessian by central differences in 60 digits. */
function differences(f: Objective, x: readonly number[], step: number): number[][] {
  const exact = f.inArithmetic!(A);
  return x.map((_, j) => {
    const shifted = (shift: number): Scalar[] => {
      const out = x.map(() => A.of(0));
      exact.gradient(
        x.map((xi, i) => A.add(A.of(xi), A.of(i === j ? shift : 0))),
        out,
      );
      return out;
    };
    const behind = shifted(-step);
    return shifted(step).map((entry, i) => A.toNumber(A.sub(entry, behind[i])) / (2 * step));
  });
}

function expectHessian(f: Objective, x: readonly number[], label: string): void {
  const columns = differences(f, x, 1e-40);
  const coarse = differences(f, x, 1e-20);
  const scale = Math.max(...columns.flat().map(Math.abs));
  for (const field of [floatField, A])
    for (const [i, row] of hessianAt(field, f, x.map(field.of)).entries())
      for (const [j, entry] of row.entries()) {
        // The differences converge slowly where the Hessian is only Hölder continuous.
        const truncation = Math.abs(columns[j][i] - coarse[j][i]);
        const error = Math.abs(field.toNumber(entry) - columns[j][i]);
        expect(error, `${label} at ${x}`).toBeLessThanOrEqual(1e-9 * scale + 1e-14 + truncation);
      }
}

const objectives = Object.entries(library.scenarios).filter(([, { axis }]) => axis === 'objective');

it.each(objectives)('%s has the derivative of its gradient as its Hessian, or has none', (_, scenario) => {
  for (let seed = 1; seed <= DRAWS; seed++) {
    const instance = sample(scenario.instance, seed);
    const problem = scenario.build(instance) as Problem;
    const { objective, components = [], start, minimizer = start } = problem;
    if (!objective?.inArithmetic || !impliesHessian(problem)) continue;
    for (const f of [objective, ...components.slice(0, 2)]) {
      const points = [start, minimizer, start.map(() => 0), ...findKnots(f, start)];
      const { value } = f.inArithmetic!(floatField);
      for (const x of points.filter((point) => Number.isFinite(value(point.map(floatField.of)))))
        expectHessian(f, x, JSON.stringify(instance));
    }
  }
});

it('finds the knots of a piecewise function', () => {
  const ramp = { inner: 1, outer: 2, knot: 0.3, width: 0.5, start: 1 };
  const { objective } = library.scenarios['second-order/convex-ramp'].build(ramp) as Problem;
  expect(findKnots(objective!, [1]).flat()).toEqual(expect.arrayContaining([-0.8, -0.3, 0, 0.3, 0.8]));
});

it('accepts a true bound on the Hessian in runs that reach the minimizer', () => {
  const { theorem } = stated({
    assumes: ['strongly-convex(mu)', 'hessian-lipschitz(M)'],
    method: 'x+ = x - (∇²f(x) + c*I)^-1*∇f(x)',
    where: ['0 <= c <= 1'],
    claim: 'tr(∇²f(x)) >= mu',
  });
  expect(check(theorem, { quick: true }).verdict).toBe('holds');
});
