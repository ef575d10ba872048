/** Every line search ends. */
import { describe, expect, it } from 'vitest';
import { backtracking, bracketing } from '../../../src/model/library/searchDirections.ts';
import { preciseField } from '../../../src/model/simulation/arithmetics.ts';
import { fieldSpace } from '../../../src/numerics/spaces/field.ts';
import { floatField } from '../../../src/numerics/spaces/float64.ts';
import type { Field, Scalar, Vector } from '../../../src/numerics/spaces/space.ts';

const vectorOf = (A: Field, value: number) => [A.of(value)] as unknown as Vector;

/** Searches from f(0) = 0. `valueAt` gives f as a function of the step size. */
function backtrack(A: Field, valueAt: (t: number) => number, slope: number, shrink = 0.9): number {
  const f = (x: Vector): Scalar => {
    const [t] = x as unknown as Scalar[];
    return A.of(A.compare(t, A.of(0)) === 0 ? 0 : valueAt(A.toNumber(t)));
  };
  const search = backtracking(fieldSpace(1, A), f, A.of(8), A.of(shrink));
  return A.toNumber(search(vectorOf(A, 0), vectorOf(A, -1), A.of(slope)));
}

describe.each([
  ['float64', floatField],
  ['60 digits', preciseField],
])('in %s', (_, A) => {
  it('ends backtracking at once if the slope is NaN', () => {
    expect(backtrack(A, (t) => -t, Number.NaN)).toBe(8);
  });

  it('backtracks out of a region in which f is NaN', () => {
    expect(backtrack(A, (t) => (t > 1 ? Number.NaN : -t), 0.5, 0.5)).toBe(1);
  });

  it.each([Number.NaN, 1])('ends backtracking if f is %d at every trial', (value) => {
    expect(backtrack(A, () => value, 0.5)).toBeLessThan(1e-300);
  });

  it('ends bracketing if f is NaN', () => {
    const search = bracketing(fieldSpace(1, A), { value: () => A.of(Number.NaN), gradient: () => undefined });
    const t = search(vectorOf(A, 0), vectorOf(A, 1), { low: A.of(0), first: A.of(1) }, A.compare);
    expect(A.toNumber(t)).toBe(0);
  });
});

it('reports a shrink factor that is too close to 1', () => {
  expect(() => backtrack(floatField, () => 1, 0.5, 1 - 1e-12)).toThrow('smaller shrink factor');
});
