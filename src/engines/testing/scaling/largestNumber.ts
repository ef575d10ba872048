/** Finds the most extreme number in a theorem. Runs must be much longer than this number to show an asymptotic rate. */

import { maxOf, minOf } from '../../../common/arrays.ts';
import { literal } from '../../../language/ir/build.ts';
import { evaluate } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { scalarOperation } from '../../../language/ir/scalarOperations.ts';
import { allStatements, expressionsOf, isApply, subexpressions, summands } from '../../../language/ir/traverse.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';

/**
 * Growth counts only once the scale is this many times the largest number in the theorem. A step size of 1e-6/L, for
 * example, looks too slow up to T = 500,000.
 */
export const BEYOND_NUMBERS = 64;

/**
 * Returns the largest of c, 1/c and 1/|1 - c| for the constants c in the method, the parameters and the claims. A step
 * size of 1e-6, a momentum of 0.999999 and a delay of 1e6 iterations all give 1e6. A constant factor of a bound does
 * not count, but the ratio of the factors of its terms does.
 */
export function largestNumber({ method, methodArguments: formulas, parameters, claims }: Theorem): number {
  const terms = claims.flatMap(({ right }) => summands(right)).map(factorsOf);
  const constants = [
    ...allStatements(method?.checked?.statements ?? []).flatMap(expressionsOf),
    ...Object.values(formulas),
    ...Object.values(parameters).flatMap((rule) => (rule.kind === 'formula' ? rule.formula : [])),
    ...claims.flatMap(({ when }) => when ?? []),
    ...terms.flat().filter((factor) => !isConstant(factor)),
  ].flatMap(constantsIn);
  const sizes = constants.flatMap((c) => [c, 1 / c, 1 / (1 - c)]).map(Math.abs);
  const coefficients = terms.map((factors) =>
    factors.filter(isConstant).reduce((product, factor) => product * Math.abs(evaluate(factor, {})), 1),
  );
  return Math.max(1, maxOf([...sizes, maxOf(coefficients) / minOf(coefficients)].filter(Number.isFinite)));
}

/** Returns the factors of a product or a quotient. A divisor becomes its reciprocal if it is a number. */
function factorsOf(term: Expr): Expr[] {
  if (isApply(term, 'multiply')) return term.args.flatMap(factorsOf);
  if (!isApply(term, 'divide')) return [term];
  const [numerator, denominator] = term.args.map(factorsOf);
  return [...numerator, ...denominator.map((part) => (isConstant(part) ? literal(1 / evaluate(part, {})) : part))];
}

const isConstant = (expr: Expr): boolean =>
  subexpressions(expr).every(
    (part) => part.op === 'literal' || (part.op === 'apply' && scalarOperation(part.primitive) !== undefined),
  );

/** Returns the values of the largest subexpressions that consist of numbers, such as 2^(-24). */
const constantsIn = (expr: Expr): number[] =>
  isConstant(expr) ? [evaluate(expr, {})] : expr.args.flatMap(constantsIn);
