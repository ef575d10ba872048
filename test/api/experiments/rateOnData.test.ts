/** Tests that a factor on real data is the one of the eigenvalues, and that a curve without a factor gets none. */

import { describe, expect, it } from 'vitest';
import { reproduceTheorem } from '../../../src/api/experiments/reproduceTheorem.ts';
import { loadTheorem, Problem, reproduce } from '../../../src/index.ts';

// The factors are (1 - 1/kappa)^2, from NumPy's singular values of the standardized columns with an intercept.
describe.each([
  ['wine', 1 - 0.04345],
  ['penguins', 1 - 0.02898],
])('gradient descent on the least squares of %s', (name, factor) => {
  const load = (standardize: boolean) =>
    Problem.fromData(`test/engines/data/${name}.csv`, { loss: 'squared', standardize });

  it('has the factor of the eigenvalues after standardizing', () => {
    const { factors, caveat, note } = reproduceTheorem('gd:pl', { on: load(true) });
    expect(factors!.measured).toBeCloseTo(factor, 4);
    expect(caveat).toBeUndefined();
    expect(note).not.toContain('budget');
  });

  it.each([10, 100, 1000])('has no factor on the raw columns after %d iterations', (T) => {
    const [curve] = reproduce('gd:pl', { on: load(false), set: { T } }).curves;
    expect(curve).toMatchObject({ status: 'measured', rate: null, speedup: null });
    expect(curve.note).toMatch(new RegExp(`slow.* k = ${T}: no rate is fitted; try --standardize`));
  });

  it('has no factor as the control of a variant either', () => {
    const variant = loadTheorem('gd:pl').withMethod('x+ = x - 1.5*eta*∇f(x)');
    expect(reproduce(variant, { on: load(false), set: { T: 100 } }).curves[1].rate).toBeNull();
  });
});

it('suggests a ridge on separable data, and says that the budget ended the run', () => {
  const on = Problem.fromData([[-2], [-1], [1], [300]], [0, 0, 1, 1], { loss: 'logistic' });
  const { fitted, caveat, note } = reproduceTheorem('gd:pl', { on });
  expect(fitted).toBeNull();
  expect(caveat).toContain('still slowing down at k = 100000: no rate is fitted; try --ridge');
  expect(note).toContain('budget ended the run');
});
