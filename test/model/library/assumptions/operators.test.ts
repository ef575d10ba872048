import { describe, expect, it } from 'vitest';
import { reflectedAbsoluteValues } from '../../../../scenarios/operators/nonexpansive-maps.ts';
import { normalPair, stronglyMonotoneField } from '../../../../scenarios/operators/normal-operators.ts';
import { separableLasso } from '../../../../scenarios/strongly-convex/separable-lasso.ts';
import { splittable } from '../../../../src/model/library/assumptions/composite.ts';
import {
  cocoercive,
  fixedPoint,
  lipschitzOperator,
  monotone,
  nonexpansive,
  resolvable,
  stronglyMonotone,
  zero,
} from '../../../../src/model/library/assumptions/operators.ts';
import type { Operator, Problem } from '../../../../src/model/problems/problem.ts';
import { testAssumption } from '../../../../src/model/simulation/cases/validateScenario.ts';
import { stream } from '../../../../src/numerics/random.ts';

const random = () => stream('audits');
/** One plane, multiplied by 3 + 4i: mu = 3, L = 5, beta = 3/25. */
const field = stronglyMonotoneField.build({ planes: [{ real: 3, imaginary: 4 }], start: [{ u: 1, v: 2 }] });
const map = reflectedAbsoluteValues.build({ weights: [1, 0.5], start: [3, -2] });

const withOperator = (problem: Problem, letter: 'A' | 'B' | 'T', operator: Operator): { problem: Problem } => ({
  problem: { ...problem, operators: { ...problem.operators, [letter]: operator } },
});

describe('the audits of operators', () => {
  it.each([
    ['strong monotonicity', stronglyMonotone, 3, 3.01],
    ['cocoercivity', cocoercive, 3 / 25, 0.1201],
    ['a Lipschitz constant', lipschitzOperator, 5, 4.99],
  ])('refute a constant of %s that is too good', (_name, assumption, right, wrong) => {
    expect(testAssumption(assumption, { problem: field }, [right], random(), 'A')).toBeUndefined();
    expect(testAssumption(assumption, { problem: field }, [wrong], random(), 'A')).toMatch(/./);
  });

  it('refute monotonicity, by values and by a resolvent alone', () => {
    const falling: Operator = { apply: (A, x, out) => x.forEach((xi, i) => (out[i] = A.neg(xi))) };
    // (I + step A)^-1 for A = -1/20, defined for the audit's steps, which are below 10.
    const expanding: Operator = {
      resolvent: (A, x, step, out) =>
        x.forEach((xi, i) => (out[i] = A.div(xi, A.sub(A.of(1), A.mul(step, A.of(0.05)))))),
    };
    for (const operator of [falling, expanding])
      expect(testAssumption(monotone, withOperator(field, 'A', operator), [], random(), 'A')).toContain(
        '<A(x) - A(y), x - y>',
      );
  });

  it('refute a resolvent that does not belong to the values', () => {
    const { apply, resolvent } = field.operators!.A!;
    const off: Operator = { apply, resolvent: (A, x, step, out) => resolvent!(A, x, A.add(step, step), out) };
    expect(testAssumption(resolvable, withOperator(field, 'A', off), [], random(), 'A')).toMatch(/apart/);
    expect(testAssumption(resolvable, withOperator(field, 'A', { apply }), [], random(), 'A')).toMatch(/no resolvent/);
  });

  it('refute a map that expands, and a point that it moves', () => {
    expect(testAssumption(nonexpansive, { problem: map }, [], random(), 'T')).toBeUndefined();
    const doubling: Operator = { apply: (A, x, out) => x.forEach((xi, i) => (out[i] = A.add(xi, xi))) };
    expect(testAssumption(nonexpansive, withOperator(map, 'T', doubling), [], random(), 'T')).toMatch(/is not at most/);
    expect(testAssumption(fixedPoint, { problem: map }, [], random(), '')).toBeUndefined();
    expect(testAssumption(fixedPoint, { problem: { ...map, minimizer: [0, 0.1] } }, [], random(), '')).toMatch(/apart/);
  });

  it('refute a point that is no zero of A + B, with values of both or of one', () => {
    const turn = { real: 1, imaginary: 1 };
    const point = { u: 1, v: 2 };
    const pair = normalPair.build({ first: [turn], second: [turn], center: [point], start: [point] });
    const resolved = withOperator(pair, 'B', { resolvent: pair.operators!.B!.resolvent }).problem;
    for (const problem of [pair, resolved]) {
      expect(testAssumption(zero, { problem }, [], random(), '')).toBeUndefined();
      expect(testAssumption(zero, { problem: { ...problem, minimizer: [1, 2.1] } }, [], random(), '')).toMatch(/x\*/);
    }
  });

  it('do not accept a zero of an operator that has neither values nor a resolvent', () => {
    const turn = { real: 1, imaginary: 1 };
    const point = { u: 1, v: 2 };
    const pair = normalPair.build({ first: [turn], second: [turn], center: [point], start: [point] });
    for (const problem of [withOperator(field, 'A', {}), withOperator(pair, 'B', {})])
      expect(testAssumption(zero, problem, [], random(), '')).toMatch(/neither values nor a resolvent/);
  });

  it('refute a resolvent that is not the proximal step of its part', () => {
    const lasso = separableLasso.build({
      spectrum: [2, 3],
      weight: 1,
      support: [1, 0],
      values: [1, 1],
      dual: [0, 0.5],
      start: [3, 3],
    });
    expect(testAssumption(splittable, { problem: lasso }, [], random(), '')).toBeUndefined();
    const swapped = { ...lasso, operators: { A: lasso.operators!.B, B: lasso.operators!.A } };
    expect(testAssumption(splittable, { problem: swapped }, [], random(), '')).toMatch(/the proximal step/);
  });
});
