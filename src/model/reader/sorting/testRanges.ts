/**
 * Checks the `testRanges` of a theorem against the hypotheses in its `parameters`.
 *
 * A hypothesis is the range for which the theorem is claimed, and may be unbounded, such as '(0, inf)'. A test range is
 * the bounded part of it that tests draw from. Both are called rules, as is a formula or a set of choices. The horizon
 * T is the number of iterations. A table is a Cartesian power such as '[0, 1]^(n x d)': `item` is the rule of one
 * entry, and `lengths` has n and d.
 */

import { DefinitionError } from '../../../common/errors.ts';
import { didYouMean } from '../../../common/suggestions.ts';
import { freeSymbols } from '../../../language/ir/formula.ts';
import { parseExpression } from '../../../language/syntax/parser.ts';
import { endValue, integerRange, numberOf, ruleOf, tableOf } from '../../definitions/parameterRules.ts';
import type { Rules } from '../fields/theoremSpec.ts';
import { checkNumbers } from '../formulas/scalars.ts';

/** The largest horizon that is tested if a theorem gives none. */
export const DEFAULT_HORIZON = 40;

/** Parses a range of horizons: '40', '1..40', '[1, 40]' or '2..inf'. */
export function parseHorizons(text: string | number, where: string): [number, number] {
  // Matches a range without an upper end: '2..inf' or '[2, inf)'.
  const [, low] = /^\s*\[?\s*(\d+)\s*(?:\.\.|,)\s*(?:inf|∞)\s*\)?\s*$/.exec(String(text)) ?? [];
  if (low) return [Number(low), Number.POSITIVE_INFINITY];
  const range = integerRange(String(text));
  if (range) return range;
  const expected = `a number of steps or a range such as '1..${DEFAULT_HORIZON}'`;
  throw new DefinitionError({ where, expected, received: JSON.stringify(text) });
}

/**
 * Returns the rules that tests draw from: the test range of a parameter if it has one, and otherwise its hypothesis.
 * An unbounded horizon without a test range is left out, and gets the default range.
 *
 * @param at - Names a field of the theorem in an error.
 * @throws DefinitionError if a test range has no parameter, is unbounded or exceeds the hypothesis.
 */
export function testedRules(hypotheses: Rules, testRanges: Rules, at: (field: string) => string): Rules {
  for (const [name, range] of Object.entries(testRanges)) {
    const where = at(`testRanges.${name}`);
    const received = `"${range}"`;
    const names = [...new Set([...Object.keys(hypotheses), 'T'])];
    if (!names.includes(name)) {
      const advice = didYouMean(name, names).trim() || `State the hypothesis on ${name} under parameters.`;
      throw new DefinitionError({ where, expected: `one of ${names.join(', ')}`, received: `"${name}"`, advice });
    }
    if (isUnbounded(range)) throw new DefinitionError({ where, expected: 'a bounded range', received });
    const hypothesis = hypotheses[name];
    if (name === 'T' ? exceedsHorizons(range, hypothesis, at) : exceeds(String(range), String(hypothesis), where))
      throw new DefinitionError({
        where,
        expected: `a range within the hypothesis "${hypothesis}"`,
        received,
        advice: `Narrow the test range, or widen parameters.${name} if the theorem holds there.`,
      });
  }
  const tested = Object.entries({ ...hypotheses, ...testRanges });
  return Object.fromEntries(tested.filter(([, rule]) => !isUnbounded(rule)));
}

/** Adds a test range for each unbounded parameter that has none. */
export function withDefaultRanges(
  hypotheses: Rules,
  testRanges: Rules | undefined,
  hasHorizon: boolean,
): Rules | undefined {
  const unbounded = Object.entries(hypotheses).filter(
    ([name, range]) => isUnbounded(range) && testRanges?.[name] === undefined && !(name === 'T' && hasHorizon),
  );
  if (unbounded.length === 0) return testRanges;
  const defaults = unbounded.map(([name, range]) => [name, defaultRange(String(range), name)]);
  return { ...testRanges, ...Object.fromEntries(defaults) };
}

