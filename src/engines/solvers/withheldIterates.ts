/**
 * Finds out which measures can be computed without some iterates of a run. A measure is a quantity observed in a run,
 * such as the optimality gap. In place of each withheld iterate, it is given a vector that throws when it is read.
 */

import { freeSymbols, keysOfMeasure } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import type { Measure } from '../../model/definitions/measure.ts';
import type { Observer, RunView } from '../../model/definitions/methodContext.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';

/** Thrown when a measure reads a value that is withheld. */
export class Withheld extends Error {}

const throwWithheld = (): never => {
  throw new Withheld();
};

/** Stands in for a vector, an oracle or a function. Every use throws {@link Withheld}. */
export const WITHHELD = new Proxy(() => {}, { get: throwWithheld, apply: throwWithheld }) as never;

/** Like WITHHELD, but not callable, for code that distinguishes vectors from functions with `typeof`. */
export const WITHHELD_VECTOR = new Proxy({}, { get: throwWithheld }) as never;

/** Starts a measure, which then sees the iterate only at the iterations that are known. */
export function observeKnown(measure: Measure, view: RunView, isKnown: (k: number) => boolean): Observer {
  const started = measure.start(view);
  const { read, each }: Observer = typeof started === 'function' ? { read: started } : started;
  return {
    read: (x, k) => read(isKnown(k) ? x : WITHHELD_VECTOR, k),
    each: each && ((x, k) => each(isKnown(k) ? x : WITHHELD_VECTOR, k)),
  };
}

/** Lists the measures that some formulas use: at this iteration, at the previous one, or at the start. */
export function measuresIn({ measures }: Theorem, formulas: readonly Expr[]): Measure[] {
  const symbols = new Set(formulas.flatMap((formula) => freeSymbols(formula)));
  return measures.filter(({ symbol }) => keysOfMeasure(symbol).some((key) => symbols.has(key)));
}
