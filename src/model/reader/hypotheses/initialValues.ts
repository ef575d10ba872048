/** Lists the initial values that a theorem leaves to a default. A hypothesis or a claim may mention none of them. */

import { minOf } from '../../../common/arrays.ts';
import type { CheckedClaim } from '../../../language/check/claim.ts';
import { COMPONENT } from '../../../language/check/condition.ts';
import { splitIndexSuffix } from '../../../language/check/references.ts';
import { type EarlierValue, earlierValueOf } from '../../../language/check/shorthands.ts';
import { offsetOf, scriptsOf } from '../../../language/check/targets.ts';
import { unchained } from '../../../language/check/terms.ts';
import { COUNTER, literal, reference } from '../../../language/ir/build.ts';
import type { Expr, Reference, Statement, UpdateRule, Variable } from '../../../language/ir/nodes.ts';
import { firstAllowedBy } from '../../../language/ir/schedule.ts';
import { earliestUses } from '../../../language/ir/time.ts';
import {
  allStatements,
  constantIndex,
  expressionsOf,
  isInitial,
  offsetFrom,
  references,
  shiftOf,
  subexpressions,
  targetsOf,
  timeOf,
} from '../../../language/ir/traverse.ts';
import type { TextPrinter } from '../../../language/print/text.ts';
import { allNodes, type Node, type StatementNode } from '../../../language/syntax/ast.ts';
import { adding, fail, spanText } from '../../../language/syntax/source.ts';
import type { Default, InitialTerm } from '../fields/defaults.ts';

interface ImpliedStart extends Default {
  readonly statement: Statement;
}

/**
 * Returns the initial values that an update rule leaves out, and the values before the start that it or a claim uses.
 *
 * @param written - The lines of the method as they were written. Those such as `x_{-1} = x_0` are then left out.
 * @throws {@link FormulaError} if such a line is about a value that the method computes.
 */
export function impliedStarts(
  rule: UpdateRule,
  claims: readonly CheckedClaim[],
  printer: TextPrinter,
  written: readonly StatementNode[] = [],
): ImpliedStart[] {
  const { statements, variables, iterate, notation } = rule;
  const all = allStatements(statements);
  const initialized = all
    .filter(isInitial)
    .flatMap(targetsOf)
    .map(({ variable }) => variable);
  const uses = [
    ...all.flatMap(expressionsOf).flatMap((expr) => firstUses(expr, 0)),
    ...claims.flatMap(firstUsesOfClaim),
  ];
  const stated = written.flatMap(unchained).flatMap((line) => earlierValueOf(line) ?? []);

  // A claim skips the missing start of a sequence, unless it names that term, as a sum from 0 does.
  const isSkipped = (state: Variable): boolean =>
    state.lacksStart === true &&
    !uses.some(
      ({ use, time }) => use.variable === state && time <= 0 && offsetFrom(timeOf(use)!, COUNTER) === undefined,
    );

  const startsOf = (state: Variable): ImpliedStart[] => {
    if (isSkipped(state)) return [];
    const first = notation.first - shiftOf(state);
    const own = stated.filter(({ name, isFamily }) => name === state.name && isFamily === state.axes.length > 1);
    for (const line of own) expectBeforeStart(line, first);
    const termAt = (index: number): Reference =>
      reference(state, [...(state.axes.length > 1 ? [reference(COMPONENT)] : []), literal(index - first)]);
    const line = (index: number, value: Expr, text = printer.expression(value)): ImpliedStart => ({
      id: 'initial value',
      text: `${printer.term(state, index)} = ${text}`,
      statement: { kind: 'assign', target: termAt(index), value },
      term: { name: state.name, indices: state.axes.length > 1 ? [undefined, index] : [index] },
    });
    const lines: ImpliedStart[] = [];
    if (state !== iterate && !initialized.includes(state))
      lines.push(line(first, state.isPosition ? reference(iterate, [literal(0)]) : literal(0)));
    const earliest = first + Math.min(0, minOf(uses.flatMap(({ use, time }) => (use.variable === state ? time : []))));
    for (let index = first - 1; index >= earliest; index--)
      if (!own.some((earlier) => earlier.index === index))
        lines.push(line(index, termAt(index + 1), printer.term(state, index + 1)));
    return lines;
  };
  return variables.filter(({ role }) => role === 'state').flatMap(startsOf);
}

function expectBeforeStart({ name, index, span }: EarlierValue, first: number): void {
  if (index >= first)
    fail(
      span,
      `the method computes ${name}_{${index + 1}}, so this line gives no initial value`,
      `The initial value has the index ${first}.`,
    );
}

interface FirstUse {
  readonly use: Reference;
  /** The earliest iteration that it reads. The start is 0. */
  readonly time: number;
}

/** @param from - The first value of the counter. */
function firstUses(expr: Expr, from: number): FirstUse[] {
  const direct = references(expr).map((use) => ({ use, time: timeOf(use) }));
  const inSums = subexpressions(expr).flatMap((part) => (part.op === 'reduce' ? earliestUses(part) : []));
  return [...direct, ...inSums].flatMap(({ use, time }) => {
    const earliest = time && (constantIndex(time) ?? from + (offsetFrom(time, COUNTER) ?? Infinity));
    return earliest === undefined ? [] : { use, time: earliest };
  });
}

/** A claim that needs a value before x_{-1} starts in a later iteration. */
function firstUsesOfClaim({ left, right, when }: CheckedClaim): FirstUse[] {
  const from = when ? firstAllowedBy(when) : 0;
  return [left, right, when ?? []]
    .flat()
    .flatMap((part) => firstUses(part, from))
    .filter(({ time }) => time >= -1);
}

/** Tests for y_0, y^0 and y0. */
function isTerm(node: Node, { name, indices }: InitialTerm): boolean {
  const use = scriptsOf(node);
  if (!use || use.head.mark) return false;
  const suffixed = splitIndexSuffix(use.head.name);
  const numerals = use.scripts.map(offsetOf).map((index) => (index?.symbol ? undefined : index?.offset));
  const written = suffixed?.base === name ? [...numerals, Number(suffixed.suffix)] : numerals;
  return (
    [use.head.name, suffixed?.base].includes(name) &&
    written.length === indices.length &&
    indices.every((index, axis) => index === undefined || index === written[axis])
  );
}

/**
 * Making such a value arbitrary instead would refute a true theorem whose author left out y_0 = x_0.
 *
 * @param formulas - The hypotheses and the claims.
 * @throws {@link FormulaError} at an initial value that only a default determines.
 */
export function expectStartsStated(formulas: readonly Node[], defaults: readonly Default[]): void {
  const nodes = formulas.flatMap((formula) => allNodes(formula));
  for (const { term, text } of defaults) {
    const mention = term && nodes.find((node) => isTerm(node, term));
    if (mention)
      fail(
        mention.span,
        `the theorem mentions ${spanText(mention.span)}, but does not say what it is`,
        'A line of the method can give an initial value, and a vector that is assumed to be in ℝ^d starts anywhere.',
        adding('method', text),
        adding('where', `${spanText(mention.span)} ∈ ℝ^d`, 'if it is arbitrary'),
      );
  }
}
