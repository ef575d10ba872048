/**
 * Translates the formulas of a theorem (its IR) to Lean terms, node by node. This file determines what the statement of
 * an exported theorem means.
 *
 * In Lean, `R` is the type of real numbers, `E` that of vectors, and `ω` the outcome of all random draws. A scope gives
 * the Lean terms of a formula's bound variables (`scope.ts`). A table is a variable with one vector for each component
 * or worker, and a round is one pass of the method's inner loop. `problem.ts` prints the oracle calls.
 */

import { START } from '../../../language/check/condition.ts';
import {
  apply,
  COUNT,
  conditional,
  DIMENSION,
  literal,
  NOW,
  oracleIndices,
  reference,
} from '../../../language/ir/build.ts';
import type { Expr, ExprOf, Reference, Variable } from '../../../language/ir/nodes.ts';
import { isOfRun } from '../../../language/ir/time.ts';
import * as IR from '../../../language/ir/traverse.ts';
import { TextPrinter } from '../../../language/print/text.ts';
import type { Equation, Model, Site } from './model.ts';
import { LeanProblem } from './problem.ts';
import { at, type Count, cast, count, countText, type Scope, shifted, withTerm } from './scope.ts';
import { applied, atom, decline } from './script.ts';

/** The precedences of Lean's operators. */
const RELATION = 50;
const SUM = 65;
const PRODUCT = 70;
const POWER = 75;
const APPLICATION = 100;
const INFIX: Readonly<Record<string, readonly [sign: string, precedence: number]>> = {
  or: ['∨', 30],
  and: ['∧', 35],
  '<': ['<', RELATION],
  '<=': ['≤', RELATION],
  '>': ['>', RELATION],
  '>=': ['≥', RELATION],
  '=': ['=', RELATION],
  '!=': ['≠', RELATION],
  add: ['+', SUM],
  subtract: ['-', SUM],
  multiply: ['*', PRODUCT],
  divide: ['/', PRODUCT],
  divideOrZero: ['/', PRODUCT],
};

type Printed = readonly [text: string, precedence: number];

/** Prints formulas as Lean terms. */
export class Printer {
  readonly problem: LeanProblem;
  readonly model: Model;

  constructor(model: Model) {
    this.model = model;
    this.problem = new LeanProblem(this);
  }

  text(expr: Expr, scope: Scope = {}, least = 0): string {
    const bound = scope.terms?.get(expr) ?? (expr.op === 'variable' ? scope.terms?.get(expr.variable) : undefined);
    if (bound) return least > 0 ? atom(bound) : bound;
    const [text, precedence] = this.node(expr, scope);
    return precedence < least ? `(${text})` : text;
  }

  unsupported(expr: Expr): never {
    return decline(
      `the export does not translate "${new TextPrinter(this.model.statement.rule.notation).expression(expr)}"`,
    );
  }

  /** Prints a number whose type Lean cannot infer from its context. */
  typed(expr: Expr, scope: Scope): string {
    const text = this.text(expr, scope);
    return expr.op === 'variable' ? atom(text) : `(${text} : R)`;
  }

  private node(expr: Expr, scope: Scope): Printed {
    const [first, second, third] = expr.args;
    if (expr.op === 'literal') return numeral(expr.digits);
    if (expr.op === 'fill' && IR.isLiteral(first, 0)) return ['(0 : E)', APPLICATION];
    if (expr.op === 'variable') return [this.variable(expr, scope), APPLICATION];
    if (expr.op === 'oracle') return [this.problem.call(expr, scope), APPLICATION];
    if (expr.op === 'reduce') return this.reduction(expr, scope);
    if (expr.op === 'norm' && expr.norm === 'euclidean') return [`‖${this.text(first, scope)}‖`, APPLICATION];
    if (expr.op === 'if')
      return [
        `(if ${this.text(first, scope)} then ${this.text(second, scope)} else ${this.text(third, scope)})`,
        APPLICATION,
      ];
    if (expr.op === 'statistic' && expr.statistic === 'expectation' && scope.outcome)
      return [`${this.problem.chanceOf(first)}.mean (fun ξ => ${this.text(first, scope)})`, APPLICATION];
    return expr.op === 'apply' ? this.operation(expr, scope) : this.unsupported(expr);
  }

