import { CompiledIterate, type IterateStanding } from './compiled.js';
import type { SparseProgram } from './program.js';

/** Where the iterations ended. */
export interface End {
  /** `ray`: the homogenizing scalar went to zero, u or y is then a direction, not a solution. */
  readonly ended: 'closed' | 'stalled' | 'ray' | 'halted';
  /** u / tau and y / tau, or u and y themselves for a ray. */
  readonly u: Float64Array;
  readonly y: Float64Array;
  readonly iterations: number;
  /** Rows that were left out are violated: only the dual side bounds the value. */
  readonly partial?: boolean;
  /** Largest violation of a row, and the least one that would matter (see `Watch`); 0 for a ray. */
  readonly residual: number;
  readonly matters: number;
  /** c . u and b . y */
  readonly primal: number;
  readonly dual: number;
}

export interface Stopping {
  /** Relative to the value, or to `floor` times the scale of the problem where the value is smaller. */
  readonly gap: number;
  readonly floor: number;
  readonly iterations: number;
  /** Whether y is centred in the end, and made feasible. */
  readonly centred?: boolean;
  /** Called after each iteration. */
  readonly iterated?: () => void;
}

/**
 * Asked a few times on the way whether to go on, with a point u / tau and the violation of a row beyond which the row would
 * matter more, were its multiplier an average one, than what is still in doubt.
 */
export type Watch = (u: Float64Array, tau: number, tolerance: number) => boolean;

/** Doubts at which it is asked whether to go on. */
const MILESTONES = [1e-2, 1e-3, 1e-4, 1e-5, 1e-6];
/** Iterations without progress after which there will be none. */
const PATIENCE = 6;

/** Interior-point iterations on the embedding of iterations/embedding.as, as long as they lead somewhere; ends with the best iterate. */
export function iterate(program: SparseProgram, stopping: Stopping, watch?: Watch): End {
  const present = new CompiledIterate(program);
  let best: IterateStanding | undefined;
  let least = Infinity;
  let sinceBest = 0;
  let asked = 0;
  let iterations = 0;
  const end = (ended: End['ended'], standing: IterateStanding, y = present.multipliers('kept')): End => {
    const { tau, residual, matters, primal, dual } = standing;
    const u = present.unknowns('kept');
    for (const part of [u, y]) for (let i = 0; i < part.length; i++) part[i] /= tau;
    return { ended, u, y, iterations, residual, matters, primal: primal / tau, dual: dual / tau };
  };
  for (; iterations < stopping.iterations; iterations++) {
    const now = present.measure(stopping.floor);
    const { tau, kappa, mu, doubt } = now;
    const bestDoubt = best?.doubt ?? Infinity;
    const stuck = doubt > 0.7 * bestDoubt && mu > 0.7 * least;
    least = Math.min(least, mu);
    if (doubt < bestDoubt || best === undefined) {
      best = now;
      present.keep();
    }
    if (doubt < MILESTONES[asked]) {
      asked++;
      if (watch?.(present.unknowns('present'), tau, now.matters) === false) return end('halted', best);
    }
    if (doubt <= stopping.gap) {
      if (stopping.centred) present.centre();
      return end('closed', best, present.multipliers('present'));
    }
    if (tau < 1e-6 * Math.min(1, kappa) && mu < 1e-10) {
      present.keep();
      return end('ray', { ...now, tau: 1, residual: 0, matters: 0 });
    }
    sinceBest = stuck ? sinceBest + 1 : 0;
    if (sinceBest > PATIENCE && !present.moreDigits()) break;
    if (sinceBest > PATIENCE) sinceBest = 0;
    if (!present.factor() || !(present.advance() || present.moreDigits())) break;
    stopping.iterated?.();
  }
  return end('stalled', best!);
}
