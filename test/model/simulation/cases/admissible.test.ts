import { expect, it } from 'vitest';
import { gradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { admissible } from '../../../../src/model/simulation/cases/admissibility.ts';
import { theoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../../support/library.ts';
import { stated } from '../../../support/stated.ts';

const nothing = [
  [0, 0],
  [0, 0],
];
/** A constant objective, with L = 0. */
const flat = {
  scenario: 'matrices/matrix-regression',
  instance: { norm: 'spectral', inputs: nothing, solution: nothing },
  beyond: true,
} as const;
const bowl = { scenario: 'strongly-convex/quadratic', instance: { spectrum: [2], start: [1] } };

it.each(['x+ = x - ∇f(x)/L', 'x+ = x - 1/(2*L)*∇f(x)', 'x+ = x - h*∇f(x)/L'])(
  '%s has no step where L = 0, so nothing is claimed there',
  (method) => {
    const { theorem } = stated({
      assumes: ['convex', 'smooth(L)', 'minimizer'],
      method,
      ...(method.includes('h') && { parameters: { h: '(0, 1]' } }),
      claim: 'dist <= dist_{k-1}',
    });
    const underTest = theoremUnderTest('test/zero', theorem, library);
    const parameters = { h: 1 };
    expect(admissible(underTest, { instance: { objective: flat }, parameters })).toBe(false);
    expect(admissible(underTest, { instance: { objective: bowl }, parameters })).toBe(true);
  },
);

it('does not restrict numbers that the method computes during the run', () => {
  const underTest = theoremUnderTest('momentum/nesterov-convex', library.theorems['momentum/nesterov-convex'], library);
  expect(admissible(underTest, { instance: { objective: bowl }, parameters: { T: 3 } })).toBe(true);
});

it('excludes the step sizes h_k/L for L = 0', () => {
  const { theorem } = stated({
    assumes: ['convex', 'smooth(L)', 'minimizer'],
    method: gradientDescent({ eta: '(1 if k = 0 else 3/2)/L' }),
    claim: 'dist <= dist_{k-1}',
  });
  const underTest = theoremUnderTest('test/zero', theorem, library);
  expect(admissible(underTest, { instance: { objective: flat }, parameters: {} })).toBe(false);
  expect(admissible(underTest, { instance: { objective: bowl }, parameters: {} })).toBe(true);
});
