import { expect, it } from 'vitest';
import { runOnLine } from '../../../src/engines/inference/oneDimensionalRuns.ts';
import { questionOf } from '../../../src/engines/inference/query.ts';
import { diagonalQuadratic } from '../../../src/model/problems/functions/diagonalQuadratic.ts';
import { stated } from '../../support/stated.ts';

it('computes the expectation for a noisy proximal method', () => {
  const underTest = stated({
    assumes: ['convex', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
    method: 'x+ = prox_{f/L}(x - (g(x) - ∇f(x))/L)',
    claim: 'E[distSquared] <= ?',
  });
  const measured = underTest.theorem.measures.find(({ symbol }) => symbol === 'distSquared')!;
  const problem = { objective: diagonalQuadratic([1]), start: 0, variance: 1 };
  // x+ = (x - noise)/2
  const [value] = runOnLine(questionOf(underTest, 0), problem, measured, { L: 1, sigma2: 1 }, 2);
  expect(value).toBeCloseTo(1 / 4 + 1 / 16, 12);
});
