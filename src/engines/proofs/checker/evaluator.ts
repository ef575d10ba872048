/**
 * Evaluates a formula on symbolic vectors. A node of its syntax tree that no rule covers is rejected.
 *
 * Take x_{k+1} = x_k - h*∇f(x_k)/L with 0 < h <= 1, and write u = x_k - x* and g = ∇f(x_k) for the unknown vectors.
 * `vector` returns a linear combination of those. `scalar` returns a value in up to three representations:
 *
 *     formula              number    form                                        square
 *     h/L                  h/L
 *     |x_{k+1} - x*|^2               <u, u> - 2*h/L*<u, g> + h^2/L^2*<g, g>
 *     |x_k - x*|                                                                 <u, u>
 *     D                    D                                                     <x_0 - x*, x_0 - x*>
 *
 * A `number` is an exact rational function of the parameters. A `form` is linear in unknown inner products and function
 * values, with numbers as coefficients. A norm is not linear in them, so only its `square` is kept. `relation` turns a
 * comparison into a form that must be nonnegative, and squares both sides if one is a norm:
 *
 *     |x_{k+1} - x*| <= |x_k - x*|      becomes      2*h/L*<u, g> - h^2/L^2*<g, g> >= 0
 *
 * Ordinary algebra would cancel (1 - h)/(1 - h), and prove a claim at h = 1, where it is undefined. Here an operation
 * must be valid for all admissible parameters, and its result must stay linear. Otherwise it throws:
 *
 *     1/(1 - h)                      the divisor "1 - h" may be 0
 *     sqrt(h - 1)                    "h - 1" may be negative
 *     |x_k - x*|^2*|∇f(x_k)|^2       proofs do not model "|x_k - x*|^2*|∇f(x_k)|^2"
 *
 * The subclasses supply what depends on the run, such as x_{k+1} (`run.ts`) and ∇f (`oracles.ts`).
 */

import { COUNT, COUNTER, DIMENSION, HORIZON } from '../../../language/ir/build.ts';
import type { Expr, ExprOf, Reference, Variable } from '../../../language/ir/nodes.ts';
import { isOfRun } from '../../../language/ir/time.ts';
import * as IR from '../../../language/ir/traverse.ts';
import { TextPrinter } from '../../../language/print/text.ts';
import { decimalQuotient } from '../../../numerics/exact/integer.ts';
import {
  type Fraction,
  fraction,
  integerOf,
  isZero,
  MINUS_ONE,
  negate,
  ONE,
  reject,
  type Sign,
  ZERO,
} from './field.ts';
import type { ArbitrarySequence } from './hypotheses.ts';
import { COUNTS } from './loops.ts';
import type { ProofProblem } from './problem.ts';
import { intervalOfSign, type Region } from './region.ts';
import { CONSTANT, type Form, type Index, NOTHING, type ProofVector, type Space, single } from './space.ts';
import { canonicalKey, isSymbol, type ProofStatement } from './statement.ts';

/** What one proof obligation knows. */
export interface Context {
  readonly statement: ProofStatement;
  readonly region: Region;
  readonly space: Space;
  readonly problem: ProofProblem;
}

/** The values of the bound variables of a formula. */
export interface Environment {
  readonly numbers?: ReadonlyMap<Variable, Fraction>;
  readonly indices?: ReadonlyMap<Variable, Index>;
  readonly vectors?: ReadonlyMap<Variable, ProofVector>;
  /** In the condition of an assumption: the function that it is about. */
  readonly target?: string;
  /** Whether that condition holds for every subgradient, and not only for those that the oracle returns. */
  readonly anySubgradient?: boolean;
  /** In a condition on a random oracle: the answer that it is about. */
  readonly answer?: ProofVector;
}

/** A real value. D and Delta have several of the fields, and a value with `number` alone is a plain number. */
export interface Scalar {
  /** The value as a function of the coordinates. Only such a value can be a coefficient. */
  readonly number?: Fraction;
  /** The value as a linear form. */
  readonly form?: Form;
  /** The square of a value that is nonnegative. */
  readonly square?: Form;
}

/** A form that is nonnegative, or zero. */
export interface ProofRelation {
  readonly form: Form;
  readonly isEquation: boolean;
}

