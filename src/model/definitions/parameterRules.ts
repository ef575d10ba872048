/**
 * Parses and prints the rules by which parameters are chosen: from a range, from a few values, or by a formula.
 *
 * If a rule only says what tests draw, its `hypothesis` is the wider rule for which the theorem is claimed.
 */

import { DefinitionError } from '../../common/errors.ts';
import { parseFormula } from '../../language/check/formula.ts';
import { evaluate, freeSymbols, numeralValue } from '../../language/ir/formula.ts';
import type { Expr, Notation } from '../../language/ir/nodes.ts';
import { isApply } from '../../language/ir/traverse.ts';
import { formulaText } from '../../language/print/formula.ts';
import { pow } from '../../numerics/pow.ts';
import type { ParameterRule } from './theorem.ts';

/**
 * Parses a rule: an interval '(0, 2/L]', the integers '1..6', a set '{0.1, 0.5}', or else a formula that computes the
 * parameter. A positive range that spans more than a factor of 10 is sampled log-uniformly.
 */
export function ruleOf(text: string | number, where: string): ParameterRule<string> {
  const trimmed = String(text)
    .trim()
    .replace(/\+?(∞|\binf\b)/g, 'inf');
  const range = (low: string, high: string, more: Ends): ParameterRule<string> => {
    if (Number(low) > Number(high) || (low === high && (more.open?.low || more.open?.high)))
      throw new DefinitionError({ where, expected: 'a range with numbers in it', received: `"${trimmed}"` });
    return rangeOf(low, high, more);
  };
  const integers = /^(\d+)\s*\.\.\s*(\d+|inf)$/.exec(trimmed);
  if (integers) return range(integers[1], integers[2], { isInteger: true });
  if (/^\{.*\}$/.test(trimmed)) return choiceOf(splitList(trimmed.slice(1, -1)), where);
  const comma = outerComma(trimmed);
  if (comma < 0) return { kind: 'formula', formula: trimmed };
  if (!/^[([].*[)\]]$/.test(trimmed))
    throw new DefinitionError({ where, expected: "an interval such as '(0, 2/L]'", received: `"${trimmed}"` });
  return range(trimmed.slice(1, comma).trim(), trimmed.slice(comma + 1, -1).trim(), {
    open: { low: trimmed[0] === '(', high: trimmed.endsWith(')') },
  });
}

/**
 * Evaluates a formula without symbols, such as '1/2' or '-pi'.
 *
 * @throws DefinitionError or FormulaError for any other text.
 */
export function numberOf(text: string, where: string): number {
  if (text.trim() && !Number.isNaN(Number(text))) return Number(text);
  const formula = parseFormula(text, where);
  const value = freeSymbols(formula).length === 0 ? evaluate(formula, {}) : Number.NaN;
  if (!Number.isNaN(value)) return value;
  throw new DefinitionError({
    where,
    expected: 'a number',
    received: `"${text.trim()}"`,
    advice: "Let a parameter of its own be chosen, and compute this one: { c: '{1, 2}', eta: 'c/L' }.",
  });
}

function choiceOf(texts: readonly string[], where: string): ParameterRule<string> {
  const values = texts.map((text) => numberOf(text, where));
  const isExact = texts.every(
    (text, i) => Number.isFinite(values[i]) && isDecimal(parseFormula(text, where), values[i]),
  );
  return { kind: 'choice', values, ...(!isExact && { isRounded: true }) };
}

/** Tests whether a formula is sure to equal the decimal that is printed for its floating-point value. */
function isDecimal(formula: Expr, value: number): boolean {
  if (formula.op === 'literal') return formula.digits.length <= 15;
  if (isApply(formula, 'negate')) return isDecimal(formula.args[0], -value);
  // Numbers of six digits cannot have a quotient that is within rounding error of a third one, and not equal to it.
  const isShort = (number: number): boolean => Number(number.toPrecision(6)) === number;
  const operands = isApply(formula, 'divide') ? formula.args : [];
  return (
    operands.length > 0 &&
    value !== 0 &&
    isShort(value) &&
    operands.every((operand) => isShort(numeralValue(operand)) && isDecimal(operand, numeralValue(operand)))
  );
}

/** Splits a text at the commas outside brackets. */
export function splitList(text: string | number = ''): string[] {
  let depth = 0;
  const parts = [''];
  for (const char of String(text)) {
    if ('([{'.includes(char)) depth++;
    else if (')]}'.includes(char)) depth--;
    if (char === ',' && depth === 0) parts.push('');
    else parts[parts.length - 1] += char;
  }
  return parts;
}

