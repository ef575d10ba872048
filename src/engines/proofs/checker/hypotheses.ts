/** Reads the numerical hypotheses of a theorem for a proof. Each result follows from what was written. */

import { append, maxOf, minOf } from '../../../common/arrays.ts';
import { apply, COUNT, COUNTER, HORIZON, literal, NOW, reference } from '../../../language/ir/build.ts';
import { numeralValue } from '../../../language/ir/formula.ts';
import { directLimit, isUseOf, type Limit, usesSymbol } from '../../../language/ir/inequalities.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { isNonNegative } from '../../../language/ir/signs.ts';
import type { Hypotheses, Hypothesis, Sort } from '../../../language/ir/statement.ts';
import * as IR from '../../../language/ir/traverse.ts';
import { symbolNamed } from './assumptions.ts';
import { reject } from './field.ts';

/** A sequence of which a proof knows only the limits of each term, such as 0 < eta_k <= 1/L. */
export interface ArbitrarySequence {
  /** Its term in iteration k. */
  readonly term: Expr;
  readonly lower?: Limit;
  readonly upper?: Limit;
  /** Set if it is not part of the theorem, but stands for a squared norm in the update rule. */
  readonly isAuxiliary?: true;
}

export interface NumericalHypotheses {
  /** The parameters that are formulas of others. */
  readonly definitions: Map<string, Expr>;
  readonly sequences: ArbitrarySequence[];
  /** The parameters with finitely many values. */
  readonly choices: Map<string, readonly number[]>;
  /** The symbols that only take integer values. */
  readonly integers: Set<string>;
  readonly hypotheses: Expr[];
  /** The hypotheses such as `|x_0 - x*| <= R`, by their right sides. */
  readonly bounds: Map<string, Expr>;
}

/**
 * @param expand - Replaces measures and the parameters of the method by their definitions.
 * @param withConstants - Writes D for |x_0 - x*|, and Delta for the initial gap.
 */
export function readHypotheses(
  statement: Hypotheses,
  expand: (expr: Expr) => Expr,
  withConstants: (expr: Expr) => Expr,
): NumericalHypotheses {
  const read = (expr: Expr): Expr => expand(withConstants(expr));
  const integers = new Set([COUNT.symbol, HORIZON.symbol].filter((symbol) => !statement.symbols.has(symbol)));
  const result: NumericalHypotheses = {
    definitions: new Map(),
    sequences: [],
    choices: new Map(),
    integers,
    hypotheses: [],
    bounds: new Map(),
  };
  // A proof ignores what holds only in some iterations.
  const usable = statement.hypotheses
    .filter(({ forAllIterations }) => !forAllIterations?.when)
    .flatMap(withLinearForms);
  const implied = impliedLowerLimits([...statement.symbols.keys()], usable);
  const conditionsOf = (hypotheses: readonly Hypothesis[]): Expr[] =>
    hypotheses.flatMap(({ holds }) => IR.conjuncts(read(holds)));
  for (const [symbol, sort] of statement.symbols) {
    const own = usable.filter(({ restricts }) => restricts === symbol);
    if (sort.kind === 'sequence') {
      const limits = conditionsOf(own).flatMap((condition) => directLimit(condition, symbol) ?? []);
      result.sequences.push({
        term: reference(sort.variable, [NOW]),
        lower: joined(limits, 'lower'),
        upper: joined(limits, 'upper'),
      });
      continue;
    }
    const bound = own.find(({ holds }) => boundsPoints(holds, symbol));
    const conditions = conditionsOf(own.filter((hypothesis) => hypothesis !== bound));
    if (bound) {
      result.bounds.set(symbol, expand(bound.holds));
      append(conditions, signOfBound(read(bound.holds), symbol));
    }
    if (sort.kind === 'defined') result.definitions.set(symbol, read(sort.value));
    if (sort.kind === 'real' && implied.has(symbol)) result.hypotheses.push(read(implied.get(symbol)!));
    addParameter(symbol, sort, conditions, result);
  }
  append(result.hypotheses, [...result.bounds.values(), ...conditionsOf(usable.filter(({ restricts }) => !restricts))]);
  return result;
}

/** Only linear hypotheses change coordinates. So `|h| <= c` becomes two, and `h^2*L^2 <= c` adds `h*L <= sqrt(c)`. */
function withLinearForms(hypothesis: Hypothesis): Hypothesis[] {
  const { holds, restricts } = hypothesis;
  const [lesser, greater] = holds.args;
  if (!restricts || !IR.isApply(holds, '<', '<=') || !usesSymbol(lesser, restricts)) return [hypothesis];
  const withSides = (...args: Expr[]): Hypothesis => ({ ...hypothesis, holds: { ...holds, args } });
  if (IR.isApply(lesser, 'abs'))
    return [withSides(apply('negate', [greater]), lesser.args[0]), withSides(lesser.args[0], greater)];
  const root = rootOf(lesser);
  return root ? [withSides(root, apply('sqrt', [greater])), hypothesis] : [hypothesis];
}