  private operation(expr: ExprOf<'apply'>, scope: Scope): Printed {
    const { primitive, args } = expr;
    const [first, second] = args;
    const [sign, precedence] = INFIX[primitive] ?? [];
    if (primitive === 'add' && second.op === 'oracle' && this.problem.isZero(second, scope))
      return [this.text(first, scope, SUM), SUM];
    if (isEntrywise(expr)) this.unsupported(expr);
    if (primitive === 'multiply' && !IR.isScalar(expr)) {
      const [factor, vector] = IR.isScalar(first) ? args : args.toReversed();
      return [`${this.typed(factor, scope)} * ${this.text(vector, scope, POWER)}`, PRODUCT];
    }
    if (precedence === PRODUCT && !IR.isScalar(expr))
      return [`${this.text(first, scope, PRODUCT)} / ${this.typed(second, scope)}`, PRODUCT];
    if (precedence === RELATION) return [this.sides(expr, scope).join(` ${sign} `), RELATION];
    if (precedence)
      return [args.map((arg, i) => this.text(arg, scope, precedence + Math.min(i, 1))).join(` ${sign} `), precedence];
    switch (primitive) {
      case 'not':
        return [`¬${this.text(first, scope, POWER)}`, RELATION];
      case 'negate':
        return [`${IR.isScalar(expr) ? '-' : '(-1 : R) * '}${this.text(first, scope, APPLICATION)}`, SUM];
      case 'inner':
        return [`⟪${this.text(first, scope)}, ${this.text(second, scope)}⟫`, APPLICATION];
      case 'power':
        return this.power(expr, scope);
      case 'sqrt':
      case 'abs':
      case 'max':
      case 'min': {
        const rewritten = this.rewritten(expr);
        if (rewritten) return this.node(rewritten, scope);
        return [[primitive, ...args.map((arg) => this.typed(arg, scope))].join(' '), APPLICATION];
      }
      default:
        return this.unsupported(expr);
    }
  }

  /** Prints the sides of a comparison of real numbers, of natural numbers, or of a random integer. */
  sides(expr: Expr, scope: Scope): string[] {
    const [first, second] = expr.args;
    if (this.siteOf(first)) return [this.text(first, scope), IR.isLiteral(second, 1) ? '0' : this.text(second, scope)];
    if (this.isNaturalComparison(expr)) return expr.args.map((side) => countText(this.count(side, scope)));
    const isTyped = IR.references(expr).length > 0;
    return [isTyped ? this.text(first, scope, SUM) : this.typed(first, scope), this.text(second, scope, SUM)];
  }

  isNaturalComparison(expr: Expr): boolean {
    const isNatural = (part: Expr): boolean =>
      IR.constantIndex(part) !== undefined
        ? IR.constantIndex(part)! >= 0
        : part.op === 'variable'
          ? part.variable.sort === 'iteration' || (!isOfRun(part) && this.model.naturals.has(part.variable.symbol))
          : IR.isApply(part, 'add') && part.args.every(isNatural);
    return expr.args.every(isNatural);
  }

  /** Returns an equal formula for a node that Lean would read differently, or that has no counterpart there. */
  rewritten(expr: Expr): Expr | undefined {
    const [first, second, ...more] = expr.args;
    if (IR.isApply(expr, 'max', 'min') && more.length > 0)
      return apply(expr.primitive, [apply(expr.primitive, expr.args.slice(0, -1)), more.at(-1)!]);
    if (IR.isApply(expr, 'power') && IR.isApply(second, 'divide') && IR.isLiteral(second.args[1], 2))
      return apply('sqrt', [apply('power', [first, second.args[0]])]);
    const opposite = IR.isApply(expr, 'power') && negated(second);
    if (opposite) return apply('power', [apply('divide', [literal(1), first]), opposite]);
    // In the step size min(1/L, D/sigma), a division by 0 means infinity. In Lean it gives 0.
    const vanishing = IR.isApply(expr, 'min') && !this.guarded.has(expr) && this.vanishingDivisor(second);
    if (!vanishing) return undefined;
    const finite = { ...expr };
    this.guarded.add(finite);
    return conditional(apply('=', [vanishing, literal(0)]), first, finite);
  }

