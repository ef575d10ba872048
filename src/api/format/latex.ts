/** Typesets the formulas of results, for notebooks. */
import { toLatex } from '../../language/untyped/latex.js';
import { claimLatex, meaningsOf } from '../../simulation/claimLatex.js';
import type { Theorem } from '../../simulation/theorem.js';
import type { AskResult } from '../ask.js';

/** Typesets a claim with its condition, and optionally with another right side. */
export function typesetClaim(theorem: Theorem, index: number, right?: string): string {
  const claim = theorem.claims[index];
  const meanings = meaningsOf(theorem);
  const condition = claim.when ? ` \\quad \\text{if } ${toLatex(claim.when, meanings)}` : '';
  return `${claimLatex({ ...claim, right: right ?? claim.right }, meanings)}${condition}`;
}

/** Typesets the formulas that `ask` found: the best parameters, and the bound. */
export function typesetAnswer(theorem: Theorem, { claim, bound, formulas = {} }: AskResult): string[] {
  return [
    ...Object.entries(formulas).map(([name, formula]) => `${toLatex(name)} = ${toLatex(formula)}`),
    ...(bound === undefined ? [] : [typesetClaim(theorem, claim, bound)]),
  ];
}
