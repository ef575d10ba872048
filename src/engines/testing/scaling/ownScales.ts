/**
 * The scales of a computation, for an O(...) claim about it. Each of its fields with a range of numbers becomes a
 * coordinate of the search, exactly as a parameter with that range does:
 *
 *     T: '1..inf'          the first unbounded count takes the place of the horizon
 *     d: '1..inf'          grows, and multiplies the cost of a run
 *     sigma: '(0, inf)'    goes to 0 and to infinity
 *     p: '[1.5, 2]'        has no extreme, and is only chosen to make the ratio large
 *
 * Arrays and options are drawn as in the random tests.
 */

import { numeralValue } from '../../../language/ir/formula.ts';
import { checkRule, ruleOf, tableOf } from '../../../model/definitions/parameterRules.ts';
import type { ParameterRule, Theorem } from '../../../model/definitions/theorem.ts';
import type { NumericRange } from '../../../model/simulation/cases/rangePositions.ts';
import type { Coordinate } from './coordinates.ts';
import { mapParameter } from './parameterCoordinates.ts';

/** The work of the user's code for one number of one iteration. */
const WORK_PER_ENTRY = 50;

type Range = Extract<ParameterRule, { kind: 'range' }>;

export interface OwnScales {
  /** The field that is the horizon, and its least value. */
  readonly horizon: { readonly name: string; readonly least: number };
  readonly coordinates: readonly Coordinate[];
  /** Returns the values of the other fields, from the logarithms of their coordinates. */
  valuesAt(logs: Readonly<Record<string, number>>): Record<string, number>;
  /** The user's code counts no work, so a run is taken to cost one iteration for each combination of its counts. */
  workOf(instance: unknown): number;
}

const endsOf = (rule: Range): NumericRange => ({ ...rule, low: numeralValue(rule.low), high: numeralValue(rule.high) });

export function ownScalesOf({ computation }: Theorem): OwnScales | undefined {
  const texts = Object.entries(computation?.fields ?? {});
  const sizes = texts.flatMap(([, text]) => tableOf(text).lengths);
  const ranges = texts.flatMap(([name, text]) => {
    if (sizes.includes(name) || tableOf(text).lengths.length > 0 || text.trim().startsWith('{')) return [];
    const rule = checkRule(ruleOf(text, `instance.${name}`)) as Range;
    return { name, ends: endsOf(rule), ...mapParameter(name, rule, false) };
  });
  const counts = ranges.filter(({ ends }) => ends.isInteger && ends.high === Infinity);
  if (counts.length === 0) return undefined;
  const others = ranges.filter((range) => range !== counts[0]);
  const valueAt = ({ choose, coordinate, ends }: (typeof others)[number], logs: Record<string, number>): number =>
    (choose(Math.exp(logs[coordinate.key])) as (range: NumericRange) => number)(ends);
  return {
    horizon: { name: counts[0].name, least: counts[0].ends.low },
    coordinates: others.map(({ coordinate }) => coordinate),
    valuesAt: (logs) => Object.fromEntries(others.map((range) => [range.name, valueAt(range, logs)])),
    workOf: (instance) => counts.reduce((work, { name }) => work * Object(instance)[name], WORK_PER_ENTRY),
  };
}
