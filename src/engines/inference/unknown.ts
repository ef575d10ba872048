/** Finds the `?` in a bound or a parameter, fills it in, and solves for it. */

import { hasPlaceholder } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import type { Theorem, TheoremTests } from '../../model/definitions/theorem.ts';

/** A parameter to be found: `?` is one value for all iterations, and `?_k` is one for each. */
export interface OpenParameter {
  readonly name: string;
  readonly eachStep: boolean;
}

export const openParameters = ({ parameters }: TheoremTests): OpenParameter[] =>
  Object.entries(parameters).flatMap(([name, rule]) =>
    rule.kind === 'formula' && rule.formula.op === 'placeholder' ? [{ name, eachStep: rule.formula.isSchedule }] : [],
  );

/** Tests whether more than one number is chosen at once: a schedule, or several parameters. */
export const hasChoice = (theorem: Theorem): boolean =>
  openParameters(theorem).some(({ eachStep }, i) => eachStep || i > 0);

/** Tests whether a theorem has a `?`, and so makes no claim yet. */
export const isQuestion = (theorem: Theorem): boolean =>
  theorem.claims.some(({ right }) => hasPlaceholder(right)) || openParameters(theorem).length > 0;

/** Replaces the `?` of a formula. */
export const filled = (formula: Expr, value: Expr): Expr =>
  formula.op === 'placeholder'
    ? value
    : hasPlaceholder(formula)
      ? { ...formula, args: formula.args.map((arg) => filled(arg, value)) }
      : formula;
