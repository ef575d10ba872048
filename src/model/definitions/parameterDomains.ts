/**
 * Keeps the parameters of a method in code within their domains. The shrink factor b of a line search has the domain
 * (0, 1):
 *
 *     0 < b < 1                     is accepted
 *     b > 0                         is refused when the theorem is read, whatever range the tests draw from
 *     b = 2*h, 0 < h <= 1/2         is refused too, because of h = 1/2
 *     b = 2*mu/L                    depends on the problem, and is refused by the first run in which b >= 1
 *
 * A refusal needs a value outside the domain. Interval arithmetic would also refuse b = h/(1 + h) for h > 0.
 */

import { DefinitionError, InstanceError } from '../../common/errors.ts';
import { evaluate, freeSymbols } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { type BoundMethod, type Method, parameterFormula } from './method.ts';
import { endValue } from './parameterRules.ts';
import type { ParameterRule, Theorem } from './theorem.ts';

/** Parses an interval whose ends are numerals or infinite. Returns undefined for any other text. */
export function parseDomain(text = '') {
  const [, opening, from, to, closing] = /^([([])([^,]+), *([^,]+)([)\]])$/.exec(text) ?? [];
  const low = endValue(from, Number);
  const high = endValue(to, Number);
  return low < high ? { low, high, open: { low: opening === '(', high: closing === ')' } } : undefined;
}

/** Writes the domain of a parameter as a hypothesis, such as `0 < b < 1`, unless it allows every number. */
export function describeDomain({ parameters }: Method, name: string): string | undefined {
  const domain = parseDomain(parameters[name][2]);
  if (!domain) return undefined;
  const { low, high, open } = domain;
  if (high === Infinity) return low === -Infinity ? undefined : `${name} ${open.low ? '>' : '>='} ${low}`;
  const lowerLimit = low === -Infinity ? '' : `${low} ${open.low ? '<' : '<='} `;
  return `${lowerLimit}${name} ${open.high ? '<' : '<='} ${high}`;
}

/** @param allowsEnds - Whether an open end counts as inside, because the value may have been rounded to it. */
export function isInDomain({ parameters }: Method, name: string, value: number, allowsEnds = false): boolean {
  const [kind, , text] = parameters[name];
  if (text === undefined) return true;
  const { low, high, open } = parseDomain(text)!;
  const x = kind === 'integer' ? Math.round(value) : value;
  return (open.low && !allowsEnds ? x > low : x >= low) && (open.high && !allowsEnds ? x < high : x <= high);
}

const domainHint = (method: Method, name: string): string =>
  `The method needs ${describeDomain(method, name) ?? `a finite ${name}`}.`;

/** @throws InstanceError if the method is not defined for this value of a parameter. */
export function expectInDomain(method: Method, name: string, value: number): void {
  if (isInDomain(method, name, value)) return;
  throw new InstanceError({
    where: `method ${method.title}`,
    problem: `the method is not defined for ${name} = ${value}`,
    advice: domainHint(method, name),
  });
}

/** Values of some parameters. Those in `limits` stand for an open or infinite end of a range, or depend on one. */
interface Corner {
  readonly values: Readonly<Record<string, number>>;
  readonly limits: readonly string[];
}

/** The stand-in for an infinite end. Its inverse is the distance from an open end, as a fraction of a short range. */
const FAR = 1e9;
const MAX_CORNERS = 256;

/** The result is NaN if the formula depends on the problem. */
const valueAt = (formula: Expr, { values }: Corner): number =>
  freeSymbols(formula).every((symbol) => symbol in values) ? evaluate(formula, values) : Number.NaN;

const usesLimit = (formula: Expr, { limits }: Corner): boolean =>
  freeSymbols(formula).some((symbol) => limits.includes(symbol));

/** Extends a corner by each extreme value of another parameter. */
function extend(corner: Corner, name: string, rule: ParameterRule): Corner[] {
  const at = (value: number, isLimit = false): Corner =>
    Number.isNaN(value)
      ? corner
      : { values: { ...corner.values, [name]: value }, limits: isLimit ? [...corner.limits, name] : corner.limits };
  if (rule.kind === 'choice') return rule.values.map((value) => at(value));
  if (rule.kind === 'formula') return [at(valueAt(rule.formula, corner), usesLimit(rule.formula, corner))];
  const low = valueAt(rule.low, corner);
  const high = valueAt(rule.high, corner);
  if (low > high || (low === high && (rule.open.low || rule.open.high))) return [];
  const margin = Math.min(high - low || 1, 1) / FAR;
  const near = (end: number, other: number, inward: number, isOpen: boolean): Corner => {
    if (Math.abs(end) === Infinity) return at((Number.isFinite(other) ? other : 0) - inward * FAR, true);
    return at(isOpen ? end + inward * margin : end, isOpen || usesLimit(inward > 0 ? rule.low : rule.high, corner));
  };
  return [near(low, high, 1, rule.open.low), near(high, low, -1, rule.open.high)];
}

/** @throws DefinitionError if a parameter of the method leaves its domain at a corner of the hypotheses. */
export function expectHypothesesInDomains(
  bound: BoundMethod,
  rules: Theorem['parameters'],
  conditions: readonly Expr[],
  where: string,
): void {
  const { method } = bound;
  const names = Object.keys(method.parameters).filter((name) => describeDomain(method, name));
  if (names.length === 0) return;
  let corners: Corner[] = [{ values: {}, limits: [] }];
  for (const [name, rule] of Object.entries(rules))
    corners = corners.flatMap((corner) => extend(corner, name, rule.hypothesis ?? rule)).slice(0, MAX_CORNERS);
  const filters = conditions.filter((condition) => freeSymbols(condition).some((symbol) => symbol in rules));
  const allowed = corners.filter((corner) => filters.every((condition) => valueAt(condition, corner) > 0));
  for (const name of names) {
    const formula = parameterFormula(bound, name);
    for (const corner of allowed) {
      const value = valueAt(formula, corner);
      if (Number.isNaN(value) || isInDomain(method, name, value, usesLimit(formula, corner))) continue;
      throw new DefinitionError({
        where,
        problem: `the hypotheses allow ${name} = ${Number(value.toPrecision(6))}, for which the method is not defined`,
        advice: domainHint(method, name),
      });
    }
  }
}
