/** Type-checks the conditions of a theorem, adds the default signs, and orders the free symbols. */

import { apply, COUNTER, conjunction, literal, NOW, reference, SCALAR, variable } from '../../../language/ir/build.ts';
import { asInequality, directLimit, isBareSymbol, usesSymbol } from '../../../language/ir/inequalities.ts';
import type { Intervals } from '../../../language/ir/intervals.ts';
import type { Expr, Variable } from '../../../language/ir/nodes.ts';
import { fromIteration } from '../../../language/ir/schedule.ts';
import type { Hypotheses, Hypothesis, Sort } from '../../../language/ir/statement.ts';
import { isOfRun, lagOfDefinitions } from '../../../language/ir/time.ts';
import { hasTime, isApply, isLiteral, isSame, isScalar, mentions, references } from '../../../language/ir/traverse.ts';
import type { Node } from '../../../language/syntax/ast.ts';
import { fail } from '../../../language/syntax/source.ts';
import type { DefaultId } from '../fields/defaults.ts';
import type { FreeSymbol, WrittenCondition } from '../fields/theoremSpec.ts';
import { positiveByDefault } from './defaultSigns.ts';

/** A free symbol with its variable. */
export interface CheckedSymbol extends FreeSymbol {
  readonly variable: Variable;
  /** Whether it belongs to the data or to the theorem's own function, and so has its value before all others. */
  readonly isOfInstance: boolean;
}

export interface StatementSetting {
  readonly check: (node: Node) => Expr;
  readonly expand: (expr: Expr) => Expr;
  /** Tests for a condition that is decided in a run, so that it restricts the claims. */
  readonly selectsRuns?: (condition: Expr) => boolean;
  /** The ranges of the symbols that are not free. */
  readonly intervals: Intervals;
}

/** Tests for a condition such as `k >= 3`, which selects the iterations that the claims are about. */
export const selectsIterations = (condition: Expr): boolean =>
  mentions(condition, COUNTER) && !references(condition).some((use) => isOfRun(use) && mentions(use, COUNTER));

/**
 * Returns the statement about the free symbols, and the conditions that restrict the claims instead.
 *
 * @throws {@link FormulaError} if a condition has no meaning.
 */
export function checkConditions(
  symbols: readonly CheckedSymbol[],
  conditions: readonly WrittenCondition[],
  setting: StatementSetting,
): { statement: Hypotheses; ofClaims: Expr[]; defaults: { id: DefaultId; holds: Expr }[] } {
  const checked = withoutRepeats(conditions.map((condition) => checkCondition(condition, setting)));
  const isOfClaims = ({ holds, forAllIterations }: Hypothesis): boolean =>
    !forAllIterations && (selectsIterations(holds) || setting.selectsRuns?.(holds) === true);
  const { hypotheses, signs } = withDefaults(symbols, checked, setting.intervals);
  const stepLimits = checked.filter(({ origin }) => origin === 'default');
  return {
    statement: inOrder(
      symbols,
      hypotheses.filter((hypothesis) => !isOfClaims(hypothesis)),
    ),
    ofClaims: checked.filter(isOfClaims).map(({ holds }) => holds),
    defaults: [
      ...signs.map((holds) => ({ id: 'sign' as const, holds })),
      ...stepLimits.map(({ original }) => ({ id: 'asked step size' as const, holds: original })),
    ],
  };
}

function checkCondition(
  { node, forAllIterations, isDefault }: WrittenCondition,
  { check, expand }: StatementSetting,
): Hypothesis {
  const original = withNumeralLast(overAllEntries(check(node)));
  const holds = expand(original);
  const origin = isDefault ? 'default' : node.span;
  // The η of `η <= 1/L` stands for every term if η is an arbitrary sequence.
  const hasTerm = references(holds).some(({ variable: of }) => of.role === 'definition' && hasTime(of));
  if (!(forAllIterations || hasTerm) || !mentions(holds, COUNTER)) return { holds, original, origin };
  // `η_k <= η_{k-1}` is about the iterations in which both terms exist.
  const lag = lagOfDefinitions(original);
  const range = (forAllIterations ?? []).map((limit) => expand(check(limit)));
  const when = conjunction([...range, lag > 0 ? fromIteration(lag) : undefined]);
  return { holds, original, origin, forAllIterations: { when } };
}

/** Writes `3 <= k` as `k >= 3`. */
function withNumeralLast(condition: Expr): Expr {
  const [lesser, greater] = condition.args;
  if (!isApply(condition, '<', '<=') || lesser.op !== 'literal') return condition;
  return { ...condition, primitive: condition.primitive === '<' ? '>' : '>=', args: [greater, lesser] };
}

/** An inequality between vectors holds in every entry. */
function overAllEntries(condition: Expr): Expr {
  const { type, span } = condition;
  if (isScalar(condition)) return condition;
  if (type.kind !== 'vector' || !asInequality(condition))
    return fail(
      span,
      'this condition defines no new symbol, and does not compare numbers',
      'Write it with a norm, or for each entry.',
    );
  const index = variable('i', 'index', { isInteger: true, sort: 'component' });
  const entry = (side: Expr): Expr => {
    if (side.op === 'fill') return side.args[0];
    return isScalar(side) ? side : { op: 'entry', args: [side, reference(index)], type: SCALAR, span };
  };
  const body = { ...condition, type: SCALAR, args: condition.args.map(entry) };
  return { op: 'reduce', by: 'all', index, args: [literal(1), type.size, body], type: SCALAR, span };
}

