/**
 * Lists the numbers of the reference in a comparison of iterates, each with a way to change it.
 *
 * The rule `x+ = x - eta*0.1^floor(k/50)*g(x)` with `set: { eta: 0.01 }` has three: eta, 0.1 and 50. The last two have
 * no effect in the first 30 iterations, so plain SGD would match it there.
 */

import { formatValue, InstanceError } from '../../common/errors.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { allStatements, expressionsOf, subexpressions } from '../../language/ir/traverse.ts';
import { type Span, spanText } from '../../language/syntax/source.ts';
import type { Reference } from './referenceRun.ts';

export interface ReferenceNumber {
  /** Its symbol, or a description such as 'the number 50 in the update rule'. */
  readonly name: string;
  /** Its symbol or its value, by which the option `safeguards` names it. */
  readonly key: string | number;
  /**
   * Set if a match must depend on this number: how to give it an effect. A built-in method has safeguards, which a
   * correct run never meets.
   */
  readonly advice?: string;
  /** @throws {@link BoundlabError} if the method does not allow this multiple of the number. */
  times(factor: number): Reference;
}

const ADVICE = {
  ofRule:
    'If it acts later, raise the option steps. If it is a safeguard, list it in the option safeguards. ' +
    'Otherwise give it a value that matters, in the method and in your solver.',
  ofWeightDecay: 'Compare with a larger weight decay, such as 0.1, in the method and in your solver.',
};

/** The built-in methods have this name for their weight decay. */
const WEIGHT_DECAY = 'lambda';

/** Lists the nonzero values of the parameters, and the numbers in the user's formulas and update rule. */
export function listNumbers(reference: Reference): ReferenceNumber[] {
  const { values, set, theorem, isOwn, withValue } = reference;
  const method = theorem?.method;
  const ofValues = Object.entries(values).flatMap(([name, value]): ReferenceNumber[] => {
    const advice = isOwn ? ADVICE.ofRule : name === WEIGHT_DECAY ? ADVICE.ofWeightDecay : undefined;
    if (typeof value === 'number')
      return value === 0 ? [] : [{ name, key: name, advice, times: (c) => withValue(name, c * value) }];
    if (!(name in set)) return [];
    return numeralsIn([theorem!.parse(value)]).map((span) => ({
      name: `the number ${spanText(span)} in ${name}`,
      key: Number(spanText(span)),
      advice: ADVICE.ofRule,
      times: (factor) => withValue(name, scaled(span, factor)),
    }));
  });
  const rule = isOwn ? (method?.rule ?? '') : '';
  const formulas = allStatements(method?.checked?.statements ?? []).flatMap(expressionsOf);
  const ofRule = numeralsIn(formulas)
    .filter(({ source }) => rule.includes(source.text))
    .map(
      (span): ReferenceNumber => ({
        name: `the number ${spanText(span)} in the update rule`,
        key: Number(spanText(span)),
        advice: ADVICE.ofRule,
        times: (factor) => reference.withRule!(rule.replace(span.source.text, () => scaled(span, factor))),
      }),
    );
  return [...ofValues, ...ofRule];
}

/** @throws {@link InstanceError} if a safeguard is none of the numbers. */
export function withoutSafeguards(
  numbers: readonly ReferenceNumber[],
  safeguards: readonly ReferenceNumber['key'][] = [],
): ReferenceNumber[] {
  const keys = new Set(numbers.map(({ key }) => key));
  const unknown = safeguards.find((key) => !keys.has(key));
  if (unknown === undefined) return numbers.filter(({ key }) => !safeguards.includes(key));
  throw new InstanceError({
    where: 'safeguards',
    problem: `the comparison does not test the effect of ${formatValue(unknown)}`,
    advice: `It tests: ${[...keys].join(', ') || 'nothing'}.`,
  });
}

/** Returns the places of the nonzero numbers that were written, and not added by the reader. */
const numeralsIn = (formulas: readonly Expr[]): Span[] =>
  formulas
    .flatMap((formula) => subexpressions(formula))
    .filter(
      (part) =>
        part.op === 'literal' && Number(part.digits) !== 0 && Number(spanText(part.span)) === Number(part.digits),
    )
    .map(({ span }) => span);

/** Returns the text around a number, with a multiple in its place. */
const scaled = (span: Span, factor: number): string =>
  `${span.source.text.slice(0, span.from)}(${factor * Number(spanText(span))})${span.source.text.slice(span.to)}`;