export const bind = <V>(values: ReadonlyMap<Variable, V> | undefined, of: Variable, value: V): Map<Variable, V> =>
  new Map(values).set(of, value);

export const atIteration = (k: Fraction, env: Environment = {}): Environment => ({
  ...env,
  numbers: bind(env.numbers, COUNTER, k),
});

const isPlain = ({ form, square }: Scalar): boolean => !form && !square;

export abstract class Evaluator {
  protected readonly statement: ProofStatement;
  protected readonly region: Region;
  protected readonly space: Space;
  protected readonly problem: ProofProblem;
  readonly origin: Fraction;

  /** @param origin - The first iteration that is executed: a symbol, or 0. */
  constructor(context: Context, origin: Fraction) {
    this.origin = origin;
    ({ statement: this.statement, region: this.region, space: this.space, problem: this.problem } = context);
  }

  /** Evaluates the variables of the method, oracles, sums and everything else that depends on the run. */
  protected abstract runScalar(expr: Expr, env: Environment): Scalar;
  protected abstract runVector(expr: Expr, env: Environment): ProofVector;
  /** Evaluates `c = 1` for a random integer c. */
  protected abstract coin(expr: Expr, env: Environment): boolean | undefined;

  text(expr: Expr): string {
    return `"${new TextPrinter(this.statement.rule.notation).expression(expr)}"`;
  }

  protected unsupported(expr: Expr): never {
    return reject(`proofs do not model ${this.text(expr)}`);
  }

  number(expr: Expr, env: Environment): Fraction {
    return (
      this.scalar(expr, env).number ?? reject(`${this.text(expr)} depends on the run, and cannot be a coefficient`)
    );
  }

  form(expr: Expr, env: Environment): Form {
    return this.formOf(this.scalar(expr, env), expr);
  }

  private formOf({ form, number }: Scalar, expr: Expr): Form {
    return form ?? (number ? single(CONSTANT, number) : reject(`${this.text(expr)} is a norm that is not squared`));
  }

  /** Evaluates a comparison. If a side is a norm, the squares are compared. */
  relation(expr: Expr, env: Environment): ProofRelation & { readonly isSquared: boolean } {
    if (!IR.isApply(expr, '<=', '>=', '=') || !expr.args.every(IR.isScalar))
      return reject(`${this.text(expr)} is not a comparison of two numbers by <=, >= or =`);
    const operands = expr.primitive === '>=' ? expr.args.toReversed() : expr.args;
    const sides = operands.map(
      (side): Scalar => (this.statement.comparesNumbers ? { number: this.number(side, env) } : this.scalar(side, env)),
    );
    const isSquared = sides.some(({ form, number }) => !form && !number);
    const [lesser, greater] = sides.map((side, i) => {
      if (!isSquared) return this.formOf(side, operands[i]);
      if (side.square) return side.square;
      const isNonnegative = side.number && this.region.sign(side.number);
      return isNonnegative ? single(CONSTANT, this.region.power(side.number!, 2)) : this.unsupported(expr);
    });
    return { form: this.space.subtract(greater, lesser), isEquation: expr.primitive === '=', isSquared };
  }

  /** Returns the number that a comparison of numbers says to be positive, nonnegative or zero. */
  comparison(expr: Expr, env: Environment): { readonly value: Fraction; readonly sign: Sign | 'zero' } {
    if (!IR.isApply(expr, '<', '<=', '>', '>=', '=')) return this.unsupported(expr);
    const [a, b] = expr.args.map((side) => this.number(side, env));
    const value = expr.primitive.startsWith('<') ? this.region.subtract(b, a) : this.region.subtract(a, b);
    if (expr.primitive.endsWith('=')) return { value, sign: expr.primitive === '=' ? 'zero' : 'nonnegative' };
    return expr.args.every(isInteger)
      ? { value: this.region.subtract(value, ONE), sign: 'nonnegative' }
      : { value, sign: 'positive' };
  }

  /** Decides a condition. */
  holds(expr: Expr, env: Environment): boolean {
    if (IR.isApply(expr, 'and')) return expr.args.every((arg) => this.holds(arg, env));
    if (IR.isApply(expr, 'or')) return expr.args.some((arg) => this.holds(arg, env));
    if (IR.isApply(expr, 'not')) return !this.holds(expr.args[0], env);
    if (IR.isApply(expr, '!=')) return !this.holds({ ...expr, primitive: '=' }, env);
    const coin = this.coin(expr, env);
    if (coin !== undefined) return coin;
    const { value, sign } = this.comparison(expr, env);
    return (
      this.region.decide(value, sign) ??
      reject(`the condition ${this.text(expr)} is not known to be true, or to be false`)
    );
  }

