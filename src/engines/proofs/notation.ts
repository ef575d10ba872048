/** Writes functions of a region's coordinates as formulas in the symbols of the theorem. */

import { minOf } from '../../common/arrays.ts';
import { COUNTER, HORIZON, NOW, reference } from '../../language/ir/build.ts';
import type { Expr, Notation } from '../../language/ir/nodes.ts';
import * as IR from '../../language/ir/traverse.ts';
import { TextPrinter } from '../../language/print/text.ts';
import { factorize, findQuotient, greatestCommonDivisor } from '../../numerics/exact/factoring.ts';
import * as P from '../../numerics/exact/polynomial.ts';
import {
  coordinate,
  coordinatesOf,
  extended,
  type Fraction,
  fraction,
  isZero,
  negate,
  ONE,
  ProofField,
  polynomial,
  reject,
  ZERO,
} from './checker/field.ts';
import { keyOfTerms } from './checker/history.ts';
import { ROUND } from './checker/loops.ts';
import { parseIn, type Setting, STEP_SIZE } from './checker/obligation.ts';
import type { Region } from './checker/region.ts';
import { canonicalKey, type ProofStatement } from './checker/statement.ts';
import type { NamedChange } from './coordinateChooser.ts';
import { unlessCheckerRejects } from './rejections.ts';

