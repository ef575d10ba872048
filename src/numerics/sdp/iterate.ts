/**
 * The main loop of the interior-point method, and its stopping rules.
 *
 * The method works on the self-dual embedding of a program in the form of program.ts. It has the unknowns u, the
 * multipliers y and a homogenizing scalar tau, so that u/tau and y/tau approach a solution.
 */

import { CompiledIterate, type IterateMetrics } from './compiled.ts';
import type { SparseProgram } from './program.ts';

/** The result of the iterations. */
export interface End {
  /**
   * For `ray`, the homogenizing scalar tau went to zero, so u or y is a direction. `halted` means that `Watch` stopped
   * it.
   */
  readonly ended: 'converged' | 'stalled' | 'ray' | 'halted';
  /** u / tau and y / tau, or u and y themselves for a ray. */
  readonly u: Float64Array;
  readonly y: Float64Array;
  readonly iterations: number;
  /**
   * True if the program was solved on a subset of its rows (workingSet.ts) and other rows are violated, so that only
   * the dual bound is valid.
   */
  readonly partial?: boolean;
  /** The largest violation of a row, and the smallest significant one (see `Watch`). Both are 0 for a ray. */
  readonly residual: number;
  readonly significantViolation: number;
  /** c . u and b . y */
  readonly primal: number;
  readonly dual: number;
}

export interface Stopping {
  /**
   * The target for the error of the value. It is relative to the value, or to `floor` times the scale of the problem if
   * that is larger.
   */
  readonly gap: number;
  readonly floor: number;
  readonly iterations: number;
  /** Whether to finish with centering steps, which make y strictly feasible. */
  readonly centered?: boolean;
  /** Called after each iteration. */
  readonly iterated?: () => void;
}

/**
 * A callback that can stop the iterations by returning false. It is called with the point u/tau whenever the error
 * estimate passes one of the `MILESTONES`. `tolerance` is the violation of a constraint that, with an average
 * multiplier, would shift the value by that estimate.
 */
export type Watch = (u: Float64Array, tau: number, tolerance: number) => boolean;

/** The uncertainties at which `Watch` is called. */
const MILESTONES = [1e-2, 1e-3, 1e-4, 1e-5, 1e-6];
/** After this many iterations without progress, the precision is raised or the method stops. */
const PATIENCE = 6;

/** Iterates on the self-dual embedding while there is progress, and returns the best iterate. */
// biome-ignore lint/complexity/noExcessiveCognitiveComplexity: a numerical kernel, the interior-point iteration
export function iterate(program: SparseProgram, stopping: Stopping, watch?: Watch): End {
  const current = new CompiledIterate(program);
  let best: IterateMetrics | undefined;
  let smallestMu = Infinity;
  let sinceBest = 0;
  let milestone = 0;
  let iterations = 0;
  const end = (ended: End['ended'], metrics: IterateMetrics, y = current.multipliers('saved')): End => {
    const { tau, residual, significantViolation, primal, dual } = metrics;
    const u = current.unknowns('saved');
    for (const part of [u, y]) for (let i = 0; i < part.length; i++) part[i] /= tau;
    return { ended, u, y, iterations, residual, significantViolation, primal: primal / tau, dual: dual / tau };
  };
  for (; iterations < stopping.iterations; iterations++) {
    const now = current.measure(stopping.floor);
    const { tau, kappa, mu, uncertainty } = now;
    const bestUncertainty = best?.uncertainty ?? Infinity;
    const stuck = uncertainty > 0.7 * bestUncertainty && mu > 0.7 * smallestMu;
    smallestMu = Math.min(smallestMu, mu);
    if (uncertainty < bestUncertainty || best === undefined) {
      best = now;
      current.save();
    }
    if (uncertainty < MILESTONES[milestone]) {
      milestone++;
      if (watch?.(current.unknowns('current'), tau, now.significantViolation) === false) return end('halted', best);
    }
    if (uncertainty <= stopping.gap) {
      if (stopping.centered) current.centre();
      return end('converged', best, current.multipliers('current'));
    }
    if (tau < 1e-6 * Math.min(1, kappa) && mu < 1e-10) {
      current.save();
      return end('ray', { ...now, tau: 1, residual: 0, significantViolation: 0 });
    }
    sinceBest = stuck ? sinceBest + 1 : 0;
    if (sinceBest > PATIENCE && !current.moreDigits()) break;
    if (sinceBest > PATIENCE) sinceBest = 0;
    if (!current.factor() || !(current.advance() || current.moreDigits())) break;
    stopping.iterated?.();
  }
  return end('stalled', best!);
}
