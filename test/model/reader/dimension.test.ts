/** Tests that a declaration of d is never ignored in favor of the dimension. */
import { expect, it } from 'vitest';
import { stated, type TestText } from '../../support/stated.js';

const define = (fields: TestText) =>
  stated({ assumes: ['convex', 'smooth(L)'], method: 'x+ = x - ∇f(x)/L', claim: 'gap <= d*Delta', ...fields });

it.each(['d ∈ ℝ', 'd ∈ ℝ_+', 'd = 1/2', 'd = 0', 'd = 2*L', '0 < d < 1/2'])('rejects the hypothesis %s', (text) => {
  expect(() => define({ where: [text] })).toThrow('whether d is the dimension or a parameter');
});

it.each(['d ∈ ℕ', 'd = 2'])('accepts %s as a condition on the dimension', (text) => {
  expect(() => define({ where: [text] })).not.toThrow();
});

it.each<TestText>([{ where: { d: '100' } }, { parameters: { d: '[1, 2]' } }])(
  'rejects %j only if an assumption uses the dimension',
  (fields) => {
    expect(() => define(fields)).not.toThrow();
    const assumes = ['smooth(L)', '|∇f(x)|^2 <= d*(f(x) - f*)'];
    expect(() => define({ ...fields, assumes })).toThrow('d is the dimension in the assumption');
  },
);
