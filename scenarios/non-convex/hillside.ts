import { scenario } from 'boundlab/define';
import { generatedAs, piecewiseQuadratic, positive, real, record, separable } from 'boundlab/functions';

/** The curvature is -1 up to |x| = 1, then 1 up to |x| = 3, and then 0. The minima are at -2 and 2. */
const phi = piecewiseQuadratic({ knots: [1, 3], curvatures: [-1, 1, 0] });

/**
 * A double well, started at the distance `exp(-delay)` from its local maximum. Gradient descent stays there for about
 * `delay/(eta*L)` iterations, so it can have its largest gradient at any late iteration. The maximum is at 0, where
 * float64 resolves such a distance.
 * @experimental
 */
export const hillside = scenario({
  title: 'Double well, started near its local maximum',
  formula: 'f(x) = L*(-x^2/2 if |x| <= 1, else (|x| - 2)^2/2 - 1 if |x| <= 3, else |x| - 7/2)',
  satisfies: ['smooth(L)', 'lipschitz(G)', 'minimizer', 'bounded-below'],
  experimentOnly: true,
  instance: record({ L: generatedAs(positive(0.1, 10), positive(1e-9, 1e9)), delay: real(0, 600) }),
  scaling: { L: 'magnitude', delay: 'escape time' },
  build: ({ L, delay }) => ({
    dim: 1,
    start: [Math.exp(-delay)],
    minimizer: [2],
    minimum: -L,
    objective: separable(phi, [L]),
    constants: { L, G: L },
  }),
});
