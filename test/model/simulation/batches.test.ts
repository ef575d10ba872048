/** Tests that the sum of a batch is drawn at once, with the distribution of the written sum. */
import { describe, expect, it } from 'vitest';
import { workDone } from '../../../src/common/work.ts';
import { RatioMeter } from '../../../src/engines/testing/scaling/ratio.ts';
import type { NamedInstance } from '../../../src/model/simulation/setup/testCase.ts';
import { stated } from '../../support/stated.ts';

const SIGNS = { scenario: 'noise/rademacher', instance: { B: 1 } };
const GAUSSIAN = { scenario: 'noise/gaussian', instance: { sigma2: 1 } };
const MEAN = '1/B*sum_{b=1}^{B} ∇f(x_k; ξ_{k,b})';

/** A line with two subscripts makes a method a system. */
const METHODS = {
  'an update rule': 'x_{k+1} = x_k - (#)/L',
  'a system': 'y_{k,0} = x_k; y_{k,j+1} = y_{k,j}/2; x_{k+1} = y_{k,0} - (#)/L',
};

describe.each(Object.entries(METHODS))('in %s, a batch', (kind, method) => {
  /** Estimates E[|x_1|^2] after a step from 1 on x^2/2, with noise of the variance 1. */
  function measure(step: string, B: number, noise: NamedInstance, runs = 400): { value: number; workPerRun: number } {
    const underTest = stated({
      assumes: ['smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
      method: method.replace('#', step),
      where: ['B ∈ ℕ'],
      claim: 'E[|x_k - x*|^2] <= sigma2/L^2',
    });
    expect(underTest.theorem.system !== undefined).toBe(kind === 'a system');
    const objective = { scenario: 'convex/huber', instance: { L: 1, kink: 2, start: 1 } };
    const meter = new RatioMeter(underTest, { claim: underTest.theorem.claims[0] }, 1, true);
    const start = workDone();
    const testCase = { instance: { objective, noise }, parameters: { T: 1, B } };
    const { value } = meter.measure(testCase, 'test', { target: runs, most: runs })!;
    return { value, workPerRun: (workDone() - start) / runs };
  }

  it.each([SIGNS, GAUSSIAN])(
    'divides the variance of $scenario by the batch size, at the cost of one sample',
    (noise) => {
      const small = measure(MEAN, 4, noise);
      const large = measure(MEAN, 10_000, noise);
      // The relative standard error is at most sqrt(2/400) = 0.07.
      expect(Math.abs(4 * small.value - 1)).toBeLessThan(0.25);
      expect(Math.abs(10_000 * large.value - 1)).toBeLessThan(0.25);
      expect(large.workPerRun).toBeLessThan(2 * small.workPerRun);
    },
  );

  it('has the same samples in two sums', () => {
    expect(measure(`∇f(x_k) + ${MEAN} - mean_{c=1}^{B} ∇f(x_k; ξ_{k,c})`, 1000, SIGNS, 4).value).toBeLessThan(1e-20);
  });

  it.each([
    ['a single sample', '∇f(x_k; ξ_{k,1}) - ∇f(x_k; ξ_{k,2})'],
    ['an overlapping batch', '2*sum_{c=1}^{1} ∇f(x_k; ξ_{k,c}) - sum_{c=1}^{B} ∇f(x_k; ξ_{k,c})'],
  ])('is drawn sample by sample if the method also reads %s', (_, difference) => {
    // Of the sum and the difference of two signs, one is 0 and the other is ±2. So |x_1| is always 1.
    expect(measure(`${MEAN} + (${difference})/2`, 2, SIGNS, 40).value).toBeCloseTo(1, 12);
  });
});
