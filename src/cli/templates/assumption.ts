import { assumption, custom, implication, theorem } from 'boundlab';
import { gradientDescent } from 'boundlab/methods';

// A custom assumption and a theorem that uses it.
// Check both with: boundlab check ./my-bound.ts
// Compute the worst case over all functions that satisfy the assumption with: boundlab worst-case ./my-bound.ts
export const myAssumption = assumption({
  // The part of the problem that the assumption is about: objective, noise, network or compressor.
  axis: 'objective',
  definition: 'f exceeds each tangent by at least the squared difference of the gradients, divided by 2M.',

  // An inequality for all x and y. It is tested on each scenario that declares the assumption, and it defines the
  // function class of the worst case.
  // For a property that is not an inequality, write a test instead: audit: (setup, [M], stream, target) => ...
  holds: 'f(x) >= f(y) + <∇f(y), x - y> + |∇f(x) - ∇f(y)|^2/(2*M)',

  // Where it is proved that the inequality is an interpolation condition. Without this, a worst case is only an upper
  // bound.
  interpolation: { source: 'taylor2017, Theorem 4' },

  // Implications between assumptions. The first one lets the theorem be tested on every smooth convex scenario.
  implies: [
    implication(['convex', 'smooth'], 'my-assumption', (_, [L]) => [L]),
    implication(['my-assumption'], 'convex', () => []),
  ],
});

export default theorem({
  title: 'my-bound: gradient descent',
  assumes: [custom('my-assumption(M)'), 'minimizer'],
  method: gradientDescent({ eta: '1/M' }),
  claim: 'gap <= M*D^2 / (4*k + 2)',
  mutants: { 'M*D^2 / (4*k + 3)': 'just below the exact constant' },
});
