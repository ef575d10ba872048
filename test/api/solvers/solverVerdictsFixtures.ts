/** Definitions that solverVerdicts.slow.ts and solverVerdicts.release.ts share. */
import { type Solver, theorem } from '../../../src/index.ts';
import '../../../src/vitest.ts';
import { check, Problem } from '../../../src/index.ts';
import { CONVEX } from '../../support/solvers.ts';

export type Symbols = Record<string, number>;

export const STRONG = ['strongly-convex(mu)', 'smooth(L)', 'minimizer'] as const;
export const NOISE = ['unbiased', 'bounded-variance(sigma2)'] as const;
export const quick = { quick: true };

export const tight = ({ L, D, k }: Symbols) => (L * D ** 2) / (4 * k + 2);
export const linear = ({ L, mu, Delta, k }: Symbols) => Delta * (1 - mu / L) ** k;

export const onGap = (method: Solver, bound: (symbols: Symbols) => number, assumes: readonly string[] = CONVEX) =>
  theorem({ assumes: assumes as never, method, measure: 'gap', bound: bound as never });

export const CURVATURES = [4, 1, 0.04];
export const gradientOf = (x: ArrayLike<number>) => CURVATURES.map((c, j) => c * x[j]);
export const lossOf = (x: ArrayLike<number>) => CURVATURES.reduce((sum, c, j) => sum + (c * x[j] ** 2) / 2, 0);
export const constants = { L: 4, mu: 0.04 };

export const quadratic = Problem.fromFunction((x) => [lossOf(x), gradientOf(x)], {
  start: [1, 1, 1],
  minimizer: [0, 0, 0],
  assumes: ['strongly-convex(mu)', 'smooth(L)'],
  constants,
});

/** From 7, gradient descent ends in a local minimum with the gap 1.79. */
export const well = Problem.fromFunction(([x]) => [x ** 2 / 20 + 1 - Math.cos(x), [x / 10 + Math.sin(x)]], {
  start: [7],
  minimizer: [0],
  assumes: ['smooth(L)'],
  constants: { L: 1.1 },
});

export const onWell = (solver: Solver) =>
  check(
    onGap(solver, ({ L, D, k }) => (2 * L * D ** 2) / (k + 4), ['smooth(L)', 'minimizer']),
    { scenarios: { well } },
  );
