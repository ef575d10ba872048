/**
 * Typesets a theorem's bound for the table of guarantees (rateTable.ts), with the parameter values that minimize it
 * substituted. The symbol `tk` is the sequence t_k of accelerated methods.
 */

import { ownValue } from '../../common/suggestions.js';
import type { Theorem } from '../../definitions/theorem.js';
import { literal, NOW } from '../../language/ir/build.js';
import { evaluate, freeSymbols, numeralValue } from '../../language/ir/formula.js';
import type { Expr } from '../../language/ir/nodes.js';
import { isApply, isLiteral } from '../../language/ir/traverse.js';
import { formulaText } from '../../language/print/formula.js';
import { tidyForDisplay } from '../../language/print/tidy.js';
import { Typesetter } from '../../simulation/claimLatex.js';
import { type BoundOfClass, numberOf, type UnitValues } from './compared.js';

/** A bound at the parameters that were chosen for it, as LaTeX. */
export interface TunedBound {
  /** The bound with integer parameters substituted and simplified. */
  readonly latex: string;
  /** The values of the remaining parameters, such as '\eta = 0.045'. */
  readonly chosen: readonly string[];
}

/** The largest length of a parameter's formula that is substituted, in characters. */
const SHORT = 20;

/** The relative change of a bound that rounding its parameters for display may cause. */
const DISPLAY_ERROR = 0.02;

/** @param scope - The values of all symbols of the theorem. */
export function tunedBound({ theorem, claim }: BoundOfClass, scope: UnitValues): TunedBound {
  const right = tidyForDisplay(substitute(theorem.checked?.abbreviated(claim.right) ?? claim.right, theorem, scope));
  const typesetter = new Typesetter(theorem);
  const valueAt = (name: string): number => scope[name] ?? numberOf(theorem.parse(name))(scope);
  const chosen = freeSymbols(right).filter((name) => isChosen(name, theorem));
  const roundedTo = (digits: number): UnitValues =>
    Object.fromEntries(chosen.map((name) => [name, Number(valueAt(name).toPrecision(digits))]));
  // A bound can be very sensitive to a parameter: (1 - h)^(2k) is tiny at h = 1.996, and 1 at h = 2.
  const bound = numberOf(right);
  const isFaithful = (digits: number): boolean =>
    Math.abs(bound({ ...scope, ...roundedTo(digits) }) / bound({ ...scope, ...roundedTo(17) }) - 1) <= DISPLAY_ERROR;
  const displayed = roundedTo([2, 3, 4, 5, 6].find(isFaithful) ?? 8);
  return {
    latex: typesetter.claim({ ...claim, right }),
    chosen: chosen.map((name) => `${typesetter.symbol(name)} = ${displayed[name]}`),
  };
}

/** Tests whether a symbol is a parameter or a definition, as opposed to a constant of the problem. */
const isChosen = (name: string, { parameters, definitions }: Theorem): boolean =>
  name === 'tk' || Object.hasOwn(parameters, name) || Object.hasOwn(definitions, name);

/**
 * Replaces the horizon by k, a definition by its value unless that is a recursion, and a parameter by its value if that is
 * an integer or a short formula in the problem's constants.
 */
function substitute(formula: Expr, theorem: Theorem, scope: UnitValues): Expr {
  if (formula.op !== 'variable')
    return folded({ ...formula, args: formula.args.map((arg) => substitute(arg, theorem, scope)) });
  const { symbol, equations } = formula.variable;
  if (symbol === 'T') return NOW;
  if (equations) {
    const value = substitute(theorem.parse(formula.variable.name), theorem, scope);
    return freeSymbols(value).includes('tk') ? formula : value;
  }
  const rule = ownValue(theorem.parameters, symbol);
  // The step size 1/L is the integer 1 only because L = 1.
  const isPure = (theorem.symbols[symbol] ?? '1') === '1';
  if (rule?.kind !== 'formula')
    return rule && isPure && Number.isInteger(scope[symbol]) ? literal(scope[symbol]) : formula;
  const value = substitute(rule.formula, theorem, scope);
  const isShort = formulaText(value).length <= SHORT && !freeSymbols(value).some((one) => isChosen(one, theorem));
  // Bounds are written in terms of the step size, so it stays a symbol.
  return isShort && symbol !== 'eta' ? value : formula;
}

/** Evaluates an operation on numerals if the result is an integer, and removes a factor 1. */
function folded(expr: Expr): Expr {
  const isOfNumerals = isApply(expr, 'add', 'subtract', 'multiply', 'divide', 'power', 'max', 'min');
  const value = isOfNumerals && expr.args.every(({ op }) => op === 'literal') ? evaluate(expr, {}) : Number.NaN;
  if (Number.isInteger(value)) return literal(value);
  const [a, b] = expr.args;
  if (isApply(expr, 'multiply') && isLiteral(a, 1)) return b;
  if (isApply(expr, 'multiply', 'divide') && isLiteral(b, 1)) return a;
  const cancels = isApply(expr, 'divide') && isApply(a, 'multiply') && numeralValue(a.args[1]) === numeralValue(b);
  return cancels ? a.args[0] : expr;
}
