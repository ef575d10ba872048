/**
 * Simplifies a fitted formula for printing, by expanding it as a rational function and canceling common factors. The
 * variables of that function, called atoms, are the symbols and subexpressions such as sqrt(k) or rho^k.
 */

import { literal } from '../../language/ir/build.js';
import { freeSymbols, numeralValue, operation, withValue } from '../../language/ir/formula.js';
import type { Expr } from '../../language/ir/nodes.js';
import { hasSameShape } from '../../language/ir/shape.js';
import { constantIndex, isApply, isLiteral } from '../../language/ir/traverse.js';
import { formulaText } from '../../language/print/formula.js';
import { type PolynomialTerm, quotientOf } from './polynomial.js';

/** A Laurent polynomial in the atoms. The key of a term is its list of exponents. */
type Sum = ReadonlyMap<string, PolynomialTerm>;
interface Fraction {
  readonly above: Sum;
  readonly below: Sum;
}

/** An expansion with more terms is not a simplification. */
const MAX_TERMS = 24;

const isArithmetic = (expr: Expr): boolean => isApply(expr, 'add', 'subtract', 'multiply', 'divide', 'power', 'negate');

/** Simplifies a formula from the inside out wherever that shortens it: (1 - mu/L)/(1 + mu/L) becomes (L - mu)/(L + mu). */
export function tidied(tree: Expr): Expr {
  if (tree.op === 'variable') return tree;
  const plain = merged({ ...tree, args: tree.args.map(tidied) });
  if (!isArithmetic(plain)) return plain;
  const others = [true, false].flatMap((keepsSums) => new Algebra(keepsSums).simplified(plain) ?? []);
  return others.reduce((best, one) => (lengthOf(one) <= lengthOf(best) ? one : best), plain);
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

  /** @param keepsSums - Whether a sum that is a factor stays unexpanded, as in (1 - r)*h. */
  constructor(private readonly keepsSums: boolean) {}

  simplified(tree: Expr): Expr | undefined {
    const found = this.fraction(tree);
    if (!found || found.above.size === 0) return found && literal(0);
    const { above, below } = found;
    const all = [...above.values(), ...below.values()];
    // Cancel the common factor of all terms, which also removes negative exponents.
    const least = this.atoms.map((_, i) => Math.min(...all.map(({ powers }) => powers[i] ?? 0)));
    const shared = all.map(({ weight }) => weight).reduce(divisor);
    const cleared = (sum: Sum): PolynomialTerm[] =>
      [...sum.values()].map(({ powers, weight }) => ({
        powers: this.atoms.map((_, i) => (powers[i] ?? 0) - least[i]),
        weight: weight / shared,
      }));
    return quotientOf(this.atoms, cleared(above), cleared(below));
  }

  private fraction(tree: Expr): Fraction | undefined {
    const { args } = tree;
    const integer = (expr: Expr): number | undefined => (expr.op === 'literal' ? constantIndex(expr) : undefined);
    if (integer(tree) !== undefined) return of([{ powers: [], weight: integer(tree)! }]);
    if (isApply(tree, 'negate')) return this.product(this.fraction(args[0]), of([{ powers: [], weight: -1 }]));
    if (isApply(tree, 'power') && (integer(args[1]) ?? Infinity) <= 4) {
      const base = this.fraction(args[0]);
      return Array.from({ length: integer(args[1])! }, () => base).reduce((a, b) => this.product(a, b));
    }
    if (!isApply(tree, 'add', 'subtract', 'multiply', 'divide')) return this.atom(tree);
    const { primitive } = tree;
    const factor = (arg: Expr): Fraction | undefined =>
      this.keepsSums && isApply(tree, 'multiply', 'divide') && isApply(arg, 'add', 'subtract')
        ? this.atom(arg)
        : this.fraction(arg);
    // The atoms are printed in the order in which they are met, and the denominator usually has most of them.
    const second = primitive === 'divide' ? factor(args[1]) : undefined;
    const a = factor(args[0]);
    const b = second ?? factor(args[1]);
    if (!a || !b) return undefined;
    if (primitive === 'multiply') return this.product(a, b);
    if (primitive === 'divide') return this.product(a, { above: b.below, below: b.above });
    const sign = primitive === 'subtract' ? -1 : 1;
    const isShared = key(a.below) === key(b.below);
    const above = isShared
      ? plus(a.above, b.above, sign)
      : plus(times(a.above, b.below), times(b.above, a.below), sign);
    return ifSmall({ above, below: isShared ? a.below : times(a.below, b.below) });
  }

  private product(a: Fraction | undefined, b: Fraction | undefined): Fraction | undefined {
    return a && b && ifSmall({ above: times(a.above, b.above), below: times(a.below, b.below) });
  }

  private atom(tree: Expr): Fraction {
    let at = this.atoms.findIndex((one) => hasSameShape(one, tree));
    if (at < 0) at = this.atoms.push(tree) - 1;
    return of([{ powers: [...new Array<number>(at).fill(0), 1], weight: 1 }]);
  }
}

const ifSmall = (one: Fraction): Fraction | undefined =>
  one.above.size <= MAX_TERMS && one.below.size <= MAX_TERMS && one.below.size > 0 ? one : undefined;
const divisor = (a: number, b: number): number => (b === 0 ? Math.abs(a) : divisor(b, a % b));

const nameOf = (powers: readonly number[]): string => powers.join().replace(/(,0)+$|^0$/, '');
const sum = (terms: readonly PolynomialTerm[]): Sum => {
  const all = new Map<string, PolynomialTerm>();
  for (const term of terms) {
    const name = nameOf(term.powers);
    const weight = (all.get(name)?.weight ?? 0) + term.weight;
    if (weight === 0) all.delete(name);
    else all.set(name, { powers: term.powers, weight });
  }
  return all;
};
const of = (terms: readonly PolynomialTerm[]): Fraction => ({
  above: sum(terms),
  below: sum([{ powers: [], weight: 1 }]),
});
const key = (all: Sum): string =>
  [...all]
    .map(([name, { weight }]) => `${name}:${weight}`)
    .sort()
    .join(' ');
const plus = (a: Sum, b: Sum, sign: number): Sum =>
  sum([...a.values(), ...[...b.values()].map(({ powers, weight }) => ({ powers, weight: sign * weight }))]);
const times = (a: Sum, b: Sum): Sum =>
  sum(
    [...a.values()].flatMap((x) =>
      [...b.values()].map((y) => {
        const length = Math.max(x.powers.length, y.powers.length);
        const powers = Array.from({ length }, (_, i) => (x.powers[i] ?? 0) + (y.powers[i] ?? 0));
        return { powers, weight: x.weight * y.weight };
      }),
    ),
  );
