/** Definitions that solverVerdicts.slow.ts and solverVerdicts.release.ts share. */
import { type Solver, theorem } from '../../../src/index.ts';
import '../../../src/vitest.ts';
import { CONVEX } from '../../support/solvers.ts';

export type Symbols = Record<string, number>;

export const STRONG = ['strongly-convex(mu)', 'smooth(L)', 'minimizer'] as const;
export const NOISE = ['unbiased', 'bounded-variance(sigma2)'] as const;
export const quick = { quick: true };

export const tight = ({ L, D, k }: Symbols) => (L * D ** 2) / (4 * k + 2);
export const linear = ({ L, mu, Delta, k }: Symbols) => Delta * (1 - mu / L) ** k;

export const onGap = (method: Solver, bound: (symbols: Symbols) => number, assumes: readonly string[] = CONVEX) =>
  theorem({ assumes: assumes as never, method, measure: 'gap', bound: bound as never });
