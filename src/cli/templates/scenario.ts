import { scenario } from 'boundlab';
import { diagonalQuadratic, list, positive, real, record } from 'boundlab/functions';

// A custom scenario: a generator of test problems.
// Validate its declared properties with: boundlab check ./my-bound.ts
// Test theorems on it with: boundlab check "gd/*" ./my-bound.ts
export const myScenario = scenario({
  title: 'my-bound: two curvatures, one a tenth of the other',

  // The assumptions that every instance satisfies. `build` gives their constants, which are tested numerically.
  satisfies: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'quadratic'],

  // An instance is plain JSON, so that it can be generated, shrunk and saved. Lists with the same size name have equal
  // lengths.
  instance: record({ curvature: positive(0.1, 10), start: list('d', real(-5, 5)) }, { d: [2, 2] }),

  // A pure function from an instance to a problem with certified constants, minimizer and minimum.
  build({ curvature, start }) {
    return {
      dim: start.length,
      start,
      minimizer: start.map(() => 0),
      minimum: 0,
      objective: diagonalQuadratic([curvature, curvature / 10]),
      constants: { mu: curvature / 10, L: curvature },
    };
  },
});