  /** Returns the sign of a number, from its value or from the signs of its terms and factors. */
  signOf(expr: Expr, env: Environment): Sign | undefined {
    const byParts = this.signByParts(expr, env);
    return byParts === 'positive' ? byParts : (this.region.sign(this.number(expr, env)) ?? byParts);
  }

  private signByParts(expr: Expr, env: Environment): Sign | undefined {
    if (!IR.isApply(expr, 'add', 'multiply', 'divide', 'power') || !expr.args.every(IR.isScalar)) return undefined;
    const a = this.signOf(expr.args[0], env);
    if (expr.primitive === 'power') {
      const exponent = IR.constantIndex(expr.args[1]);
      return exponent === undefined ? undefined : (a ?? (exponent % 2 === 0 ? 'nonnegative' : undefined));
    }
    const b = a && this.signOf(expr.args[1], env);
    if (!b || a === b) return b;
    return expr.primitive === 'add' ? 'positive' : 'nonnegative';
  }

  scalar(expr: Expr, env: Environment): Scalar {
    if (!IR.isScalar(expr)) this.unsupported(expr);
    if (expr.op === 'literal') return { number: numeral(expr.digits) };
    if (expr.op === 'constant' && expr.name === 'pi') return { number: this.pi };
    if (expr.op === 'if') return this.scalar(expr.args[this.holds(expr.args[0], env) ? 1 : 2], env);
    if (expr.op === 'variable' && !isOfRun(expr)) return this.symbol(expr, env);
    if (expr.op === 'norm' && expr.norm === 'euclidean') {
      const vector = this.vector(expr.args[0], env);
      if (this.statement.norms) return { form: this.space.norm(vector), square: this.space.inner(vector, vector) };
      const isInitialDistance = this.hasSymbol('D') && this.space.equals(vector, this.initialOffset);
      return { square: this.space.inner(vector, vector), ...(isInitialDistance && { number: this.initial('D') }) };
    }
    if (expr.op === 'statistic' && expr.statistic === 'expectation' && this.statement.inExpectation)
      return { form: this.form(expr.args[0], env) };
    return expr.op === 'apply' ? this.operation(expr, env) : this.runScalar(expr, env);
  }

  /** x_0 - x*. The initial point is feasible, unless it stands for all points. */
  get initialOffset(): ProofVector {
    return this.space.vector('x0', [], { isFeasible: !this.statement.isAboutAllPoints });
  }

  /** The dimension d is any number from 1 on. */
  protected get dimension(): Fraction {
    const { region } = this;
    if (this.declaresD) reject('the parameter d would be taken for the dimension; rename it');
    return region.symbol('d', [], () => region.add(ONE, region.newCoordinate(intervalOfSign('nonnegative'))));
  }

  /** The constant pi is any number between 3 and 4. */
  private get pi(): Fraction {
    const { region } = this;
    return region.symbol('the constant pi', [], () =>
      region.add(numeral('3'), region.newCoordinate({ kind: 'unit', has0: false, has1: false })),
    );
  }

  private get declaresD(): boolean {
    return this.statement.symbols.has('d') || this.statement.definitions.has('d');
  }

  private hasSymbol(name: 'D' | 'Delta'): boolean {
    const { statement, problem } = this;
    const exists = name === 'D' ? problem.hasSolution : statement.assumptions.hasMinimum;
    return exists && !statement.symbols.has(name) && !statement.isAboutAllPoints;
  }

  private initial(name: 'D' | 'Delta'): Fraction {
    return this.region.symbol(name, [], () => this.region.newCoordinate(intervalOfSign('nonnegative')));
  }

