/** Moves a claim in time, so that everything it refers to exists after k iterations. */

import { fail, spanText } from '../syntax/source.js';
import { apply, COUNTER, conjunction, HORIZON, literal, NOW, reference } from './build.js';
import type { Expr } from './nodes.js';
import { availableAfter, isOfRun } from './time.js';
import { mentions, plus, references, rewrite, substitute, timeOf } from './traverse.js';

export interface Schedule {
  /** Moves one part of the claim. */
  move(expr: Expr): Expr;
  /** The first k at which all values exist. */
  readonly first: number;
  /** `k = T` for a claim about the last iteration. */
  readonly atHorizon?: Expr;
}

/**
 * `V+ <= V` becomes `V <= V-` from k = 1, and `f(x_T)` becomes `f(x_k)` at k = T.
 *
 * @param parts - The sides and the condition of the claim, without definitions.
 * @throws {@link FormulaError} if no iteration has all the values.
 */
export function scheduleOf(parts: readonly Expr[]): Schedule {
  const whole = conjunction(parts)!;
  const { offset, earliest, horizonOffset, fixed, unbounded } = availableAfter(whole);
  if (unbounded)
    fail(
      unbounded.span,
      `the iteration of "${spanText(unbounded.span)}" is not supported`,
      'An iteration is a number, or k or T plus a number.',
    );
  // One iteration before the start is the initial value by convention. Anything earlier does not exist.
  const first = Math.max(fixed, Math.max(offset, 0) + (earliest < -1 ? -earliest : 0));
  if (horizonOffset === -Infinity)
    return { first, move: (expr) => (offset > 0 ? substitute(expr, COUNTER, plus(NOW, -offset)) : expr) };
  const culprit = parts.find((part) => availableAfter(part).horizonOffset === horizonOffset)!;
  if (horizonOffset > 0)
    fail(
      culprit.span,
      'this needs more iterations than the horizon',
      'The last iterate is x_T, and sums of gradients end at T - 1. If your source counts from 1, add notation: { first: 1 }.',
    );
  if (references(whole).some((use) => isOfRun(use) && mentions(timeOf(use)!, COUNTER)))
    fail(
      culprit.span,
      'a claim can be about the last iteration or about every iteration, but not about both',
      'Write T in all subscripts, or k in all of them.',
    );
  return { first, move: atCounter, atHorizon: apply('=', [NOW, reference(HORIZON)]) };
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
