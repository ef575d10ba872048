/** Prints the hypotheses of a statement. A lower and an upper limit of one symbol are joined to an interval. */

import { NOW, reference } from '../ir/build.ts';
import { directLimit, type Limit, trendOf } from '../ir/inequalities.ts';
import type { Expr } from '../ir/nodes.ts';
import type { Hypotheses, Hypothesis, Sort } from '../ir/statement.ts';
import { userName } from '../ir/symbols.ts';
import { constantIndex, contains, isScalar } from '../ir/traverse.ts';

type Print = (expr: Expr) => string;

export function hypothesisText({ original, forAllIterations }: Hypothesis, print: Print, counter: string): string {
  if (!forAllIterations) return print(original);
  return `${print(original)} for all ${forAllIterations.when ? print(forAllIterations.when) : counter}`;
}

/** A symbol with the hypotheses that limit it. */
export interface Range {
  readonly symbol: string;
  readonly sort: Sort;
  readonly lower?: Limit;
  readonly upper?: Limit;
  readonly isNonincreasing: boolean;
}

export type GroupedHypothesis = Range | Hypothesis;

/** Returns texts such as 'eta in (0, 1/L]' and 'eta*beta <= 1'. */
export const statementTexts = (statement: Hypotheses, print: Print, counter: string): string[] =>
  groupHypotheses(statement).map((group) => groupText(group, print, counter));

/** Returns the range of each symbol, and then the other hypotheses. */
export function groupHypotheses({ symbols, hypotheses }: Hypotheses): GroupedHypothesis[] {
  const remaining = new Set(hypotheses);
  const take = (symbol: string, test: (condition: Expr) => boolean): Expr | undefined => {
    const isSequence = symbols.get(symbol)!.kind === 'sequence';
    const found = [...remaining].find(
      ({ restricts, forAllIterations, original }) =>
        restricts === symbol && (isSequence ? !forAllIterations?.when : !forAllIterations) && test(original),
    );
    if (found) remaining.delete(found);
    return found?.original;
  };
  const ranges = [...symbols].flatMap(([symbol, sort]): Range[] => {
    const isEnd = (limit: Limit | undefined): boolean =>
      limit !== undefined &&
      (takesIntegers(sort)
        ? (constantIndex(limit.value) ?? -1) >= 0
        : !contains(limit.value, (part) => !isScalar(part)));
    const takeLimit = (side: Limit['side']): Limit | undefined => {
      const condition = take(symbol, (candidate) => {
        const limit = directLimit(candidate, symbol);
        return limit?.side === side && isEnd(limit);
      });
      return condition && directLimit(condition, symbol);
    };
    const lower = takeLimit('lower');
    const upper = takeLimit('upper');
    const falls =
      sort.kind === 'sequence' && take(symbol, (condition) => trendOf(condition, symbol) === 'nonincreasing');
    const isIntroducedLater = [...remaining].some(
      ({ original, restricts }) => restricts === symbol && directLimit(original, symbol)?.side === 'lower',
    );
    if (!lower && !upper && sort.kind === 'real' && isIntroducedLater) return [];
    return [{ symbol, sort, lower, upper, isNonincreasing: Boolean(falls) }];
  });
  return [...ranges, ...remaining];
}

export function groupText(group: GroupedHypothesis, print: Print, counter: string): string {
  if (!('sort' in group)) return hypothesisText(group, print, counter);
  const { symbol, sort, lower, upper, isNonincreasing } = group;
  const range = takesIntegers(sort) ? integerRange(lower, upper) : intervalText(lower, upper, print);
  switch (sort.kind) {
    case 'sequence':
      return `${print(reference(sort.variable, [NOW]))} any ${isNonincreasing ? 'nonincreasing ' : ''}sequence in ${range}`;
    case 'array':
      return `${userName(symbol)} in ${range}^(${sort.sizes.join(' x ')})`;
    case 'choice':
      return `${userName(symbol)} in {${sort.values.join(', ')}}`;
    case 'defined':
      return `${userName(symbol)} = ${print(sort.value)}`;
    default:
      return `${userName(symbol)} in ${range}`;
  }
}

export const takesIntegers = (sort: Sort): boolean =>
  sort.kind === 'integer' || (sort.kind === 'sequence' && sort.isInteger);

export function intervalText(lower: Limit | undefined, upper: Limit | undefined, print: Print): string {
  const end = ({ value }: Limit): string => (value.op === 'if' ? `(${print(value)})` : print(value));
  const from = lower ? `${lower.isStrict ? '(' : '['}${end(lower)}` : '(-inf';
  const to = upper ? `${end(upper)}${upper.isStrict ? ')' : ']'}` : 'inf)';
  return `${from}, ${to}`;
}

function integerRange(lower: Limit | undefined, upper: Limit | undefined): string {
  const from = lower ? constantIndex(lower.value)! + Number(lower.isStrict) : '-inf';
  const to = upper ? constantIndex(upper.value)! - Number(upper.isStrict) : 'inf';
  return `${from}..${to}`;
}