  private symbol(expr: Reference, env: Environment): Scalar {
    const { variable } = expr;
    const { statement, problem } = this;
    // A bound variable such as k, a term of an arbitrary sequence, or the dimension.
    const bound = env.numbers?.get(variable);
    if (bound) return { number: bound };
    const sequence = statement.sequences.find(({ term }) => IR.isVariable(term, variable));
    if (sequence) return { number: this.term(sequence, this.number(expr.args[0], env)) };
    const { symbol } = variable;
    if (variable === DIMENSION || (isSymbol(expr, 'd') && !this.declaresD)) return { number: this.dimension };
    if (variable !== COUNT && (variable.role !== 'parameter' || expr.args.length > 0)) this.unsupported(expr);
    // A parameter is replaced by its definition, or is a symbol of the region.
    const definition = statement.definitions.get(symbol);
    if (definition) return { number: this.number(definition, {}) };
    if (variable === COUNT || variable === HORIZON || statement.symbols.has(symbol))
      return { number: this.region.symbol(symbol) };
    // D and Delta are numbers, and also stand for |x_0 - x*| and the initial gap.
    if ((symbol !== 'D' && symbol !== 'Delta') || !this.hasSymbol(symbol)) return this.unsupported(expr);
    const number = this.initial(symbol);
    const offset = this.initialOffset;
    if (symbol === 'D') return { number, square: this.space.inner(offset, offset) };
    return { number, form: this.gap(this.space.add(problem.center, offset)) };
  }

  /** Each term of an arbitrary sequence is a new symbol between its limits. */
  private term({ term, lower, upper }: ArbitrarySequence, time: Fraction): Fraction {
    const { region } = this;
    const from = lower && this.number(lower.value, atIteration(time));
    const to = upper && this.number(upper.value, atIteration(time));
    const hasFrom = !lower?.isStrict;
    const hasTo = !upper?.isStrict;
    return region.symbol(`term ${canonicalKey(term)}`, [time], () => {
      if (from && to) {
        const position = region.newCoordinate({ kind: 'unit', has0: hasFrom, has1: hasTo });
        return region.add(from, region.multiply(region.subtract(to, from), position));
      }
      if (from) return region.add(from, region.newCoordinate({ kind: 'ray', has0: hasFrom }));
      if (to) return region.subtract(to, region.newCoordinate({ kind: 'ray', has0: hasTo }));
      return region.newCoordinate(intervalOfSign(undefined));
    });
  }

  /** Returns f(x) + h(x) - f*. */
  gap(point: ProofVector): Form {
    const { problem, statement } = this;
    const h = statement.assumptions.has('composite') ? problem.value('h', point) : NOTHING;
    return this.space.subtract(this.space.add(problem.value('f', point), h), problem.minimum);
  }

  private operation(expr: ExprOf<'apply'>, env: Environment): Scalar {
    const { region, space } = this;
    const [first, second] = expr.args;
    switch (expr.primitive) {
      case 'add':
      case 'subtract': {
        const [a, b] = expr.args.map((arg) => this.scalar(arg, env));
        const weight = expr.primitive === 'add' ? ONE : MINUS_ONE;
        const number = a.number && b.number && region.add(a.number, region.multiply(weight, b.number));
        return number && !a.form && !b.form
          ? { number }
          : { number, form: space.add(this.formOf(a, first), this.formOf(b, second), weight) };
      }
      case 'negate':
        return this.scaled(this.scalar(first, env), MINUS_ONE, expr);
      case 'multiply': {
        const [a, b] = expr.args.map((arg) => this.scalar(arg, env));
        if (isPlain(b) || (!a.number && b.number)) return this.scaled(a, b.number!, expr);
        return a.number ? this.scaled(b, a.number, expr) : this.unsupported(expr);
      }
      case 'divide':
      case 'divideOrZero':
        return this.scaled(this.scalar(first, env), this.inverse(second, env), expr);
      case 'inner':
        return { form: space.inner(this.vector(first, env), this.vector(second, env)) };
      case 'power':
        return this.power(expr, env);
      case 'sqrt': {
        const { number, form } = this.scalar(first, env);
        if (number) return { number: this.root(number, first), square: form };
        return isSumOfSquares(first) ? { square: form } : reject(`${this.text(first)} may be negative`);
      }
      case 'abs':
      case 'max':
      case 'min':
        return { number: this.extremum(expr, env) };
      case 'sin':
      case 'cos':
      case 'log':
      case 'exp':
        return { number: this.transcendental(expr.primitive, expr, env) };
      default:
        return this.runScalar(expr, env);
    }
  }

