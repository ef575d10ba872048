/** Functions on a single formula: its symbols, its units and its LaTeX. */

export { freeSymbols } from '../language/check/formula.js';
export { unitsOf } from '../language/check/units.js';
export { toLatex } from '../language/print/latex.js';
