/** Tests the eigenvalues of the large mixing matrices that the search builds. */
import { expect, it } from 'vitest';
import { workDone } from '../../src/common/work.ts';
import { floatField } from '../../src/numerics/spaces/float64.ts';
import { symmetricEigenvalues } from '../../src/numerics/spaces/matrixFunctions.ts';

const NODES = Array.from({ length: 64 }, (_, i) => i);

it.each([0.5, 0.25, 0.25])('computes the spectrum of a ring with the weight %f, with little work', (weight) => {
  const n = NODES.length;
  const ring = NODES.map((i) => NODES.map((j) => floatField.of([1, n - 1].includes(Math.abs(i - j)) ? weight : 0)));
  const exact = NODES.map((j) => 2 * weight * Math.cos((2 * Math.PI * j) / n)).sort((a, b) => b - a);
  const before = workDone();
  expect(symmetricEigenvalues(floatField, ring)).toEqual(exact.map((value) => expect.closeTo(value, 13)));
  expect(workDone() - before).toBeLessThan(5 * n ** 3);
});
