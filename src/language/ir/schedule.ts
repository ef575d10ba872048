/** Moves a claim in time, so that everything it refers to exists after k iterations. */

import { maxOf } from '../../common/arrays.ts';
import { fail, spanText } from '../syntax/source.ts';
import { apply, COUNTER, conjunction, HORIZON, literal, NOW, reference } from './build.ts';
import type { Expr, Reference } from './nodes.ts';
import { availableAfter, earliestUses, isOfRun } from './time.ts';
import {
  conjuncts,
  constantIndex,
  foldOffsets,
  isApply,
  isLiteral,
  isSame,
  isVariable,
  offsetFrom,
  plus,
  references,
  rewrite,
  substitute,
  timeOf,
} from './traverse.ts';

export interface Schedule {
  /** Moves one part of the claim. */
  move(expr: Expr): Expr;
  /** The first k at which all values exist. */
  readonly first: number;
  /** The number of iterations by which the claim was moved back. */
  readonly lead?: number;
  /** `k = T` for a claim about the last iteration. */
  readonly atHorizon?: Expr;
}

/**
 * `V+ <= V` becomes `V <= V-` from k = 1, and `f(x_T)` becomes `f(x_k)` at k = T.
 *
 * @param parts - The sides and the condition of the claim, without definitions.
 * @param isAnytime - Tests whether the run is the same for every horizon. Then a claim may go beyond it, as x_{T+1}
 *   does.
 * @throws {@link FormulaError} if no iteration has all the values.
 */
export function scheduleOf(parts: readonly Expr[], isAnytime: () => boolean, leastHorizon = 1): Schedule {
  const all = conjunction(parts)!;
  const { offset, earliest, horizonOffset, fixed, unbounded } = availableAfter(all);
  if (unbounded)
    fail(
      unbounded.span,
      `the iteration of "${spanText(unbounded.span)}" is not supported`,
      'An iteration is a number, or k or T plus a number.',
    );
  // One iteration before the start is the initial value by convention. Anything earlier does not exist.
  const first = Math.max(
    fixed,
    Math.max(offset, 0) + Math.max(earliest < -1 ? -earliest : 0, firstWithTerms(all), firstComputed(all)),
  );
  if (horizonOffset === -Infinity)
    return offset > 0
      ? { first, lead: offset, move: (expr) => substitute(expr, COUNTER, plus(NOW, -offset)) }
      : { first, move: (expr) => expr };
  const culprit = parts.find((part) => availableAfter(part).horizonOffset === horizonOffset)!;
  if (horizonOffset > 0 && !isAnytime())
    fail(
      culprit.span,
      'this needs more iterations than the horizon',
      'The last iterate is x_T, and sums of gradients end at T - 1. If your source counts from 1, add notation: { first: 1 }.',
    );
  const isAboutEvery =
    parts.slice(0, 2).some(usesCounter) || references(all).some((use) => isOfRun(use) && usesCounter(use));
  if (isAboutEvery)
    fail(
      culprit.span,
      'a claim can be about the last iteration or about every iteration, but not about both',
      'Write T everywhere, or k everywhere.',
    );
  if (horizonOffset > 0)
    return {
      first: Math.max(first, horizonOffset + leastHorizon),
      move: (expr) => substitute(expr, HORIZON, plus(NOW, -horizonOffset)),
    };
  return { first, move: (expr) => atCounter(withMeanPoints(expr)), atHorizon: apply('=', [NOW, reference(HORIZON)]) };
}

/** A parameter of the method carries the counter also if it is constant. */
const usesCounter = (expr: Expr): boolean =>
  isVariable(expr, COUNTER) ||
  (!(expr.op === 'variable' && expr.variable.role === 'schedule') && expr.args.some(usesCounter));

/** Returns the first k at which the method has computed each term of a sequence that has no initial value. */
function firstComputed(expr: Expr): number {
  if (expr.op === 'if') return 0;
  const offset = expr.op === 'variable' && expr.variable.lacksStart ? offsetFrom(timeOf(expr)!, COUNTER) : undefined;
  return Math.max(offset === undefined ? 0 : 1 - offset, maxOf(expr.args.map(firstComputed)));
}

