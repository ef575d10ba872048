/**
 * Simplifies a fitted formula for printing, by expanding it as a rational function and canceling common factors. The
 * variables of that function, called atoms, are the symbols and subexpressions such as sqrt(k) or rho^k.
 */

import { minOf } from '../../../common/arrays.ts';
import { literal } from '../../../language/ir/build.ts';
import { freeSymbols, numeralValue, operation, withValue } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { hasSameShape } from '../../../language/ir/shape.ts';
import { constantIndex, isApply, isLiteral } from '../../../language/ir/traverse.ts';
import { formulaText } from '../../../language/print/formula.ts';
import {
  add,
  constant,
  content,
  equals,
  exponentOf,
  MAX_VARIABLES,
  monomial,
  multiply,
  type Polynomial,
  TooLargeError,
  term,
} from '../../../numerics/exact/polynomial.ts';
import { type PolynomialTerm, quotientOf } from './polynomial.ts';

interface RationalFunction {
  readonly numerator: Polynomial;
  readonly denominator: Polynomial;
}

/** An expansion with more terms is not a simplification. */
const MAX_TERMS = 24;
/** A higher power is not expanded. */
const MAX_EXPONENT = 4;

const isArithmetic = (expr: Expr): boolean => isApply(expr, 'add', 'subtract', 'multiply', 'divide', 'power', 'negate');

/**
 * Simplifies a formula from the inside out wherever that shortens it: (1 - mu/L)/(1 + mu/L) becomes (L - mu)/(L + mu).
 */
export function tidied(tree: Expr): Expr {
  if (tree.op === 'variable') return tree;
  const plain = merged({ ...tree, args: tree.args.map(tidied) });
  if (!isArithmetic(plain)) return plain;
  const others = [true, false].flatMap((keepsSums) => new Algebra(keepsSums).simplified(plain) ?? []);
  return others.reduce((best, candidate) => (lengthOf(candidate) <= lengthOf(best) ? candidate : best), plain);
}

/** Removes a symbol that cancels. `tidied` misses this if the expanded formula is longer, as for D/(D*(a + b)^2). */
export function withoutCanceled(tree: Expr, symbol: string): Expr {
  const expanded = freeSymbols(tree).includes(symbol) ? new Algebra(false).simplified(tree) : undefined;
  return expanded && !freeSymbols(expanded).includes(symbol) ? tidied(withValue(tree, symbol, literal(1))) : tree;
}

/** Rewrites max(a^k, b^k) as max(|a|, |b|)^k, which is an upper bound and the form that papers and proofs use. */
export function asOneRate(tree: Expr): Expr | undefined {
  const simplified = tidied(tree);
  const { args } = simplified;
  const isRate = (arg: Expr): boolean => isApply(arg, 'power') && hasSameShape(arg.args[1], args[0].args[1]);
  if (!isApply(simplified, 'max') || !args.every(isRate)) return undefined;
  const rates = args.map(({ args: [rate] }) => (isApply(rate, 'abs') ? rate : operation('abs', rate)));
  return operation('power', operation('max', ...rates), args[0].args[1]);
}

/** Counts the characters of a formula other than spaces and parentheses. */
export const lengthOf = (tree: Expr): number => formulaText(tree).replace(/[() ]/g, '').length;

/**
 * Rewrites (a^2)^k as a^(2*k), |a|^2 as a^2, sqrt(a^2) as |a|, (a/sqrt(b))^2 as a^2/b and sqrt(1/a) as 1/sqrt(a), and
 * removes factors 1 and the parentheses around a difference in a sum.
 */
function merged(part: Expr): Expr {
  const [a, b] = part.args;
  if (isApply(part, 'multiply') && (isLiteral(a, 1) || isLiteral(b, 1))) return isLiteral(a, 1) ? b : a;
  if (isApply(part, 'sqrt') && isApply(a, 'divide') && isLiteral(a.args[0], 1))
    return operation('divide', 1, operation('sqrt', a.args[1]));
  if (isApply(part, 'sqrt') && isApply(a, 'power') && isLiteral(a.args[1], 2)) return operation('abs', a.args[0]);
  if (isApply(part, 'subtract') && isApply(b, 'subtract'))
    return operation('subtract', operation('add', a, b.args[1]), b.args[0]);
  if (isApply(part, 'add') && isApply(b, 'subtract'))
    return operation('subtract', operation('add', a, b.args[0]), b.args[1]);
  if (!isApply(part, 'power')) return part;
  if (isLiteral(b, 2) && isApply(a, 'divide') && isApply(a.args[1], 'sqrt'))
    return operation('divide', merged(operation('power', a.args[0], 2)), a.args[1].args[0]);
  const isEven = b.op === 'literal' ? numeralValue(b) % 2 === 0 : isApply(b, 'multiply') && isLiteral(b.args[0], 2);
  if (isApply(a, 'abs') && isEven) return merged({ ...part, args: [a.args[0], b] });
  // The exponents are integers here.
  return isApply(a, 'power') && a.args[1].op === 'literal'
    ? operation('power', a.args[0], operation('multiply', a.args[1], b))
    : part;
}