/** Returns a formula whose square is a given product of squares. */
function rootOf(expr: Expr): Expr | undefined {
  if (expr.op === 'literal') return apply('sqrt', [expr]);
  if (IR.isApply(expr, 'power') && IR.isLiteral(expr.args[1], 2)) return expr.args[0];
  if (!IR.isApply(expr, 'multiply', 'divide')) return undefined;
  const args = expr.args.flatMap((factor) => rootOf(factor) ?? []);
  return args.length === 2 ? { ...expr, args } : undefined;
}

/** From `0 < eta <= c/L` follows `0 < c/L`. A symbol c without a lower limit needs this before its upper limit. */
function impliedLowerLimits(symbols: readonly string[], hypotheses: readonly Hypothesis[]): Map<string, Expr> {
  const implied = new Map<string, Expr>();
  const limitsOf = (symbol: string, side: Limit['side']): Limit[] =>
    [...hypotheses.filter(({ restricts }) => restricts === symbol).map(({ holds }) => holds), implied.get(symbol) ?? []]
      .flat()
      .flatMap((condition) => directLimit(condition, symbol) ?? [])
      .filter((limit) => limit.side === side && !IR.mentions(limit.value, COUNTER));
  for (const symbol of symbols.toReversed()) {
    const [lower] = limitsOf(symbol, 'lower');
    for (const upper of lower ? limitsOf(symbol, 'upper') : []) {
      const other = symbols.findLast(
        (earlier) => usesSymbol(upper.value, earlier) && limitsOf(earlier, 'lower').length === 0,
      );
      if (other) implied.set(other, apply(lower.isStrict || upper.isStrict ? '<' : '<=', [lower.value, upper.value]));
    }
  }
  return implied;
}

function addParameter(symbol: string, sort: Sort, conditions: readonly Expr[], result: NumericalHypotheses): void {
  const limitIn = (condition: Expr): Limit | undefined =>
    IR.mentions(condition, COUNTER) ? undefined : directLimit(condition, symbol);
  const limits = conditions.flatMap((condition) => limitIn(condition) ?? []);
  if (sort.kind === 'choice') {
    if (sort.isRounded)
      reject(`a value of ${symbol} is not a short decimal; give ${symbol} an interval or a single value`);
    limits.push({ side: 'lower', value: literal(minOf(sort.values)), isStrict: false });
    limits.push({ side: 'upper', value: literal(maxOf(sort.values)), isStrict: false });
  }
  const lower = joined(limits, 'lower');
  const upper = joined(limits, 'upper');
  const strict = limits.filter(({ side, isStrict }) => isStrict && !(side === 'lower' ? lower : upper)!.isStrict);
  for (const { side, value, isStrict } of [lower ?? [], upper ?? [], strict].flat()) {
    const sides = side === 'lower' ? [value, symbolNamed(symbol)] : [symbolNamed(symbol), value];
    result.hypotheses.push(apply(isStrict ? '<' : '<=', sides));
  }
  append(
    result.hypotheses,
    conditions.filter((condition) => !limitIn(condition)),
  );
  const integers = sort.kind === 'integer' ? integersBetween(lower, upper) : undefined;
  const values = sort.kind === 'choice' ? sort.values : integers;
  if (values) result.choices.set(symbol, values);
  if (sort.kind === 'integer' || values?.every(Number.isInteger)) result.integers.add(symbol);
}

/** Returns one limit that all limits on a side imply. Imposing them one after the other could forget the first. */
function joined(limits: readonly Limit[], side: Limit['side']): Limit | undefined {
  const own = limits.filter((limit) => limit.side === side);
  if (own.every(({ value }) => IR.isSame(value, own[0].value))) return own.find(({ isStrict }) => isStrict) ?? own[0];
  const values = own.map(({ value }) => value);
  return {
    side,
    value: apply(side === 'lower' ? 'max' : 'min', values),
    isStrict: own.every(({ isStrict }) => isStrict),
  };
}

function boundsPoints(condition: Expr, symbol: string): boolean {
  const limit = IR.isApply(condition, '<', '<=') ? directLimit(condition, symbol) : undefined;
  return limit?.side === 'lower' && IR.contains(limit.value, (part) => !IR.isScalar(part));
}

/** A bound on a distance or a gap is not negative. */
function signOfBound(bound: Expr, symbol: string): Expr[] {
  const isStart = (part: Expr): boolean => isUseOf(part, 'D') || isUseOf(part, 'Delta');
  const value = IR.rewrite(bound.args[0], (part) => (isStart(part) ? apply('abs', [part]) : undefined));
  const signs = { convex: new Set<string>(), positive: new Set<string>(), statements: [] };
  return isNonNegative(value, signs) ? [{ ...bound, args: [literal(0), symbolNamed(symbol)] }] : [];
}

function integersBetween(lower: Limit | undefined, upper: Limit | undefined): number[] | undefined {
  if (!lower || !upper) return undefined;
  const low = numeralValue(lower.value) + Number(lower.isStrict);
  const high = numeralValue(upper.value) - Number(upper.isStrict);
  const isSmall = Number.isInteger(low) && Number.isInteger(high) && low <= high && high - low < 100;
  return isSmall ? Array.from({ length: high - low + 1 }, (_, i) => low + i) : undefined;
}