/**
 * Returns the first k at which no sum reaches back before the start, and every mean, minimum and maximum has a term.
 */
function firstWithTerms(expr: Expr): number {
  // A conditional can treat the first iterations separately.
  const inner = expr.op === 'if' ? 0 : Math.max(0, maxOf(expr.args.map(firstWithTerms)));
  if (expr.op !== 'reduce') return inner;
  const lags = earliestUses(expr).map(({ time }) => -(offsetFrom(time, COUNTER) ?? 0));
  // A lag of 1 gives the initial value by convention.
  const withValues = Math.max(inner, maxOf(lags.filter((lag) => lag > 1)));
  if (expr.index.sort !== 'iteration') return withValues;
  const [from, to] = expr.args;
  const start = constantIndex(from);
  const end = offsetFrom(to, COUNTER);
  const needsTerm = expr.by !== 'sum' && expr.by !== 'prod' && expr.by !== 'all';
  const nonempty = needsTerm && start !== undefined && end !== undefined ? start - end : 0;
  return Math.max(withValues, nonempty, -(offsetFrom(from, COUNTER) ?? 0));
}

/**
 * Returns the conditions under which windows such as `sum_{j=k-m}^{k}`, whose length is a parameter, lie within the
 * run.
 */
export function windowConditions(expr: Expr): Expr[] {
  if (expr.op === 'if') return [];
  if (expr.op !== 'reduce') return expr.args.flatMap(windowConditions);
  const isParameter = ({ variable }: Reference): boolean => variable.role === 'parameter' && variable !== HORIZON;
  const [start] = earliestUses(expr).filter(({ time }) => references(time).some(isParameter));
  return start ? [apply('>=', [start.time, literal(0)])] : [];
}

/** Writes a point `1/T*sum_{t<T} x_t` as a mean. Before the horizon, its weights would not add up to 1. */
const withMeanPoints = (expr: Expr): Expr =>
  rewrite(expr, (part) => (part.type.kind === 'vector' ? asMean(part) : undefined));

/** Recognizes a sum that is divided by its number of terms. */
export function asMean(part: Expr): Expr | undefined {
  const [a, b] = part.args;
  const isScaled = isApply(part, 'multiply') && isApply(a, 'divide', 'divideOrZero') && isLiteral(a.args[0], 1);
  const [sum, count] = isScaled ? [b, a.args[1]] : isApply(part, 'divide', 'divideOrZero') ? [a, b] : [];
  if (sum?.op !== 'reduce' || sum.by !== 'sum') return undefined;
  const first = constantIndex(sum.args[0]);
  const isMean = first !== undefined && isSame(plus(sum.args[1], 1 - first), foldOffsets(count!));
  return isMean ? { ...sum, by: 'mean', span: part.span } : undefined;
}

/** Replaces the horizon by the counter in iterations and in the limits of sums. */
const atCounter = (expr: Expr): Expr =>
  rewrite(expr, (part) => {
    const count =
      part.op === 'reduce'
        ? 2
        : part.op === 'variable' || (part.op === 'oracle' && part.of?.role === 'loss')
          ? part.args.length
          : 0;
    const from = part.op === 'oracle' ? 1 : 0;
    return count === 0
      ? undefined
      : { ...part, args: part.args.map((arg, i) => (i >= from && i < count ? substitute(arg, HORIZON, NOW) : arg)) };
  });

/** Returns the condition `k >= first`. */
export const fromIteration = (first: number): Expr => apply('>=', [NOW, literal(first)]);

/** Returns the largest c such that a condition includes `k >= c`, or 0. */
export const firstAllowedBy = (condition: Expr): number =>
  Math.max(
    0,
    maxOf(
      conjuncts(condition).map((conjunct) =>
        isApply(conjunct, '>=') && isVariable(conjunct.args[0], COUNTER) ? (constantIndex(conjunct.args[1]) ?? 0) : 0,
      ),
    ),
  );