/**
 * Parses a Cartesian power such as '[-1, 1]^(n x d)' into the set and the names of its sizes. A power of a number, such
 * as 2^p, has no sizes.
 */
export function tableOf(text: string): { readonly item: string; readonly lengths: readonly string[] } {
  const [, item = '', power = ''] = /^(.*?)\^(\w+|\([\w ×]+\))$/.exec(text.trim()) ?? [];
  const isSet =
    /^(\{.*\}|-?\d+\s*\.\.\s*(?:-?\d+|inf|∞))$/.test(item) || (/^[([].*[)\]]$/.test(item) && outerComma(item) >= 0);
  return isSet ? { item, lengths: power.replace(/[()]/g, '').split(/ x |\s*×\s*/) } : { item: text, lengths: [] };
}

/** Returns the first and the last integer of '40', '1..40', '[1, 40]' or '(0, 40]'. */
export function integerRange(text: string): [number, number] | undefined {
  const [, from = '[', low, high = low, to = ']'] =
    /^\s*([[(])?\s*(\d+)\s*(?:(?:\.\.|,)\s*(\d+)\s*)?([\])])?\s*$/.exec(text) ?? [];
  const range = [Number(low) + (from === '(' ? 1 : 0), Number(high) - (to === ')' ? 1 : 0)] as [number, number];
  return range[0] <= range[1] ? range : undefined;
}

/** Returns the position of the comma between the ends of an interval, or -1. */
function outerComma(text: string): number {
  let depth = 0;
  let comma = -1;
  for (let i = 0; i < text.length; i++) {
    if ('(['.includes(text[i])) depth++;
    else if (')]'.includes(text[i])) depth--;
    else if (text[i] === ',' && depth === 1) comma = i;
    if (depth === 0) return i === text.length - 1 ? comma : -1;
  }
  return comma;
}

interface Ends {
  readonly open?: { readonly low: boolean; readonly high: boolean };
  readonly isInteger?: boolean;
}

function rangeOf(
  low: string,
  high: string,
  { open = { low: false, high: false }, isInteger = false }: Ends,
): ParameterRule<string> {
  return {
    kind: 'range',
    low,
    high,
    open,
    isInteger,
    scale: isInteger || (Number(high) > 10 * Number(low) && Number(low) > 0) ? 'log' : 'linear',
  };
}

/** Returns a few values across the range of a parameter, or none if its ends depend on other symbols. */
export function typicalValues(rule: ParameterRule): number[] {
  if (rule.kind === 'choice') return [...rule.values];
  if (rule.kind === 'formula') return [];
  const low = numeralValue(rule.low);
  const high = numeralValue(rule.high);
  if (!Number.isFinite(low + high)) return [];
  return [0.5, 0.05, 0.95, 0.25, 0.75].map((u) => {
    const value = rule.scale === 'log' ? low * pow(high / low, u) : low + u * (high - low);
    return rule.isInteger ? Math.round(value) : Number(value.toPrecision(3));
  });
}

/** Whether the text of an end of a range is `inf` or `-inf`. */
const isInfinite = (end: string): boolean => end === 'inf' || end === '-inf';

/** The value of the text of an end of a range, where `evaluate` computes a finite one. */
export const endValue = (end: string, evaluate: (formula: string) => number): number =>
  isInfinite(end) ? Number(end.replace('inf', 'Infinity')) : evaluate(end);

/** Converts the formulas of a rule, and those of its hypothesis. */
export function mapRule<F, G>(rule: ParameterRule<F>, convert: (formula: F) => G): ParameterRule<G> {
  const { hypothesis: wider, ...own } = rule;
  const hypothesis = wider && { hypothesis: mapRule(wider, convert) };
  if (own.kind === 'choice') return { ...own, ...hypothesis };
  if (own.kind === 'formula') return { ...own, formula: convert(own.formula), ...hypothesis };
  return { ...own, low: convert(own.low), high: convert(own.high), ...hypothesis };
}

/** Checks the formulas of a rule. By default every name in them is a number. */
export const checkRule = (rule: ParameterRule<string>, check: (text: string) => Expr = parseFormula): ParameterRule =>
  mapRule(rule, (text) => (isInfinite(text) ? parseFormula(text.replace('inf', 'Infinity')) : check(text)));

/** Prints the formulas of a rule, with `inf` for an infinite end. */
export const printRule = (rule: ParameterRule, notation?: Notation): ParameterRule<string> =>
  mapRule(rule, (formula) =>
    Math.abs(numeralValue(formula)) === Number.POSITIVE_INFINITY
      ? `${numeralValue(formula) < 0 ? '-' : ''}inf`
      : formulaText(formula, notation),
  );