  /** Returns a new symbol, of which only its range is known. */
  private transcendental(name: 'sin' | 'cos' | 'log' | 'exp', expr: Expr, env: Environment): Fraction {
    const { region } = this;
    const operand = this.number(expr.args[0], env);
    if (name === 'log' && region.sign(operand) !== 'positive') reject(`${this.text(expr)} may not be defined`);
    if (name === 'log' && region.equals(operand, ONE)) return ZERO;
    if (name === 'exp' && isZero(operand)) return ONE;
    return region.symbol(name, [operand], () => {
      if (name === 'exp') return region.newCoordinate(intervalOfSign('positive'));
      if (name === 'log') return region.newCoordinate(intervalOfSign(region.sign(region.subtract(operand, ONE))));
      const position = region.newCoordinate({ kind: 'unit', has0: true, has1: true });
      return region.subtract(region.add(position, position), ONE);
    });
  }

  private scaled({ number, form, square }: Scalar, by: Fraction, expr: Expr): Scalar {
    const { region, space } = this;
    const result = {
      number: number && region.multiply(number, by),
      form: form && space.scale(form, by),
      square: square && region.sign(by) && space.scale(square, region.power(by, 2)),
    };
    return result.number || result.form || result.square ? result : reject(`${this.text(expr)} may be negative`);
  }

  /** Returns 1/a. The factors of a product are inverted separately, which keeps them apart in the denominator. */
  protected inverse(expr: Expr, env: Environment): Fraction {
    if (IR.isApply(expr, 'multiply'))
      return this.region.multiply(this.inverse(expr.args[0], env), this.inverse(expr.args[1], env));
    const exponent = IR.isApply(expr, 'power') ? IR.constantIndex(expr.args[1]) : undefined;
    if (exponent !== undefined && exponent > 0) return this.region.power(this.inverse(expr.args[0], env), exponent);
    return this.region.inverse(this.number(expr, env)) ?? reject(`the divisor ${this.text(expr)} may be 0`);
  }

  private root(value: Fraction, expr: Expr): Fraction {
    return this.region.sign(value) ? this.region.root(value) : reject(`${this.text(expr)} may be negative`);
  }

  /**
   * Powers are related to each other if the exponent is a multiple of the iteration, the horizon or the round, plus a
   * constant, or half of that. Of any other power only the sign is known, and whether it is at most 1.
   */
  private power(expr: ExprOf<'apply'>, env: Environment): Scalar {
    const { region } = this;
    const base = this.scalar(expr.args[0], env);
    const exponent = this.number(expr.args[1], env);
    // The square of a norm is a form. Apart from the exponent 1, any other power needs a number as its base.
    if (integerOf(exponent) === 2 && base.square)
      return { form: base.square, number: base.number && region.power(base.number, 2) };
    if (integerOf(exponent) === 1) return base;
    const value = base.number ?? this.unsupported(expr);
    // Try an exponent such as 2*k + 1, and then half of such an exponent.
    const power = this.integerPower(value, exponent, expr);
    if (power) return { number: power };
    if (!region.sign(value)) reject(`the base of ${this.text(expr)} may be negative`);
    const square = this.integerPower(value, region.add(exponent, exponent), expr);
    if (square) return { number: region.root(square) };
    if (region.sign(value) !== 'positive' && !region.sign(exponent)) reject(`the base of ${this.text(expr)} may be 0`);
    // Otherwise the power is a new symbol.
    const ray = intervalOfSign(region.sign(value));
    const isAtMostOne = region.sign(region.multiply(region.subtract(ONE, value), exponent));
    const interval = isAtMostOne ? ({ ...ray, kind: 'unit', has1: true } as const) : ray;
    return { number: region.symbol('real power', [value, exponent], () => region.newCoordinate(interval)) };
  }

  private integerPower(base: Fraction, exponent: Fraction, expr: Expr): Fraction | undefined {
    const { region } = this;
    const counts = [
      this.origin,
      ...(IR.mentions(expr.args[1], HORIZON) ? [region.symbol(HORIZON.symbol)] : []),
      ...region.symbols.flatMap(({ name, value }) => (COUNTS.some((count) => count === name) ? value : [])),
    ];
    for (const count of counts)
      for (const multiple of [0, 1, 2, -1, -2, 3, 4, -4]) {
        const rest = integerOf(region.subtract(exponent, region.multiply(fraction(multiple), count)));
        if (rest === undefined) continue;
        const factor = rest >= 0 ? base : (region.inverse(base) ?? reject(`the base of ${this.text(expr)} may be 0`));
        return region.multiply(region.power(factor, Math.abs(rest)), region.symbolicPower(base, multiple, count));
      }
    return undefined;
  }

