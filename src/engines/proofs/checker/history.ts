/** Evaluates sums, products and minima over iterations, and sequences of numbers that do not depend on the problem. */

import { COUNTER } from '../../../language/ir/build.ts';
import type { Expr, ExprOf, Reference, Variable } from '../../../language/ir/nodes.ts';
import { isDraw } from '../../../language/ir/randomness.ts';
import { isOfRun } from '../../../language/ir/time.ts';
import * as IR from '../../../language/ir/traverse.ts';
import { atIteration, bind, type Environment, Evaluator, type ProofRelation, type Scalar } from './evaluator.ts';
import { type Fraction, fraction, integerOf, isZero, ONE, reject, ZERO } from './field.ts';
import { intervalOfSign } from './region.ts';
import { type Form, NOTHING, type ProofVector } from './space.ts';
import { canonicalKey, isLongNumeral, type ProofStatement } from './statement.ts';

type Reduce = ExprOf<'reduce'>;

/** The largest number of iterations that are executed one by one. */
export const MAX_ITERATIONS = 12;

/** The terms of a sum over iterations. */
interface Terms {
  /** Identifies the summand and the first index. */
  readonly key: string;
  readonly count: Fraction;
  /** The count minus the origin. The first `origin` terms are unknown, and the others are written out. */
  readonly extra: number;
  /** Returns the environment of a term, counted from the origin. */
  at(position: number): Environment;
}

export const keyOfTerms = (expr: Reduce): string =>
  canonicalKey({ ...expr, by: 'sum', args: [expr.args[0], expr.args[0], expr.args[2]] });

/** Tests whether a number depends only on the iteration and the parameters. */
export function isDeterministic(statement: ProofStatement, expr: Expr, visited: readonly Variable[] = []): boolean {
  if (!IR.isScalar(expr) || expr.op === 'oracle' || expr.op === 'draw' || expr.op === 'minimize') return false;
  if (expr.op !== 'variable' || !isOfRun(expr))
    return expr.args.every((arg) => isDeterministic(statement, arg, visited));
  if (expr.variable.role === 'measure') return statement.recurrenceOf(expr.variable) !== undefined;
  if (visited.includes(expr.variable)) return true;
  return IR.allStatements(statement.rule.statements)
    .filter((line) => IR.targetsOf(line).some(({ variable }) => variable === expr.variable))
    .every((line) => line.kind === 'assign' && isDeterministic(statement, line.value, [...visited, expr.variable]));
}

export abstract class History extends Evaluator {
  /** Distinguishes the outcomes of random choices. The unknown part of a sum or a minimum may depend on them. */
  protected abstract get branch(): string;

  /** Whether the run starts at the initial point, and not in an arbitrary state. */
  get isConcrete(): boolean {
    return isZero(this.origin);
  }

  /** Returns an iteration relative to the origin, or 'start' for the initial point of a run that starts later. */
  offsetOf(time: Expr, env: Environment): number | 'start' {
    const value = this.number(time, env);
    const offset = integerOf(this.region.subtract(value, this.origin));
    if (offset === undefined)
      return (integerOf(value) ?? 1) <= 0 ? 'start' : reject(`the iteration ${this.text(time)} is not near k`);
    if (offset > MAX_ITERATIONS) reject('the proof would have to execute too many iterations');
    // Before the start, every variable has its initial value.
    return this.isConcrete ? Math.max(offset, 0) : offset;
  }

  iterationAt(offset: number): Fraction {
    return this.region.add(this.origin, fraction(offset));
  }

  protected sequence(expr: Reference, env: Environment): Fraction {
    const { boundary, rule } =
      this.statement.recurrenceOf(expr.variable) ?? reject(`${this.text(expr)} is computed by a program`);
    const offset = this.offsetOf(IR.timeOf(expr)!, env);
    if (offset === 'start' || (offset === 0 && this.isConcrete)) return this.number(boundary, atIteration(ZERO));
    return offset > 0
      ? this.number(rule, atIteration(this.iterationAt(offset - 1)))
      : this.region.symbol(`sequence ${expr.variable.id} ${offset}`);
  }

  private terms(expr: Reduce, env: Environment): Terms {
    const { region } = this;
    const [from, to, body] = expr.args;
    const first = IR.constantIndex(from) ?? this.unsupported(expr);
    const isBound = (variable: Variable): boolean =>
      variable === COUNTER || variable.role === 'index' || variable.role === 'argument';
    if ([...IR.freeVariables(body)].some((variable) => variable !== expr.index && isBound(variable)) || first < 0)
      this.unsupported(expr);
    if (IR.contains(body, (part) => isDraw(part) || isLongNumeral(part))) this.unsupported(expr);
    const count = region.add(this.number(to, env), fraction(1 - first));
    // A fixed number of terms in a run that starts later is only possible if there are none.
    const extra =
      integerOf(region.subtract(count, this.origin)) ??
      ((integerOf(count) ?? 1) <= 0 ? -Infinity : this.unsupported(expr));
    if (extra > MAX_ITERATIONS) this.unsupported(expr);
    const at = (position: number): Environment => ({
      numbers: bind(undefined, expr.index, this.iterationAt(first + position)),
    });
    return { key: keyOfTerms(expr), count, extra, at };
  }