/** Simplifies a formula as a rational function of its atoms. */
class Algebra {
  /** The variables, and the subexpressions that are not arithmetic. */
  private readonly atoms: Expr[] = [];
  private readonly keepsSums: boolean;

  /** @param keepsSums - Whether a sum that is a factor stays unexpanded, as in (1 - r)*h. */
  constructor(keepsSums: boolean) {
    this.keepsSums = keepsSums;
  }

  simplified(tree: Expr): Expr | undefined {
    try {
      const expanded = this.expand(tree);
      return expanded && this.toFormula(expanded);
    } catch (error) {
      if (error instanceof TooLargeError) return undefined;
      throw error;
    }
  }

  /** Writes a rational function without the common factor of all its terms. */
  private toFormula({ numerator, denominator }: RationalFunction): Expr {
    if (numerator.size === 0) return literal(0);
    const monomials = [...numerator.keys(), ...denominator.keys()];
    const commonPowers = this.atoms.map((_, i) => minOf(monomials.map((powers) => exponentOf(powers, i))));
    const commonFactor = content(numerator, content(denominator));
    const cancel = (polynomial: Polynomial): PolynomialTerm[] =>
      [...polynomial].map(([powers, coefficient]) => ({
        powers: commonPowers.map((common, i) => exponentOf(powers, i) - common),
        weight: Number(coefficient / commonFactor),
      }));
    return quotientOf(this.atoms, cancel(numerator), cancel(denominator));
  }

  private expand(tree: Expr): RationalFunction | undefined {
    const { args } = tree;
    const value = integerValue(tree);
    if (value !== undefined) return fromInteger(value);
    if (isApply(tree, 'negate')) return product(this.expand(args[0]), fromInteger(-1));
    const exponent = isApply(tree, 'power') ? integerValue(args[1]) : undefined;
    if (exponent !== undefined && exponent <= MAX_EXPONENT) {
      const base = this.expand(args[0]);
      return Array.from({ length: exponent }, () => base).reduce(product, fromInteger(1));
    }
    if (!isApply(tree, 'add', 'subtract', 'multiply', 'divide')) return this.atom(tree);
    const { primitive } = tree;
    const operand = (arg: Expr): RationalFunction | undefined =>
      this.keepsSums && isApply(tree, 'multiply', 'divide') && isApply(arg, 'add', 'subtract')
        ? this.atom(arg)
        : this.expand(arg);
    // The atoms are printed in the order in which they are met, and the denominator usually has most of them.
    const divisor = primitive === 'divide' ? operand(args[1]) : undefined;
    const a = operand(args[0]);
    const b = divisor ?? operand(args[1]);
    if (!a || !b) return undefined;
    if (primitive === 'multiply') return product(a, b);
    if (primitive === 'divide') return product(a, { numerator: b.denominator, denominator: b.numerator });
    return sum(a, b, primitive === 'subtract' ? -1n : 1n);
  }

  private atom(tree: Expr): RationalFunction | undefined {
    let index = this.atoms.findIndex((atom) => hasSameShape(atom, tree));
    if (index < 0) index = this.atoms.push(tree) - 1;
    return index < MAX_VARIABLES ? quotient(term(monomial(index)), constant(1n)) : undefined;
  }
}

const integerValue = (expr: Expr): number | undefined => (expr.op === 'literal' ? constantIndex(expr) : undefined);

const fromInteger = (value: number): RationalFunction | undefined => quotient(constant(BigInt(value)), constant(1n));

/** Returns undefined if the quotient has too many terms, or divides by 0. */
function quotient(numerator: Polynomial, denominator: Polynomial): RationalFunction | undefined {
  const isSmall = numerator.size <= MAX_TERMS && denominator.size <= MAX_TERMS;
  return isSmall && denominator.size > 0 ? { numerator, denominator } : undefined;
}

function product(a: RationalFunction | undefined, b: RationalFunction | undefined): RationalFunction | undefined {
  return a && b && quotient(multiply(a.numerator, b.numerator), multiply(a.denominator, b.denominator));
}

/** Returns a + sign*b. */
function sum(a: RationalFunction, b: RationalFunction, sign: bigint): RationalFunction | undefined {
  if (equals(a.denominator, b.denominator)) return quotient(add(a.numerator, b.numerator, sign), a.denominator);
  const numerator = add(multiply(a.numerator, b.denominator), multiply(b.numerator, a.denominator), sign);
  return quotient(numerator, multiply(a.denominator, b.denominator));
}