  /** Evaluates max, min and abs. Operands that another one dominates are dropped. */
  private extremum(expr: ExprOf<'apply'>, env: Environment): Fraction {
    const which = expr.primitive === 'min' ? 'min' : 'max';
    const candidates = (part: Expr): Fraction[] => {
      if (IR.isApply(part, which)) return part.args.flatMap(candidates);
      if (which === 'min') return this.isInfinite(part, env) ? [] : [this.number(part, env)];
      const value = this.number(IR.isApply(part, 'abs') ? part.args[0] : part, env);
      return IR.isApply(part, 'abs') ? [value, negate(value)] : [value];
    };
    const dominates = (a: Fraction, b: Fraction): boolean =>
      this.region.sign(which === 'max' ? this.region.subtract(a, b) : this.region.subtract(b, a)) !== undefined;
    let left: Fraction[] = [];
    for (const next of candidates(expr))
      if (!left.some((kept) => dominates(kept, next))) left = [...left.filter((kept) => !dominates(next, kept)), next];
    return left.length > 0 ? left.reduce((a, b) => this.region.extremum(which, a, b)) : this.unsupported(expr);
  }

  /** Tests for a positive number divided by 0, as in the step size min(1/L, D/sigma) without noise. */
  private isInfinite(expr: Expr, env: Environment): boolean {
    const [a, b] = expr.args;
    const isPositive = (part: Expr): boolean => !this.isInfinite(part, env) && this.signOf(part, env) === 'positive';
    if (IR.isApply(expr, 'sqrt')) return this.isInfinite(a, env);
    if (IR.isApply(expr, 'multiply')) return this.isInfinite(b, env) && isPositive(a);
    return IR.isApply(expr, 'divide') && isZero(this.number(b, env)) && isPositive(a);
  }

  vector(expr: Expr, env: Environment): ProofVector {
    const { space } = this;
    const [first, second] = expr.args;
    if (expr.type.kind !== 'vector') this.unsupported(expr);
    if (expr.op === 'fill' && IR.isLiteral(first, 0)) return NOTHING;
    if (expr.op === 'variable' && env.vectors?.has(expr.variable)) return env.vectors.get(expr.variable)!;
    if (expr.op === 'if') return this.vector(expr.args[this.holds(first, env) ? 1 : 2], env);
    const isOfPoint = IR.isVariable(expr.type.size, DIMENSION);
    const term = (part: Expr): ProofVector =>
      isOfPoint && IR.isScalar(part)
        ? space.scale(space.vector('ones'), this.number(part, env))
        : this.vector(part, env);
    if (expr.op === 'fill') return term(first);
    if (IR.isApply(expr, 'add')) return space.add(term(first), term(second));
    if (IR.isApply(expr, 'subtract')) return space.subtract(term(first), term(second));
    if (IR.isApply(expr, 'negate')) return space.scale(this.vector(first, env), MINUS_ONE);
    return this.runVector(expr, env);
  }
}

const isSumOfSquares = (expr: Expr): boolean =>
  IR.squaredNormOf(expr) !== undefined ||
  (expr.op === 'reduce' && isSumOfSquares(expr.args[2])) ||
  ((expr.op === 'statistic' || IR.isApply(expr, 'add')) && expr.args.every(isSumOfSquares));

const isInteger = (expr: Expr): boolean =>
  IR.constantIndex(expr) !== undefined ||
  IR.isVariable(expr, COUNTER) ||
  IR.isVariable(expr, HORIZON) ||
  (IR.isApply(expr, 'add', 'subtract') && expr.args.every(isInteger));

function numeral(digits: string): Fraction {
  const exponent = Number(digits.toLowerCase().split('e')[1] ?? 0);
  if (!Number.isFinite(Number(digits)) || Math.abs(exponent) > 400)
    reject(`${digits} has an exponent that is too large`);
  return fraction(...decimalQuotient(digits));
}
