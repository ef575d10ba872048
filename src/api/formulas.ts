/** Functions on a single formula: its symbols, its units and its LaTeX. */

export { freeSymbols } from '../language/untyped/formula.js';
export { toLatex } from '../language/untyped/latex.js';
export { unitsOf } from '../language/untyped/units.js';