  private readonly guarded = new WeakSet<Expr>();

  /** Finds a constant that may be 0 among the factors of a divisor. */
  private vanishingDivisor(expr: Expr, isDivisor = false): Expr | undefined {
    const mayVanish = (bound: Expr): boolean =>
      IR.isApply(bound, '>=') &&
      IR.isLiteral(bound.args[1], 0) &&
      (bound.args[0] as Reference).variable?.symbol === (expr as Reference).variable.symbol;
    if (expr.op === 'variable')
      return isDivisor && this.model.statement.assumptions.domain.some(mayVanish) ? expr : undefined;
    if (!IR.isApply(expr, 'multiply', 'divide', 'sqrt')) return undefined;
    return expr.args
      .map((arg, i) => this.vanishingDivisor(arg, isDivisor !== (expr.primitive === 'divide' && i === 1)))
      .find(Boolean);
  }

  private power(expr: Expr, scope: Scope): Printed {
    const [base, exponent] = expr.args;
    const rewritten = this.rewritten(expr);
    const vector = IR.squaredNormOf(expr);
    if (rewritten) return this.node(rewritten, scope);
    if (vector) return [applied('sq', this.text(vector, scope)), APPLICATION];
    if (this.isSquaredRoot(expr)) return this.node(base.args[0], scope);
    if (IR.references(exponent).some(({ variable }) => this.isReal(variable))) this.unsupported(expr);
    const text = IR.references(base).length > 0 ? this.text(base, scope, APPLICATION) : this.typed(base, scope);
    return [`${text} ^ ${atom(countText(this.count(exponent, scope)))}`, POWER];
  }

  private isReal({ role, symbol }: Variable): boolean {
    return role === 'parameter' && !this.model.naturals.has(symbol) && !this.model.statement.definitions.has(symbol);
  }

  /** Tests for the square of a norm that is written as a root, such as the consensus error. */
  isSquaredRoot(expr: Expr): boolean {
    const [base, exponent] = expr.args;
    return IR.isApply(base, 'sqrt') && IR.isLiteral(exponent, 2) && this.model.dependsOnRun(base);
  }

  /** Prints an iteration, an exponent or a number of terms as a natural number. */
  count(expr: Expr, scope: Scope): Count {
    const { base, offset } = IR.splitOffset(expr);
    if (!base) return count('', offset);
    if (IR.isApply(base, 'add', 'subtract', 'multiply')) {
      const operands = base.args.map((arg) => atom(countText(this.count(arg, scope))));
      return count(operands.join(` ${INFIX[base.primitive][0]} `), offset);
    }
    if (base.op !== 'variable' || base.args.length > 0) return this.unsupported(expr);
    const { symbol } = base.variable;
    const bound = scope.counts?.get(base.variable);
    const definition = this.model.statement.definitions.get(symbol);
    if (bound || definition) return shifted(bound ?? this.count(definition!, {}), offset);
    return this.model.naturals.has(symbol) ? count(this.problem.symbol(symbol), offset) : this.unsupported(expr);
  }

  natural(expr: Expr, scope: Scope = {}): string {
    return countText(this.count(expr, scope));
  }

  private variable(expr: Reference, scope: Scope): string {
    const { variable } = expr;
    if (variable === START) return this.problem.start;
    if (scope.counts?.has(variable)) return cast(this.natural(expr, scope));
    const sequence = IR.isScalar(expr) && expr.args.length === 1 && this.model.arbitrarySequence(variable);
    if (sequence) return applied(this.problem.arbitrarySequence(sequence), this.natural(expr.args[0], scope));
    if (!isOfRun(expr)) {
      if (variable === DIMENSION) decline('the export does not translate the dimension d');
      if (expr.args.length > 0 || (variable.role !== 'parameter' && variable !== COUNT)) this.unsupported(expr);
      const name = this.problem.symbol(variable.symbol);
      return this.model.naturals.has(variable.symbol) ? cast(name) : name;
    }
    const time = IR.timeOf(expr)!;
    const site = this.siteOf(expr);
    if (site) return this.draw(site, this.count(time, scope), scope);
    if (variable === this.model.statement.rule.iterate && IR.isLiteral(time, 0)) return this.problem.start;
    const indices = IR.indicesOf(expr).map((index) => this.text(index, scope));
    return this.value(variable, this.count(time, scope), this.roundOf(variable, scope), indices, scope);
  }

