/** Tests the constants of the large scenarios where the general audits, which use small instances, do not reach. */
import { expect, it } from 'vitest';
import { DENTED, DENTED_SLOPE } from '../../scenarios/large/shared/shapes.ts';
import { scenarioCombinations } from '../../src/model/simulation/cases/scenarioCombinations.ts';
import { theoremUnderTest } from '../../src/model/simulation/setup/theoremUnderTest.ts';
import { plainKernels } from '../../src/numerics/kernels.ts';
import { realEigenvalues } from '../../src/numerics/spectrum.ts';
import { plantedRidgeLogistic, uniformRing } from '../../src/scenarios.ts';
import { library } from '../support/library.ts';

it('certifies the bound on the derivative of the dented shape', () => {
  // The derivative is odd and 3-Lipschitz. Beyond 10 it is at most 1 + 2/u^3.
  const step = 1e-3;
  let largest = 0;
  for (let u = 0; u <= 10; u += step) largest = Math.max(largest, DENTED.link.slope(u));
  expect(largest + 3 * step).toBeLessThan(DENTED_SLOPE);
});

it.each([3, 4, 9, 88])('has the mixing rate of its weights on a ring of %i nodes', (n) => {
  const { weights, facts } = uniformRing.build({ n });
  const eigenvalues = realEigenvalues(weights);
  expect(facts.mixing[0]).toBeCloseTo(Math.max(Math.abs(eigenvalues[0]), Math.abs(eigenvalues.at(-2)!)), 12);
});

it('finds the minimizer of the logistic loss to rounding error', () => {
  const { objective, minimizer, dim } = plantedRidgeLogistic.build({ n: 1000, d: 50, ridge: 0.001, start: 1 });
  const gradient = new Float64Array(dim);
  objective!.float64(plainKernels).gradient(plainKernels.copyIn(minimizer!), gradient);
  expect(Math.hypot(...gradient)).toBeLessThan(1e-14);
});

it('is never drawn by check', () => {
  const id = 'decentralized/d-psgd';
  const drawn = scenarioCombinations(theoremUnderTest(id, library.theorems[id], library)).flatMap(({ parts }) => parts);
  expect(drawn.length).toBeGreaterThan(0);
  expect(drawn.filter(([, , scenario]) => scenario.experimentOnly)).toEqual([]);
});