const withoutRepeats = (hypotheses: readonly Hypothesis[]): Hypothesis[] =>
  hypotheses.filter(
    ({ holds, forAllIterations }, i) =>
      forAllIterations ||
      !hypotheses.slice(0, i).some((other) => !other.forAllIterations && isSame(other.holds, holds)),
  );

function withDefaults(
  symbols: readonly CheckedSymbol[],
  hypotheses: readonly Hypothesis[],
  intervals: Intervals,
): { hypotheses: Hypothesis[]; signs: Expr[] } {
  const keys = (isSigned: boolean): string[] =>
    symbols.filter((symbol) => Boolean(symbol.isSigned) === isSigned).map((symbol) => symbol.variable.symbol);
  const radiusIn = ({ holds }: Hypothesis): string | undefined =>
    keys(false).find((symbol) => isSquaredRadius(holds, symbol));
  const conditions = hypotheses.filter((hypothesis) => !radiusIn(hypothesis)).map(({ holds }) => holds);
  const positive = positiveByDefault(keys(false), keys(true), conditions, intervals);
  const isNonNegative = (symbol: string): boolean =>
    positive.includes(symbol) ||
    conditions
      .map((condition) => directLimit(condition, symbol))
      .some((limit) => limit?.side === 'lower' && limit.value.op === 'literal');
  // The default for a radius is R >= 0, under which `|v|^2 <= R^2` is `|v| <= R`.
  const radii = hypotheses.flatMap((hypothesis) => radiusIn(hypothesis) ?? []).filter(isNonNegative);
  const withoutSquares = (hypothesis: Hypothesis): Hypothesis => {
    if (!radii.includes(radiusIn(hypothesis)!)) return hypothesis;
    const holds = { ...hypothesis.holds, args: hypothesis.holds.args.map((square) => square.args[0]) };
    return { ...hypothesis, holds, original: holds };
  };
  const hasLowerLimit = (symbol: string): boolean =>
    conditions.some((condition) => directLimit(condition, symbol)?.side === 'lower');
  const defaults = symbols
    .filter(({ isInteger, variable: { symbol } }) =>
      isInteger ? !hasLowerLimit(symbol) : positive.includes(symbol) && !radii.includes(symbol),
    )
    .map(defaultSign);
  const ofRadii = symbols
    .filter(({ variable: { symbol } }) => radii.includes(symbol) && positive.includes(symbol))
    .map((radius) => apply('>=', [reference(radius.variable), literal(0)]));
  return {
    hypotheses: [...defaults, ...hypotheses.map(withoutSquares)],
    signs: [...defaults.map(({ holds }) => holds), ...ofRadii],
  };
}

function isSquaredRadius(condition: Expr, symbol: string): boolean {
  const areSquares =
    isApply(condition, '<', '<=') &&
    condition.args.every((side) => isApply(side, 'power') && isLiteral(side.args[1], 2));
  return areSquares && condition.args[0].args[0].op === 'norm' && isBareSymbol(condition.args[1].args[0], symbol);
}

function defaultSign({ variable: of, isInteger }: CheckedSymbol): Hypothesis {
  const term = reference(of, hasTime(of) ? [NOW] : []);
  const holds = isInteger ? apply('>=', [term, literal(1)]) : apply('>', [term, literal(0)]);
  return { holds, original: holds, origin: 'default', ...(hasTime(of) && { forAllIterations: {} }) };
}

/** Puts each symbol after those that its limits use, and each hypothesis with the last of its symbols. */
function inOrder(symbols: readonly CheckedSymbol[], hypotheses: readonly Hypothesis[]): Hypotheses {
  const symbolsIn = (expr: Expr): CheckedSymbol[] =>
    references(expr).flatMap((use) => symbols.filter((symbol) => usesSymbol(use, symbol.variable.symbol)));
  const limitedBy = ({ holds }: Hypothesis): CheckedSymbol | undefined =>
    symbolsIn(holds).find((symbol) => directLimit(holds, symbol.variable.symbol)) ?? symbolsIn(holds)[0];
  const visited = new Set<CheckedSymbol>();
  const visit = (symbol: CheckedSymbol): CheckedSymbol[] => {
    if (visited.has(symbol)) return [];
    visited.add(symbol);
    const own = hypotheses.filter((hypothesis) => limitedBy(hypothesis) === symbol);
    return [...own.flatMap(({ holds }) => symbolsIn(holds)).flatMap(visit), symbol];
  };
  const ordered = symbols.flatMap(visit).sort((a, b) => stageOf(a) - stageOf(b));
  const assigned = hypotheses.map((hypothesis) => {
    const position = ordered.findLastIndex((symbol) => symbolsIn(hypothesis.holds).includes(symbol));
    const restricts = ordered[position]?.variable.symbol;
    const isLower = restricts !== undefined && directLimit(hypothesis.holds, restricts)?.side === 'lower';
    return {
      hypothesis: { ...hypothesis, restricts },
      rank: position < 0 ? 2 * ordered.length : 2 * position - Number(isLower),
    };
  });
  return {
    symbols: new Map(ordered.map((symbol) => [symbol.variable.symbol, sortOf(symbol)])),
    hypotheses: assigned.sort((a, b) => a.rank - b.rank).map(({ hypothesis }) => hypothesis),
  };
}

function stageOf({ isOfInstance, isInteger, isSequence }: CheckedSymbol): number {
  if (isSequence) return 3;
  if (isOfInstance) return 0;
  return isInteger ? 1 : 2;
}

function sortOf({ variable: of, sizes, isSequence, isInteger = false }: CheckedSymbol): Sort {
  if (sizes) return { kind: 'array', sizes };
  if (isSequence) return { kind: 'sequence', variable: of, isInteger };
  return { kind: isInteger ? 'integer' : 'real' };
}
