/** The type of a measure: a quantity of a run that claims are about. */

import type { Expr } from '../../language/ir/nodes.ts';
import type { Observer, Read, RunView } from './methodContext.ts';

/**
 * A measured quantity, with its symbol in formulas, its unit, and the code that computes it. F is the unit of f:
 *
 *     { title: 'optimality gap', symbol: 'gap', dimension: 'F', latex: 'f(x_k) - f^\\star', start }
 * @experimental
 */
export interface Measure {
  readonly title: string;
  readonly symbol: string;
  readonly dimension: string;
  readonly latex: string;
  /** Whether its values may be negative. */
  readonly signed?: boolean;
  /**
   * Set if it needs runs on training sets.
   * @internal
   */
  readonly training?: {
    /** A `drawn` set, the `fixed` pair of a test case, or a drawn set and the optimum of the `population`. */
    readonly set: 'drawn' | 'fixed' | 'population';
    /** Its definition in "Read as". */
    readonly meaning: string;
  };
  start(run: RunView): Read | Observer;
  /** Its formula, unless it is defined in code. */
  readonly is?: string;
  /** Its value in iteration k, if it is part of a theorem's claim. */
  readonly expression?: Expr;
  /**
   * The measure of the library that has the same values.
   * @internal
   */
  readonly sameAs?: Measure;
  /**
   * Tests whether it is defined after k iterations. Otherwise it reads 0. Default: it always is.
   * @internal
   */
  hasValue?(k: number, horizon: number): boolean;
  /** Like `start`, but the observer also has `rounding`. */
  startWithRounding?(run: RunView): Read | Observer;
  /**
   * The same if it is too slow for every run. It is used for an excess that only float64 can decide.
   * @internal
   */
  startWithRoundingOnRequest?(run: RunView): Read | Observer;
}

/** Tests whether a symbol of a theorem has a value after k iterations. */
export function isMeasured(
  { measures }: { readonly measures: readonly Measure[] },
  symbol: string,
  k: number,
  horizon: number,
): boolean {
  return measures.find((measure) => measure.symbol === symbol)?.hasValue?.(k, horizon) ?? true;
}
