/** Makes a method from the equations of a system, and measures from the quantities of its claims. */

import { lazyRecord } from '../../../common/lazy.ts';
import { COUNTER, HORIZON, literal, magnitude, NOW, reference } from '../../../language/ir/build.ts';
import type { Expr, Notation } from '../../../language/ir/nodes.ts';
import { mentions, offsetFrom, subexpressions, substitute } from '../../../language/ir/traverse.ts';
import { formulaText } from '../../../language/print/formula.ts';
import { latexOf } from '../../../language/print/latex.ts';
import type { Measure } from '../../definitions/measure.ts';
import type { Method } from '../../definitions/method.ts';
import type { Observer, RunView } from '../../definitions/methodContext.ts';
import type { DefiningLine } from '../../definitions/theorem.ts';
import { roundingErrorFrom } from '../../simulation/compile/rounding.ts';
import { hasValue, type Quantity, type SystemProgram, systemRun } from '../../simulation/dense/stepper.ts';
import type { SystemSpec } from './check.ts';
import { firstIterationOf, reachedBy } from './dependencies.ts';
import { libraryMeasureOf } from './iterate.ts';

/** The method has no parameters of its own, because the equations read those of the theorem. */
export function systemMethod(
  program: SystemProgram,
  lines: readonly DefiningLine[],
  { notation, title }: SystemSpec,
): Method {
  const print = (text: (expr: Expr) => string, drawn: string, chosen: string): string[] =>
    lines.map(({ target, value }) => {
      const relation = value.op !== 'draw' ? '=' : value.arbitrary ? chosen : drawn;
      return `${text(target)} ${relation} ${text(value)}`;
    });
  return {
    title: title ?? print((expr) => formulaText(expr, notation), '~', '∈').join('; '),
    latex: print((expr) => latexOf(expr, { notation }), '\\sim', '\\in').join(';\\; '),
    parameters: {},
    init: (context) => systemRun(program, context).startMethod(context),
  };
}

/** A part of a claim, as it is written and as a run evaluates it. */
export interface Observed {
  readonly symbol: string;
  readonly written: Expr;
  readonly quantity: Quantity;
}

export const quantityName = ({ written, quantity }: Observed, notation: Notation): string =>
  `${formulaText(written, notation)} ${quantity.isOfHorizon}`;

export function systemMeasure(program: SystemProgram, observed: Observed, notation: Notation): Measure {
  const { symbol, written, quantity } = observed;
  const name = quantityName(observed, notation);
  const start = (view: RunView): Observer => {
    const run = systemRun(program, view);
    const read = run.startMeasure(name, view);
    return { each: run.visit, read: (_, k) => read(k) };
  };
  const measure: Measure = {
    symbol,
    title: formulaText(written, notation),
    latex: latexOf(written, { notation }),
    dimension: '1',
    sameAs: quantity.from === 'horizon' ? undefined : libraryMeasureOf(quantity.expr, program.iterate),
    hasValue: (k, horizon) => hasValue(quantity, k, horizon),
    start,
  };
  const startSize = program.iterate ? magnitude(reference(program.start)) : literal(0);
  const derived = lazyRecord({ rounding: () => ({ ...quantity, expr: roundingErrorFrom(quantity.expr, startSize) }) });
  const startWithRounding = (view: RunView): Observer => ({
    ...start(view),
    rounding: systemRun(program, view).startRounding(derived.rounding, view),
  });
  // A claim with E_k[...] is usually one step of a proof, and often an equality. Without estimates of the rounding
  // errors, many of its comparisons would have to be repeated in high precision. Other claims get them only on request.
  return program.history
    ? { ...measure, startWithRounding }
    : { ...measure, startWithRoundingOnRequest: startWithRounding };
}

/**
 * Returns how a run evaluates a part of a claim. In a claim about the horizon, k replaces T, so that the quantity has a
 * curve and its sums continue from one iteration to the next.
 *
 * @param start - The index of the initial point.
 */
export function quantityOf(written: Expr, isOfHorizon: boolean, start: number): Quantity {
  if (isOfHorizon && !isAboutLastIterations(written)) return { expr: written, from: 'horizon', isOfHorizon };
  const expr = isOfHorizon && indicesWithHorizon([written]).length > 0 ? substitute(written, HORIZON, NOW) : written;
  const from = mentions(expr, COUNTER) ? firstIterationOf([expr], start) : Number.NEGATIVE_INFINITY;
  return { expr, from, isOfHorizon };
}

/** Tests whether the horizon selects iterations only as in x_{T-1}, and only in the expression itself. */
function isAboutLastIterations(expr: Expr): boolean {
  const own = indicesWithHorizon([expr]);
  const isOwnOffset = (index: Expr): boolean => own.includes(index) && offsetFrom(index, HORIZON) !== undefined;
  const parts = reachedBy(expr);
  const hasDrawnIteration = parts.some((part) => part.op === 'draw' && mentions(part, HORIZON));
  return !hasDrawnIteration && indicesWithHorizon(parts).every(isOwnOffset);
}

/** Returns the subscripts and the limits of sums that have the horizon. */
const indicesWithHorizon = (exprs: readonly Expr[]): Expr[] =>
  exprs
    .flatMap((expr) => subexpressions(expr))
    .flatMap((part) => (part.op === 'variable' ? part.args : part.op === 'reduce' ? part.args.slice(0, 2) : []))
    .filter((index) => mentions(index, HORIZON));
