/** Typesets the formulas of results, for notebooks. */

import type { AskResult } from '../../api/ask.js';
import type { Expr } from '../../language/ir/nodes.js';
import type { Theorem } from '../../model/definitions/theorem.js';
import { Typesetter } from '../../model/simulation/claimLatex.js';

/** Typesets a claim with its condition, and optionally with another right side. */
export function typesetClaim(theorem: Theorem, index: number, right?: Expr): string {
  const claim = theorem.claims[index];
  const typesetter = new Typesetter(theorem);
  const condition = claim.when ? ` \\quad \\text{if } ${typesetter.formula(claim.when)}` : '';
  return `${typesetter.claim({ ...claim, right: right ?? claim.right })}${condition}`;
}

/** Typesets the formulas that `ask` found: the best parameters, and the bound. */
export function typesetAnswer(theorem: Theorem, { claim, bound, formulas = {}, symbols = {} }: AskResult): string[] {
  const typesetter = new Typesetter(theorem);
  return [
    ...Object.entries(formulas).map(
      ([name, text]) => `${typesetter.symbol(name)} = ${typesetter.formula(theorem.parse(text))}`,
    ),
    ...(bound === undefined ? [] : [typesetClaim(theorem, claim, theorem.parse(bound, Object.keys(symbols)))]),
  ];
}
