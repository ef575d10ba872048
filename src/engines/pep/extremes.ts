/** Evaluates claims about the worst case itself, such as `min[c] sup[gap] <= ...`. */

import { UnsupportedError } from '../../common/errors.ts';
import { NOW } from '../../language/ir/build.ts';
import { evaluate, operation, symbolic } from '../../language/ir/formula.ts';
import type { WorstCaseClaim } from '../../model/definitions/claim.ts';
import type { Level } from '../../model/simulation/effort.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { minimize } from './minimize.ts';
import { type WorstCase, worstCase } from './worstCase.ts';

/** The horizons at which worst cases are computed, clamped to the theorem's range. */
const HORIZONS: Readonly<Record<Level, readonly number[]>> = { default: [4], full: [4, 9], deep: [4, 9, 20] };
/** The worst case is flat near its minimum, so a relative error of 1e-4 in the parameter costs about 1e-8. */
const RESOLUTION = 1e-4;
const ACCURACY = 1e-6;

/** The worst case at one horizon, at the best value of a parameter, together with the right sides. */
export interface ExtremePoint {
  readonly horizon: number;
  readonly worst: number;
  /** The relative error of the solver. */
  readonly accuracy: number;
  /** The value of the parameter that was chosen. */
  readonly best?: number;
  /** The right side of the claim, followed by those of its mutants. */
  readonly right: readonly number[];
}

/** Computes the worst case of `sup[...]` at a few horizons, at the best value of the parameter if one is tuned. */
export function extremePoints(underTest: TheoremUnderTest, extreme: WorstCaseClaim, level: Level): ExtremePoint[] {
  const { horizon } = underTest.theorem;
  const horizons = HORIZONS[level].map((steps) => Math.min(Math.max(steps, horizon[0]), horizon[1]));
  return [...new Set(horizons)].map((steps) => {
    const found = solved(underTest, extreme, steps);
    if (found.worst.relaxationReason)
      throw new UnsupportedError(`only an upper bound on the worst case is known: ${found.worst.relaxationReason}`);
    if (found.worst.status !== 'solved')
      throw new UnsupportedError(`the worst case after ${steps} steps was not found`);
    const scope = { ...found.worst.symbols, T: steps, k: steps };
    const sides = [extreme, ...extreme.mutants].map(({ right }) => evaluate(right, scope));
    return {
      horizon: steps,
      worst: found.worst.value,
      accuracy: ACCURACY,
      best: found.best,
      right: sides,
    };
  });
}

function solved(
  underTest: TheoremUnderTest,
  { left, right, best }: WorstCaseClaim,
  horizon: number,
): { worst: WorstCase; best?: number } {
  // It is the worst case of an ordinary claim about the last iterate.
  const claim = {
    left,
    right,
    is: '<=',
    when: operation('=', NOW, symbolic('T')),
    assumes: [],
    quantifier: { kind: 'every-run' },
    expected: 'holds',
    nonNegative: false,
  } as const;
  const alone: TheoremUnderTest = { ...underTest, theorem: { ...underTest.theorem, claims: [claim] } };
  if (!best) return { worst: worstCase(alone, { horizon }) };
  const found = minimize(alone, { horizon }, best, RESOLUTION);
  return { worst: found.worst, best: Number(found.best.toPrecision(4)) };
}