  siteOf(expr: Expr): Site | undefined {
    return expr.op === 'variable' ? this.model.sites.find(({ variable }) => variable === expr.variable) : undefined;
  }

  /**
   * Returns how many rounds of the inner loop have updated a variable when it is read. Other variables give undefined.
   */
  roundOf(of: Variable, { round }: Scope): Count | undefined {
    const { equations, loop } = this.model;
    const own = this.model.equation(of, 'round');
    if (!own) return undefined;
    if (!round) return this.count(loop!.count, {});
    return shifted(round.count, Number(equations.indexOf(own) < equations.indexOf(round.equation)));
  }

  /** Tests whether a variable is a function of the draws. */
  isRandom(of: Variable): boolean {
    return this.model.statement.inExpectation && this.model.dependsOnRun(reference(of));
  }

  /** Prints a variable of the method: `x k`, or `y ω k r i` for entry i of a random table in round r. */
  value(of: Variable, time: Count, round?: Count, indices: readonly string[] = [], scope: Scope = {}): string {
    const name = this.problem.sequence(of);
    const args = [...(this.isRandom(of) ? ['ω'] : []), ...[time, round ?? []].flat().map(countText), ...indices];
    return applied(scope.copied?.includes(of) ? `copy ${name}` : name, ...args);
  }

  /**
   * Instantiates an equation of the method for iteration k, round r and entry i. Returns its left side, the arguments
   * of its hypothesis, and the scope for its right side.
   */
  instance(equation: Equation, k: Count, r: Count, i: string): { target: string; args: string[]; scope: Scope } {
    const { kind, variable, each } = equation;
    const time = kind === 'start' ? count('') : shifted(k, Number(variable.role !== 'local'));
    const round = kind === 'round' ? shifted(r, 1) : kind === 'entry' ? count('') : undefined;
    const indices = this.model.sizeOf(variable) ? [i] : [];
    const counts = kind === 'start' ? [] : kind === 'round' ? [k, r] : [k];
    const scope = {
      ...at(kind === 'start' ? time : k),
      round: round && { count: kind === 'round' ? r : round, equation },
    };
    return {
      target: this.value(variable, time, round, indices),
      args: [...(this.isRandom(variable) ? ['ω'] : []), ...counts.map(countText), ...indices],
      scope: each ? withTerm(scope, each, i) : scope,
    };
  }

  equationName({ kind, variable }: Equation): string {
    return this.model.hypothesis(`${kind === 'step' ? 'method' : kind}_${this.problem.sequence(variable)}`);
  }

  /** Prints the outcome of a draw in an iteration. If each worker has its own, it is a function of the worker. */
  draw(site: Site, k: Count, scope: Scope): string {
    const { sites } = this.model;
    const position = sites.indexOf(site);
    const outcome = `(${applied('ω', countText(k))})${'.2'.repeat(position)}${position < sites.length - 1 ? '.1' : ''}`;
    if (!site.isInLoop) return outcome;
    return `(${outcome} ${atom(countText(scope.round?.count ?? decline('a draw of the loop is used after it')))})`;
  }

  /** Returns a name for a bound index that shadows no other index. */
  binder(scope: Scope, ...preferred: string[]): string {
    const inUse = [...(scope.terms?.values() ?? []), ...[...(scope.counts?.values() ?? [])].map(({ base }) => base)];
    const names = [...preferred, 'i1', 'i2', 'i3', 'i4'].map((name) => this.model.boundName(name));
    return names.find((name) => !inUse.includes(name) && name !== scope.component)!;
  }

  /** Prints the summand of a sum over iterations as a function of its position, and the number of terms. */
  summand({ index, args: [first, last, body] }: ExprOf<'reduce'>, scope: Scope) {
    const j = this.binder(scope, 'j', 'i');
    const offset = IR.constantIndex(first) ?? this.unsupported(first);
    const termAt = (position: Count): Scope => ({ counts: new Map([[index, shifted(position, offset)]]) });
    const inner = { counts: new Map([...(scope.counts ?? []), ...termAt(count(j)).counts!]) };
    const length = shifted(this.count(last, scope), 1 - offset);
    return { terms: `fun ${j} => ${this.text(body, inner)}`, length, termAt };
  }

