/** Typesets the text of a formula. */
import { parseFormula } from '../../src/language/check/formula.js';
import { latexOf } from '../../src/language/print/latex.js';

export const toLatex = (text: string): string => latexOf(parseFormula(text));
