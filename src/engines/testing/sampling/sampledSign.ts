/**
 * Decides from its formula whether a sampled quantity is nonnegative. Samples cannot show this, and a rare negative
 * value can outweigh all that were drawn.
 */

import { COUNTER } from '../../../language/ir/build.ts';
import { unfold } from '../../../language/ir/formula.ts';
import { type Interval, intervalOf, NON_NEGATIVE, REALS } from '../../../language/ir/intervals.ts';
import type { Expr, ExprOf, OracleFunction, Reference, Variable } from '../../../language/ir/nodes.ts';
import { isApply, isEvent, isOptimal, isQuery, isSame } from '../../../language/ir/traverse.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';

const NON_NEGATIVE_FUNCTIONS = [
  'square',
  'cosh',
  'acos',
  'acosh',
  'kl',
  'rank',
  'rho',
  'sigma',
  'sigmaMax',
  'sigmaMin',
] as const;

/**
 * Returns true only if a formula is nonnegative in every run of a test case.
 *
 * @param constants - The numbers and arrays that are the same in every run, by their symbol.
 */
export function isNeverNegative(
  formula: Expr,
  constants: Readonly<Record<string, unknown>>,
  theorem: Theorem,
): boolean {
  const iterations: Interval = [0, typeof constants.T === 'number' ? constants.T : Infinity];
  return new Ranges(constants, theorem, new Map([[COUNTER, iterations]])).of(formula)[0] >= 0;
}

/**
 * Interval arithmetic that looks into definitions and distributions. The range of an array contains all its entries.
 */
class Ranges {
  private readonly constants: Readonly<Record<string, unknown>>;
  private readonly theorem: Theorem;
  private readonly known: ReadonlyMap<Variable, Interval>;

  constructor(constants: Readonly<Record<string, unknown>>, theorem: Theorem, known: ReadonlyMap<Variable, Interval>) {
    this.constants = constants;
    this.theorem = theorem;
    this.known = known;
  }

  of = (expr: Expr): Interval => intervalOf(expr, new Map(), (part) => this.ofPart(part));

  private given(ranges: readonly (readonly [Variable, Interval])[]): Ranges {
    return new Ranges(this.constants, this.theorem, new Map([...this.known, ...ranges]));
  }

  private ofPart(expr: Expr): Interval | undefined {
    const { args } = expr;
    if (isEvent(expr)) return [0, 1];
    if (isApply(expr, ...NON_NEGATIVE_FUNCTIONS) || (isApply(expr, 'inner') && isSame(args[0], args[1])))
      return NON_NEGATIVE;
    if (isApply(expr, 'subtract') && isValue(unfold(args[0])) && isOptimal(unfold(args[1]))) return NON_NEGATIVE;
    switch (expr.op) {
      case 'variable':
        return this.known.get(expr.variable) ?? this.ofVariable(expr);
      case 'entry':
        return this.of(args[0]);
      case 'if':
        return enclosing(args.slice(1).flatMap(this.of));
      case 'draw':
        return this.ofDraw(expr);
      case 'reduce': {
        const indices: Interval = [this.of(args[0])[0], this.of(args[1])[1]];
        return signOnly(this.given([[expr.index, indices]]).of(args[2]));
      }
      case 'call': {
        const { indices, parameters, body } = expr.callee;
        return this.given([...indices, ...parameters].map((variable, i) => [variable, this.of(args[i])])).of(body);
      }
      default:
        return undefined;
    }
  }

  private ofVariable({ variable, args }: Reference): Interval {
    const { symbol, role, expression, equations } = variable;
    if (equations) {
      // A recurrence is nonnegative by induction.
      const inductive = this.given([[variable, NON_NEGATIVE]]);
      const range = enclosing(equations.flatMap(({ value }) => inductive.of(value)));
      return range[0] >= 0 ? range : REALS;
    }
    if (role === 'index' || role === 'state' || role === 'local') return REALS;
    if (this.theorem.measures.some((measure) => measure.symbol === symbol && !measure.signed)) return NON_NEGATIVE;
    if (expression) return this.of(expression);
    const schedule = role === 'schedule' && this.theorem.methodArguments[variable.name];
    if (schedule) return this.given([[COUNTER, this.of(args[0])]]).of(schedule);
    const values = [this.constants[symbol]].flat(2);
    return values.every((value) => typeof value === 'number') ? enclosing(values) : REALS;
  }

  private ofDraw({ distribution, args }: ExprOf<'draw'>): Interval {
    switch (distribution) {
      case 'uniform':
      case 'integers':
      case 'values':
        return args.length > 0 ? enclosing(args.flatMap(this.of)) : [0, 1];
      case 'bernoulli':
        return [0, 1];
      case 'signs':
      case 'sphere':
        return [-1, 1];
      case 'exponential':
      case 'categorical':
        return NON_NEGATIVE;
      default:
        return REALS;
    }
  }
}

/** Tests for a value of the objective, or a mean or an extremum of such values. */
function isValue(expr: Expr): boolean {
  if (expr.op === 'reduce') return ['mean', 'min', 'max'].includes(expr.by) && isValue(expr.args[2]);
  if (isApply(expr, 'add')) return isValue(expr.args[0]) && isValueOf('regularizer', expr.args[1]);
  return isValueOf('objective', expr);
}

const isValueOf = (role: OracleFunction['role'], expr: Expr): boolean =>
  isQuery(expr, 'value') && expr.of?.role === role && expr.indexCount === 0;

const enclosing = (values: readonly number[]): Interval =>
  values.reduce<Interval>(([low, high], value) => [Math.min(low, value), Math.max(high, value)], [Infinity, -Infinity]);

const signOnly = ([low]: Interval): Interval => (low >= 0 ? NON_NEGATIVE : REALS);
