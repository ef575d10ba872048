/** Functions on a single formula of numbers: its symbols, its unit and its LaTeX. */

import { parseFormula } from '../language/check/formula.js';
import type { Unit } from '../language/check/unitInference.js';
import { unitsOf as unitsOfFormula } from '../language/check/units.js';
import { freeSymbols as symbolsOfFormula } from '../language/ir/formula.js';
import { latexOf } from '../language/print/latex.js';

/**
 * Returns the symbols of a formula, each once, from left to right.
 *
 * @throws {@link FormulaError} if the text is not a formula of numbers.
 * @example
 * freeSymbols('L*D^2/(4*k + 2)'); // ['L', 'D', 'k']
 */
export const freeSymbols = (text: string): string[] => [...symbolsOfFormula(parseFormula(text))];

/**
 * Typesets a formula.
 *
 * @throws {@link FormulaError} if the text is not a formula of numbers.
 * @example
 * toLatex('eta/2'); // '\\frac{\\eta}{2}'
 */
export const toLatex = (text: string): string => latexOf(parseFormula(text));

/**
 * Returns the unit of a formula as the exponents of F (function value) and X (distance), or 'zero' if any unit fits.
 *
 * @throws {@link FormulaError} if the formula adds or compares terms with different units.
 * @example
 * unitsOf('L*D^2', { L: 'F/X^2', D: 'X' }); // { F: 1, X: 0 }
 */
export const unitsOf = (text: string, symbols: Readonly<Record<string, string>>): Unit =>
  unitsOfFormula(parseFormula(text), symbols);
