/** Tests the step of Newton's method with cubic regularization. */
import { expect, it } from 'vitest';
import { regularizedStep } from '../../../../src/model/problems/functions/cubic.ts';
import { floatField } from '../../../../src/numerics/spaces/float64.ts';

it.each([1e-60, 1e-120, 1e-155, 1e-161, 1e-200])('is the Newton step for a gradient of size %d', (size) => {
  const { of, toNumber } = floatField;
  const step = [of(0)];
  regularizedStep(floatField, [of(2)], [of(size)], of(1e-3), step);
  expect(toNumber(step[0]) / size).toBeCloseTo(-0.5, 12);
});