/** Puts parentheses around a formula unless it is a name or a number. */
export const grouped = (text: string): string => (/^[\p{L}\d_']+$/u.test(text) ? text : `(${text})`);

/**
 * Returns a printer whose text the checker reads back. It renames the index of a sum that is called like the counter.
 */
export function printerOf({ rule, symbols }: ProofStatement): (expr: Expr) => string {
  const printer = new TextPrinter(rule.notation);
  const { counter, horizon } = rule.notation;
  const usedNames = [counter, horizon, ...symbols, ...rule.variables.map(({ name }) => name)];
  const name = ['j', 's', 'r', 'l'].find((letter) => !usedNames.includes(letter)) ?? counter;
  const renamed = (expr: Expr): Expr =>
    IR.rewrite(expr, (part) => {
      if (part.op !== 'reduce' || part.index.name !== counter) return undefined;
      const index = { ...part.index, name };
      return { ...part, index, args: part.args.map((arg) => IR.substitute(arg, part.index, reference(index))) };
    });
  return (expr) => printer.expression(renamed(expr));
}

/** Prints a polynomial, with its terms of highest degree first. */
export function polynomialText(p: P.Polynomial, nameOf: (variable: number) => string): string {
  const variables = P.variablesOf(p);
  const terms = [...p].map(([powers, coefficient]) => {
    const exponents = variables.map((i) => P.exponentOf(powers, i));
    const factors = variables.flatMap((i, j) =>
      exponents[j] === 0 ? [] : exponents[j] === 1 ? nameOf(i) : `${nameOf(i)}^${exponents[j]}`,
    );
    const size = coefficient < 0n ? -coefficient : coefficient;
    const text = [...(size === 1n && factors.length > 0 ? [] : [String(size)]), ...factors].join('*');
    return { text, isNegative: coefficient < 0n, degree: exponents.reduce((a, b) => a + b, 0) };
  });
  terms.sort((a, b) => Number(a.isNegative) - Number(b.isNegative) || b.degree - a.degree);
  return (
    terms
      .map(({ text, isNegative }, i) => `${isNegative ? (i > 0 ? ' - ' : '-') : i > 0 ? ' + ' : ''}${text}`)
      .join('') || '0'
  );
}

/** Prints a rational function, with the common monomial of its numerator in front. */
export function fractionText({ numerator, integer, factors }: Fraction, nameOf: (variable: number) => string): string {
  if (numerator.size === 0) return '0';
  const lowest = P.variablesOf(numerator).reduce(
    (sum, i) => sum + P.monomial(i, minOf([...numerator.keys()].map((powers) => P.exponentOf(powers, i)))),
    0n,
  );
  const common = P.term(lowest, P.content(numerator) * ([...numerator.values()].every((c) => c < 0n) ? -1n : 1n));
  const front = polynomialText(common, nameOf);
  const rest = polynomialText(findQuotient(numerator, common)!, nameOf);
  const below = [
    ...(integer === 1n ? [] : [String(integer)]),
    ...[...factors].map(
      ([factor, exponent]) =>
        `${factor.size === 1 && exponent === 1 ? polynomialText(factor, nameOf) : grouped(polynomialText(factor, nameOf))}${exponent > 1 ? `^${exponent}` : ''}`,
    ),
  ];
  const top =
    rest === '1'
      ? front
      : front === '1'
        ? below.length > 0
          ? `(${rest})`
          : rest
        : `${front === '-1' ? '-' : `${front}*`}(${rest})`;
  const isSimple =
    below.length === 1 && [...factors.keys()].every((factor) => factor.size > 1 || P.variablesOf(factor).length === 1);
  return below.length === 0 ? top : `${top}/${isSimple ? below[0] : `(${below.join('*')})`}`;
}

/** Larger polynomials are printed as they are. */
const MAX_FACTORED_TERMS = 80;

const MAX_ROOT_LENGTH = 32;

interface FactorStyle {
  nameOf(variable: number): string;
  /** Tests whether a formula is seen to be at most 0. */
  isNegative(text: string): boolean;
}

/**
 * Prints a polynomial as a product. In each factor, it collects the powers of the variable that gives the shortest
 * text, so that a sign can be seen: `(1 - rho)^2*(9*rho + 1) - 4*L^2*eta^2*(7*rho + 1)`.
 *
 * @param depth - How many variables may be collected within each other.
 */
function factoredText(p: P.Polynomial, style: FactorStyle, depth = 2): string {
  const { nameOf, isNegative } = style;
  if (p.size > MAX_FACTORED_TERMS) return `(${polynomialText(p, nameOf)})`;
  const collected = (factor: P.Polynomial, variable: number): string => {
    const terms = P.coefficientsIn(factor, variable).flatMap((coefficient, exponent) => {
      const term = P.multiply(coefficient, P.term(P.monomial(variable, exponent)));
      return term.size > 0 ? factoredText(term, style, depth - 1) : [];
    });
    const added = terms.filter((term) => !term.startsWith('-'));
    const subtracted = terms.filter((term) => term.startsWith('-'));
    return added.join(' + ') + subtracted.join('');
  };
  const shortest = (factor: P.Polynomial): string =>
    (depth > 0 ? P.variablesOf(factor) : [])
      .map((variable) => collected(factor, variable))
      .reduce((best, text) => (text.length < best.length - 2 ? text : best), polynomialText(factor, nameOf));
  const { term, factors } = factorize(p, (base) => isNegative(polynomialText(base, nameOf)));
  const powers = factors.map(({ base, exponent }) => `(${shortest(base)})${exponent > 1 ? `^${exponent}` : ''}`);
  const front = polynomialText(term, nameOf);
  const isUnit = powers.length > 0 && (front === '1' || front === '-1');
  return isUnit ? front.slice(0, -1) + powers.join('*') : [front, ...powers].join('*');
}

/** Returns the formula of a symbol that stands for a function of some operands. */
function callText(name: string, [a, b, term]: readonly string[]): string | undefined {
  if (name === 'power' || name === 'real power') return `(${grouped(a)}^${grouped(b)})`;
  if (name === 'max' || name === 'min') return `${name}(${a}, ${b})`;
  if (name === 'phase') return `mod(${a}, ${b})`;
  if (name === 'discounted sum') return `(sum_{j=1}^{${b}} ${grouped(a)}^(${b} - j)*${grouped(term)})`;
  return ['sin', 'cos', 'log', 'exp'].includes(name) ? `${name}(${a})` : undefined;
}

/** Follows the changes of a region's coordinates, and inverts them. */
export class CoordinateNames {
  /** The rational functions of the theorem's symbols, and of roots and powers as further symbols. */
  readonly field = new ProofField();
  private readonly labels: string[] = [];
  private readonly inverses = new Map<number, Fraction>();
  /** The square of each label that is a root. */
  private readonly squares = new Map<number, Fraction>();
  private readonly rootLabels = new Map<number, string>();
  /** The formulas of the roots to which {@link factored} has given a name. */
  readonly longRoots = new Map<string, string>();
  private readonly notation: Notation;
  private readonly statement: ProofStatement;
  private readonly region: Region;
  private readonly setting: Setting;

  constructor(region: Region, setting: Setting) {
    this.region = region;
    this.setting = setting;
    this.statement = setting.statement;
    this.notation = setting.statement.rule.notation;
  }

  /** Takes note of a change that the region is about to make. */
  follow(change: NamedChange): void {
    this.inverses.set(change.index, this.invert(change));
  }

  private named(label: string): Fraction {
    if (!this.labels.includes(label)) this.field.newCoordinate({ kind: 'ray', has0: false }) && this.labels.push(label);
    return coordinate(this.labels.indexOf(label));
  }

  private divide(a: Fraction, b: Fraction): Fraction {
    if (isZero(b)) return ZERO;
    const isNegative =
      b.numerator.get(P.leading(b.numerator))! < 0n && (b.numerator.size === 1 || !b.numerator.has(0n));
    try {
      return this.field.multiply(isNegative ? negate(a) : a, this.field.inverseOfPositive(isNegative ? negate(b) : b));
    } catch {
      return this.field.multiply(isNegative ? a : negate(a), this.field.inverseOfPositive(isNegative ? b : negate(b)));
    }
  }

  private root(a: Fraction): Fraction {
    const root = this.named(`sqrt(${this.print(a)})`);
    this.squares.set(coordinatesOf(root)[0], a);
    return root;
  }

  private invert({ index, kind, operand }: NamedChange): Fraction {
    const { field } = this;
    const u = this.inverseOf(index);
    const t = this.inSymbols(operand);
    switch (kind) {
      case 'above':
        return field.subtract(u, t);
      case 'multiple':
        return field.subtract(this.divide(u, t), ONE);
      case 'between':
        return this.divide(field.subtract(u, t), field.subtract(ONE, t));
      case 'below':
      case 'flipped':
        return field.subtract(t, u);
      case 'scaled':
        return this.divide(u, t);
      case 'squared':
        return this.root(this.divide(u, t));
      case 'shiftedSquare':
        return field.subtract(this.root(field.add(u, field.power(t, 2))), t);
      case 'fixed':
        return u;
    }
  }

  /** Returns the name of the symbol that created a coordinate and has not been changed since. */
  kindOf(index: number): string | undefined {
    return this.inverses.has(index) ? undefined : this.symbolOf(index)?.name.split(' ')[0];
  }

  private symbolOf(index: number) {
    return this.region.symbols.find(({ value }) => P.degree(value.numerator, index) > 0);
  }

  /** Returns the term of a sequence in an iteration, or the sum of a number of terms, if a symbol stands for one. */
  private formulaInTime(name: string, time: string): Expr | undefined {
    const { statement } = this;
    const sequence = statement.sequences.find(({ term }) => name === `term ${canonicalKey(term)}`);
    const sum = statement.expressions
      .flatMap((expr) => IR.subexpressions(expr))
      .find((part) => part.op === 'reduce' && name === `sum ${keyOfTerms(part)}`);
    // An auxiliary sequence stands for the squared norm that a condition of the rule equates with it.
    const equation = statement.expressions.find(({ args }) => sequence?.isAuxiliary && args[1] === sequence.term);
    if (sequence)
      return IR.substitute(equation?.args[0] ?? sequence.term, COUNTER, IR.plus(parseIn(statement, time), 0));
    if (sum?.op !== 'reduce') return undefined;
    const last = IR.plus(parseIn(statement, time), IR.constantIndex(sum.args[0])! - 1);
    return { ...sum, by: 'sum', args: sum.args.with(1, last) };
  }

  /** Returns the value of a sequence of numbers that a symbol stands for, at the first executed iteration or before. */
  private numberOfRun(name: string): Expr | undefined {
    const [kind, id, offset] = name.split(' ');
    const { state, history } = this.setting;
    const use = [...this.statement.allFormulas, ...state]
      .flatMap(IR.references)
      .find(({ variable }) => String(variable.id) === id);
    const isOfRun = kind === 'state' || kind === 'sequence';
    return isOfRun && use ? reference(use.variable, [IR.plus(NOW, Number(offset) - history)]) : undefined;
  }

  private inverseOf(index: number): Fraction {
    const cached = this.inverses.get(index);
    if (cached) return cached;
    const square = this.region.roots.get(index);
    if (square) return this.root(this.inSymbols(polynomial(square)));
    const { name, operands, value } = this.symbolOf(index)!;
    const label = (): Fraction => {
      if (name === 'the iteration')
        return this.field.subtract(this.named(this.notation.counter), fraction(this.notation.first));
      if (name === HORIZON.symbol) return this.named(this.notation.horizon);
      const texts = operands.map((operand) => this.text(operand));
      const call = callText(name, texts);
      if (call) return this.named(call);
      const time = operands.length > 0 && this.squares.size > 0 ? this.factored(operands[0], () => false) : texts[0];
      const inTime = unlessCheckerRejects(() => this.formulaInTime(name, time));
      if (inTime) return this.named(grouped(printerOf(this.statement)(inTime)));
      if (name === 'the constant pi') return this.named('pi');
      if (name === 'the round') return this.named(ROUND.name);
      if (name === 'the position of a term') return this.field.subtract(this.named('j'), ONE);
      const ofRun = this.numberOfRun(name);
      if (ofRun) return this.named(grouped(printerOf(this.statement)(ofRun)));
      if (name.startsWith('step size')) return this.named(STEP_SIZE.name);
      const use = this.statement.expressions.flatMap(IR.references).find(({ variable }) => variable.symbol === name);
      return this.named(use?.variable.name ?? name);
    };
    // A symbol is an affine function of the coordinate that it created.
    const [offset, slope] = P.coefficientsIn(value.numerator, index).map((numerator) =>
      this.inSymbols({ ...value, numerator }),
    );
    return this.divide(this.field.subtract(label(), offset), slope ?? reject('a symbol has no formula'));
  }

  /** Rewrites a function of the coordinates in terms of the symbols. */
  inSymbols(a: Fraction): Fraction {
    const { field } = this;
    if (coordinatesOf(a).length === 0) return a;
    const evaluate = (p: P.Polynomial): Fraction => {
      const index = P.variablesOf(p).at(-1);
      if (index === undefined) return polynomial(p);
      const value = this.inverseOf(index);
      return P.coefficientsIn(p, index)
        .map(evaluate)
        .reduceRight((sum, c) => field.add(field.multiply(sum, value), c));
    };
    let result = field.multiply(evaluate(a.numerator), fraction(1n, a.integer));
    for (const [factor, exponent] of a.factors)
      for (let i = 0; i < exponent; i++) result = this.divide(result, evaluate(factor));
    return result;
  }

  /**
   * Returns the two sides of the condition that a coordinate is at most a number. The first is its symbol, if possible.
   */
  boundSides(index: number, bound: Fraction): [string, string] {
    const { value } = this.symbolOf(index)!;
    const [offset, slope, ...higher] = P.coefficientsIn(value.numerator, index).map((numerator) => ({
      ...value,
      numerator,
    }));
    if (higher.length > 0 || !this.region.sign(slope)) return [this.text(coordinate(index)), this.text(bound)];
    return [this.text(value), this.text(this.region.add(offset, this.region.multiply(slope, bound)))];
  }

  private print(a: Fraction): string {
    return fractionText(a, (i) => this.labels[i]);
  }

  text(a: Fraction): string {
    return this.print(this.inSymbols(a));
  }

  /** Replaces the square of each root by its radicand. A radicand has only earlier roots. */
  private withoutSquaredRoots(p: P.Polynomial): Fraction {
    const { field } = this;
    let result = polynomial(p);
    for (const [index, square] of [...this.squares].reverse()) {
      const terms = P.coefficientsIn(result.numerator, index).map((numerator, exponent) => {
        const power = field.multiply(field.power(square, exponent >> 1), field.power(coordinate(index), exponent % 2));
        return field.multiply({ ...result, numerator }, power);
      });
      result = terms.reduce((sum, term) => field.add(sum, term), ZERO);
    }
    return result;
  }

  /** Returns the same value as {@link text}, in lowest terms and with a factored numerator and denominator. */
  factored(a: Fraction, isNegative: FactorStyle['isNegative']): string {
    const style: FactorStyle = { isNegative, nameOf: (i) => this.shortLabel(i, style) };
    return this.inLowestTerms(this.inSymbols(a), style);
  }

  /** Returns the label of a variable for {@link factored}. A long root gets a name. */
  private shortLabel(index: number, style: FactorStyle): string {
    const square = this.squares.get(index);
    if (!square) return this.labels[index];
    if (!this.rootLabels.has(index)) {
      const root = `sqrt(${this.inLowestTerms(square, style)})`;
      const name = `${this.statement.symbols.has('Q1') ? 'Z' : 'Q'}${this.longRoots.size + 1}`;
      if (root.length > MAX_ROOT_LENGTH) this.longRoots.set(name, root);
      this.rootLabels.set(index, root.length > MAX_ROOT_LENGTH ? name : root);
    }
    return this.rootLabels.get(index)!;
  }

  private inLowestTerms(value: Fraction, style: FactorStyle): string {
    const denominatorOf = ({ integer, factors }: Fraction): P.Polynomial => extended(ONE, integer, factors);
    const top = this.withoutSquaredRoots(value.numerator);
    const bottom = this.withoutSquaredRoots(denominatorOf(value));
    if (isZero(top)) return '0';
    const numerator = P.multiply(top.numerator, denominatorOf(bottom));
    const denominator = P.multiply(bottom.numerator, denominatorOf(top));
    const common = greatestCommonDivisor(numerator, denominator);
    const textOf = (p: P.Polynomial, divisor: P.Polynomial): string => factoredText(findQuotient(p, divisor)!, style);
    const divisor = P.multiply(common, P.constant(textOf(denominator, common).startsWith('-') ? -1n : 1n));
    const above = textOf(numerator, divisor);
    const below = textOf(denominator, divisor);
    return below === '1' ? above : `${above}/(${below})`;
  }
}
