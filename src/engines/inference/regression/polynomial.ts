/** Writes polynomials and their quotients as formulas. */

import { literal } from '../../../language/ir/build.ts';
import { operation } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { isLiteral } from '../../../language/ir/traverse.ts';

/** A monomial with a nonzero integer coefficient. */
export interface PolynomialTerm {
  /** The exponent of each variable. */
  readonly powers: readonly number[];
  readonly weight: number;
}

const degree = ({ powers }: PolynomialTerm): number => powers.reduce((sum, power) => sum + power, 0);

/** Returns a quotient in the usual form: the denominator has mostly positive terms, and is left out if it is 1. */
export function quotientOf(
  variables: readonly Expr[],
  above: readonly PolynomialTerm[],
  below: readonly PolynomialTerm[],
): Expr {
  const signBalance = below.reduce((sum, { weight }) => sum + Math.sign(weight), 0);
  const sign = (signBalance || below[0].weight) < 0 ? -1 : 1;
  const numerator = sumOf(variables, above, sign);
  const denominator = sumOf(variables, below, sign);
  return isLiteral(denominator, 1) ? numerator : operation('divide', numerator, denominator);
}

/** Returns a sum with the positive terms first, and then by decreasing degree. */
function sumOf(variables: readonly Expr[], terms: readonly PolynomialTerm[], sign: number): Expr {
  const sorted = terms
    .map(({ powers, weight }) => ({ powers, weight: sign * weight }))
    .sort((a, b) => Number(b.weight > 0) - Number(a.weight > 0) || degree(b) - degree(a));
  const [first, ...others] = sorted;
  const leading = first.weight < 0 ? operation('negate', productOf(variables, first)) : productOf(variables, first);
  return others.reduce(
    (sum, term) => operation(term.weight < 0 ? 'subtract' : 'add', sum, productOf(variables, term)),
    leading,
  );
}

/** Returns a term without its sign. */
function productOf(variables: readonly Expr[], { powers, weight }: PolynomialTerm): Expr {
  const factors = powers.flatMap((exponent, i) =>
    exponent === 0 ? [] : [exponent === 1 ? variables[i] : operation('power', variables[i], exponent)],
  );
  const size = Math.abs(weight);
  return [...(size === 1 && factors.length > 0 ? [] : [literal(size)]), ...factors].reduce((a, b) =>
    operation('multiply', a, b),
  );
}