  /** Prints the summand of a sum over components as a function of its index. */
  table({ index, args: [first, last, summand] }: ExprOf<'reduce'>, scope: Scope, body = summand): string {
    if (!IR.isLiteral(first, 1)) this.unsupported(first);
    const i = this.binder(scope, 'i', 'j');
    return `fun ${i} : ${applied('Fin', this.natural(last, scope))} => ${this.text(body, withTerm(scope, index, i))}`;
  }

  private reduction(expr: ExprOf<'reduce'>, scope: Scope): Printed {
    const { by, index, args } = expr;
    const isScalar = IR.isScalar(expr);
    if (by !== 'sum' && by !== 'mean' && !(by === 'min' && index.sort === 'iteration')) this.unsupported(expr);
    if (index.sort === 'iteration') {
      const { terms, length } = this.summand(expr, scope);
      const text = applied(by === 'min' ? 'least' : isScalar ? 'total' : 'vectorTotal', terms, countText(length));
      return by === 'mean' ? [`${text} / ${cast(countText(length))}`, PRODUCT] : [text, APPLICATION];
    }
    const gossip = gossipStep(expr);
    if (gossip) {
      const row = this.text(gossip.row, scope);
      return [applied('mix', this.problem.mixingMatrix, this.table(expr, scope, gossip.entry), row), APPLICATION];
    }
    const mean = applied(isScalar ? 'mean' : 'vectorMean', this.table(expr, scope));
    return by === 'mean' ? [mean, APPLICATION] : [`${cast(this.natural(args[1], scope))} * ${mean}`, PRODUCT];
  }

  /** Returns the value of k in a scope. */
  now(scope: Scope): Count {
    return this.count(NOW, scope);
  }

  /** Prints the first subscript of an oracle call. */
  subscript(call: ExprOf<'oracle'>, scope: Scope): string | undefined {
    const [index] = oracleIndices(call);
    return index && (call.of?.role === 'loss' ? this.natural(index, scope) : this.text(index, scope));
  }
}

/** Tests for an operation on the entries of a vector, such as `x + 1` or `x/y`, which an inner product space lacks. */
function isEntrywise(expr: ExprOf<'apply'>): boolean {
  if (expr.type.kind !== 'vector') return false;
  if (IR.isApply(expr, 'add', 'subtract')) return expr.args.some(IR.isScalar);
  if (IR.isApply(expr, 'multiply')) return !expr.args.some(IR.isScalar);
  if (IR.isApply(expr, 'divide', 'divideOrZero')) return !IR.isScalar(expr.args[1]);
  return !IR.isApply(expr, 'negate', '=', '!=');
}

/** Recognizes a gossip step `sum_j W_ij*v_j`, and returns its i and its v_j. */
export function gossipStep({ by, index, args: [, , body] }: ExprOf<'reduce'>): { row: Expr; entry: Expr } | undefined {
  const [weight, entry] = IR.isApply(body, 'multiply') ? body.args : [];
  const isGossip = by === 'sum' && weight && IR.isQuery(weight, 'mixingWeight') && IR.isVariable(weight.args[1], index);
  return isGossip ? { row: weight.args[0], entry } : undefined;
}

/** Returns the formula a if an exponent is written as -a. */
function negated(expr: Expr): Expr | undefined {
  if (IR.isApply(expr, 'negate')) return expr.args[0];
  const factor = IR.isApply(expr, 'multiply') && negated(expr.args[0]);
  return factor ? apply('multiply', [factor, expr.args[1]]) : undefined;
}

/** Prints a decimal as a fraction. */
function numeral(digits: string): Printed {
  const [mantissa, exponent = '0'] = digits.toLowerCase().split('e');
  const [integer, decimals = ''] = mantissa.split('.');
  const top = BigInt(integer + decimals);
  const shift = Number(exponent) - decimals.length;
  const text = shift >= 0 ? `${top * 10n ** BigInt(shift)}` : `${top} / ${10n ** BigInt(-shift)}`;
  return [text, top < 0n ? SUM : shift >= 0 ? APPLICATION : PRODUCT];
}
