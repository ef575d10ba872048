/** Typesets the text of a formula. */

import { parseFormula } from '../../src/language/check/formula.ts';
import { latexOf } from '../../src/language/print/latex.ts';
import type { Theorem } from '../../src/model/definitions/theorem.ts';
import { wholeLatex } from '../../src/output/statement/claimTerms.ts';
import { typesetTheorem } from '../../src/output/statement/typesetTheorem.ts';
import { library } from '../support/library.ts';

export const toLatex = (text: string): string => latexOf(parseFormula(text));

/** Typesets the first claim of a theorem, with the definitions of its symbols. */
export function typesetClaim(theorem: Theorem): { latex: string; where: string[] } {
  const { terms, where } = typesetTheorem({ theorem, library }, theorem.claims[0]);
  return { latex: wholeLatex(terms), where: where.map(({ latex }) => latex) };
}