/**
 * Returns a bounded part of an unbounded range: four integers, four decades of a positive number, or an interval next
 * to the finite end.
 */
function defaultRange(hypothesis: string, where: string): string {
  const { item, lengths } = tableOf(hypothesis);
  const rule = ruleOf(item, where);
  if (rule.kind !== 'range') return hypothesis;
  const { low, high, open, isInteger } = rule;
  const leftBracket = open.low ? '(' : '[';
  const rightBracket = open.high ? ')' : ']';
  const table = lengths.length > 0 ? `^(${lengths.join(' x ')})` : '';
  if (isInteger) return `${low}..${Number(low) + 3}${table}`;
  if (low === '-inf') return (high === 'inf' ? '[-4, 4]' : `[${high} - 4, ${high}${rightBracket}`) + table;
  if (Number(low) === 0) return (open.low && !table ? '[0.01, 100]' : `${leftBracket}0, 4]`) + table;
  const start = Number(low);
  const end = Number.isNaN(start) ? `${low} + 9*abs(${low})` : start + 9 * Math.abs(start);
  return `${leftBracket}${low}, ${end}]${table}`;
}

/** Tests whether a range ends at inf or starts at -inf. */
const isUnbounded = (range: string | number): boolean =>
  /(\.\.|,)\s*\+?(inf\b|∞)|^\s*[([]\s*-(inf\b|∞)/.test(String(range));

function exceedsHorizons(range: Rules[string], hypothesis: Rules[string] | undefined, at: (field: string) => string) {
  const [low, high] = parseHorizons(range, at('testRanges.T'));
  const [least, most] = parseHorizons(hypothesis ?? '0..inf', at('parameters.T'));
  return low < least || high > most;
}

/**
 * Whether a test range certainly exceeds a hypothesis. Ends that depend on other symbols are compared when a value is
 * drawn.
 */
function exceeds(range: string, hypothesis: string, where: string): boolean {
  const tested = tableOf(range);
  const claimed = tableOf(hypothesis);
  if (tested.lengths.join() !== claimed.lengths.join()) return true;
  const inner = ruleOf(tested.item, where);
  const outer = ruleOf(claimed.item, where);
  if (outer.kind === 'formula') return true;
  /** Evaluates a formula, or returns NaN if it is not a known number. */
  const constant = (text: string): number => {
    const formula = checkNumbers(parseExpression({ text, where }));
    return formula && freeSymbols(formula).length === 0 ? numberOf(text, where) : Number.NaN;
  };
  if (inner.kind !== 'range') {
    const values = inner.kind === 'choice' ? inner.values : [constant(inner.formula)];
    return values.some((value) => Number.isNaN(value) || excludes(outer, value, false, constant));
  }
  if (outer.kind === 'choice' || (outer.isInteger && !inner.isInteger)) return true;
  return (['low', 'high'] as const).some((end) => excludes(outer, constant(inner[end]), inner.open[end], constant));
}

/**
 * Whether a rule certainly excludes a value, or the values next to it if `isOpen`. NaN stands for an unknown number.
 */
function excludes(
  rule: Exclude<ReturnType<typeof ruleOf>, { kind: 'formula' }>,
  value: number,
  isOpen: boolean,
  constant: (formula: string) => number,
): boolean {
  if (rule.kind === 'choice') return !rule.values.includes(value);
  if (rule.isInteger && !Number.isInteger(value)) return true;
  const low = endValue(rule.low, constant);
  const high = endValue(rule.high, constant);
  const isOnOpenEnd = (rule.open.low && value === low) || (rule.open.high && value === high);
  return value < low || value > high || (isOnOpenEnd && !isOpen);
}

/** Tests whether a value or a range is positive by its numerals alone. */
export function isPositive(range: string | number, where: string): boolean {
  const rule = ruleOf(tableOf(String(range)).item, where);
  if (rule.kind === 'formula') return Number(rule.formula) > 0;
  return rule.kind === 'range' && (Number(rule.low) > 0 || (rule.low === '0' && rule.open.low));
}