  /** Combines the unknown first terms with those that are written out. */
  private fold<T>(
    { extra, at }: Terms,
    empty: T,
    unknown: (name: string) => T,
    step: (total: T, env: Environment) => T,
  ): T {
    let total = this.isConcrete || extra === -Infinity ? empty : unknown(`${Math.min(extra, 0)}`);
    for (let position = 0; position < extra; position++) total = step(total, at(position));
    return total;
  }

  private weight(expr: Reduce, { count }: Terms): Fraction {
    if (expr.by !== 'mean') return ONE;
    return this.region.sign(count) === 'positive'
      ? this.region.inverse(count)!
      : reject(`${this.text(expr)} may have no terms`);
  }

  protected overIterations(expr: Reduce, env: Environment): Scalar {
    const { region, space } = this;
    const terms = this.terms(expr, env);
    const body = expr.args[2];
    if (expr.by === 'min') return { form: this.minimum(expr, terms) };
    if (expr.by !== 'sum' && expr.by !== 'mean' && expr.by !== 'prod') return this.unsupported(expr);
    if (!isDeterministic(this.statement, body)) {
      if (expr.by === 'prod') this.unsupported(expr);
      const unknown = (name: string): Form => space.number(`sum ${name} ${terms.key} ${this.branch}`);
      const total = this.fold<Form>(terms, NOTHING, unknown, (sum, at) => space.add(sum, this.form(body, at)));
      return { form: space.scale(total, this.weight(expr, terms)) };
    }
    const isProduct = expr.by === 'prod';
    const unknown = (name: string): Fraction =>
      region.symbol(`${isProduct ? 'product' : 'sum'} ${terms.key}`, [this.iterationAt(Number(name))], () => {
        const sign = this.signOfTerms(expr);
        const hasTerms = isProduct || region.sign(this.iterationAt(Number(name))) === 'positive';
        return region.newCoordinate(intervalOfSign(sign && (hasTerms ? sign : 'nonnegative')));
      });
    const total = this.fold(terms, isProduct ? ONE : ZERO, unknown, (sum, at) =>
      isProduct ? region.multiply(sum, this.number(body, at)) : region.add(sum, this.number(body, at)),
    );
    return { number: region.multiply(total, this.weight(expr, terms)) };
  }

  /** Returns the sign that a summand has for every value of its index. */
  signOfTerms({ index, args: [from, , body] }: Reduce) {
    const { region } = this;
    if (IR.references(body).some(isOfRun)) return undefined;
    const position = region.symbol('any position', [], () => region.newCoordinate(intervalOfSign('nonnegative')));
    return this.signOf(body, {
      numbers: bind(undefined, index, region.add(position, fraction(IR.constantIndex(from)!))),
    });
  }

  protected vectorOverIterations(expr: Reduce, env: Environment): ProofVector {
    const { space } = this;
    if (expr.by !== 'sum' && expr.by !== 'mean') this.unsupported(expr);
    const terms = this.terms(expr, env);
    // The unknown part may depend on any draw. It is written relative to x*, so that x* cancels in a mean of points.
    const unknown = (name: string): ProofVector =>
      space.add(
        space.vector(`sum ${name} ${terms.key} ${this.branch}`, [], { level: Infinity }),
        this.problem.center,
        this.iterationAt(Number(name)),
      );
    const total = this.fold<ProofVector>(terms, NOTHING, unknown, (sum, at) =>
      space.add(sum, this.vector(expr.args[2], at)),
    );
    return space.scale(total, this.weight(expr, terms));
  }

  /**
   * The minimum of no terms is taken to be the first term, so that a minimum never increases with k. All that is used
   * of a minimum is just as true of a minimum of expectations, unless it is multiplied by the outcome of a coin flip.
   */
  private minimum(expr: Reduce, { key, extra, at }: Terms): Form {
    if (extra === -Infinity || (this.statement.isLeastExpectation && this.branch)) this.unsupported(expr);
    return this.isConcrete && extra <= 1
      ? this.form(expr.args[2], at(0))
      : this.space.number(`min ${extra} ${key} ${this.branch}`);
  }

  /** Returns that a minimum is at most its term with a given index, or at most the minimum without its last term. */
  minimumBound(expr: Expr, index: Expr | undefined, env: Environment): ProofRelation {
    const { region } = this;
    if (expr.op !== 'reduce' || expr.by !== 'min' || expr.index.sort !== 'iteration')
      return reject(`${this.text(expr)} is not a minimum over iterations`);
    const terms = this.terms(expr, env);
    let larger = this.minimum(expr, { ...terms, extra: terms.extra - 1 });
    if (index) {
      const first = this.number(expr.args[0], env);
      const last = this.number(expr.args[1], env);
      const j = this.number(index, env);
      const isTerm = region.sign(region.subtract(j, first)) && (integerOf(region.subtract(last, j)) ?? -1) >= 0;
      if (!isTerm) reject(`${this.text(expr)} may have no term ${this.text(index)}`);
      larger = this.form(expr.args[2], { numbers: bind(undefined, expr.index, j) });
    }
    return { form: this.space.subtract(larger, this.minimum(expr, terms)), isEquation: false };
  }
}
