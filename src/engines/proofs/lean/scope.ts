/**
 * The context that is needed to print a formula as a Lean term: which terms stand for its bound variables.
 *
 * The same formula is printed for several iterations, such as k, k + 1 and 0. Iterations are therefore kept as a Lean
 * term plus an integer, which can be shifted without parsing the term.
 */

import { COUNTER } from '../../../language/ir/build.ts';
import type { Expr, Variable } from '../../../language/ir/nodes.ts';
import type { Equation } from './model.ts';

/**
 * The natural number `base + offset`, such as `k + 1`. `base` is a Lean term, and is empty if the number is a constant.
 */
export interface Count {
  readonly base: string;
  readonly offset: number;
}

export const count = (base: string, offset = 0): Count => ({ base, offset });
export const shifted = ({ base, offset }: Count, by: number): Count => ({ base, offset: offset + by });
/** Prints a natural number as a Lean term. */
export const countText = ({ base, offset }: Count): string =>
  base ? (offset === 0 ? base : `${base} ${offset > 0 ? '+' : '-'} ${Math.abs(offset)}`) : `${Math.max(offset, 0)}`;
/** Converts the Lean term of a natural number to one of the real numbers `R`. */
export const cast = (natural: string): string =>
  /^[^\s\d]\S*$/.test(natural) ? `(${natural} : R)` : `((${natural} : Nat) : R)`;

/** The Lean terms that stand for the bound variables of a formula. */
export interface Scope {
  /** The values of the iteration counter k, and of the indices of sums over iterations. */
  readonly counts?: ReadonlyMap<Variable, Count>;
  /** The terms that stand for other variables, or that replace entire subexpressions. */
  readonly terms?: ReadonlyMap<Variable | Expr, string>;
  /**
   * While an assumption is printed: the function that it is about, and the index i if it is about each component f_i.
   */
  readonly target?: string;
  readonly component?: string;
  /**
   * While an assumption on a random oracle is printed: the outcome of the oracle's draw, and the worker that calls it.
   */
  readonly outcome?: string;
  readonly worker?: string;
  /**
   * Inside the method's inner loop, such as its local steps: the number of completed passes, and the equation that is
   * being printed.
   */
  readonly round?: { readonly count: Count; readonly equation: Equation };
  /**
   * The variables that are wrapped in `copy`, an identity function that keeps our Lean tactics from rewriting them
   * again.
   */
  readonly copied?: readonly Variable[];
}

/** Returns the scope in which the iteration counter has a given value. */
export const at = (k: Count): Scope => ({ counts: new Map([[COUNTER, k]]) });

/** Returns a scope in which a term stands for one more variable or subexpression. */
export const withTerm = <S extends Scope>(scope: S, of: Variable | Expr, term: string): S => ({
  ...scope,
  terms: new Map(scope.terms).set(of, term),
});
