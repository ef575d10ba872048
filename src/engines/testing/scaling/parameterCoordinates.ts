/**
 * Maps the parameters of a theorem to coordinates of the search on large problems (`coordinates.ts`).
 *
 * A coordinate is a number u > 0 whose range grows with the level of the search, for example as [4^-level, 4^level]. As
 * u goes to 0 or to infinity, the parameter approaches an open or infinite end of its own range.
 * `coordinate(key, [a, b])` has the range [4^(a*level), 4^(b*level)], and `LEVEL_STEP` is log(4).
 */

import { numeralValue } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import type { ParameterRule } from '../../../model/definitions/theorem.ts';
import type { ParameterChoices } from '../../../model/simulation/cases/generateTestCase.ts';
import { type NumericRange, valueAt } from '../../../model/simulation/cases/rangePositions.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { type Coordinate, coordinate, LEVEL_STEP } from './coordinates.ts';

/** The logarithm of each coordinate, by its key. */
type Logs = Readonly<Record<string, number>>;

/** A parameter as a function of a coordinate u > 0. */
export interface MappedParameter {
  readonly coordinate: Coordinate;
  /** Returns a position from 0 to 1 in the parameter's range, or a function from that range to the value. */
  choose(u: number): ParameterChoices[string];
}

/**
 * Returns the coordinates of all parameters that are not computed, and the conversion from their logarithms to values.
 *
 * @param isHidden - Whether a parameter keeps the range of the first level.
 */
export function parameterCoordinates({ theorem }: TheoremUnderTest, isHidden: (name: string) => boolean) {
  const free = Object.entries(theorem.parameters).flatMap(([name, rule]) =>
    rule.kind === 'formula' ? [] : [{ name, ...mapParameter(name, rule, isHidden(name)) }],
  );
  const valueIn = (logs: Logs, { coordinate: { key } }: MappedParameter): number => Math.exp(logs[key]);
  return {
    names: free.map(({ name }) => name),
    coordinates: free.map((parameter) => parameter.coordinate),
    choices: (logs: Logs): ParameterChoices =>
      Object.fromEntries(free.map((parameter) => [parameter.name, parameter.choose(valueIn(logs, parameter))])),
  };
}

const isInfinite = (end: Expr): boolean => Math.abs(numeralValue(end)) === Number.POSITIVE_INFINITY;

const clamp = (x: number, low: number, high: number): number => Math.min(high, Math.max(low, x));

export function mapParameter(
  name: string,
  rule: Exclude<ParameterRule, { kind: 'formula' }>,
  isHidden: boolean,
): MappedParameter {
  const key = `parameter ${name}`;
  if (rule.kind === 'choice')
    return { coordinate: coordinate(key, [0, 1], { isHidden: true }), choose: (u) => Math.log(u) / LEVEL_STEP };
  if (rule.isInteger)
    return {
      coordinate: coordinate(key, [0, 0.5], { label: name, isHidden, isCount: true }),
      choose:
        (u) =>
        ({ low, high }) =>
          Math.min(Math.floor(high), Math.ceil(low) - 1 + Math.round(u)),
    };
  if (rule.scale === 'log' && !isInfinite(rule.high))
    return {
      coordinate: coordinate(key, [-1, 1], { label: name, isHidden }),
      choose: (u) => (range) => {
        const center = clamp(1, range.low, range.high);
        return clamp(u * center, valueAt(range, 0), valueAt(range, 1));
      },
    };
  return mapInterval(
    name,
    key,
    rule.open.low || isInfinite(rule.low),
    rule.open.high || isInfinite(rule.high),
    isHidden,
  );
}

/**
 * Maps a real interval. Its coordinate is about the ratio of the distances to the lower and to the upper end. A closed
 * end is reached already at the first level.
 */
function mapInterval(
  name: string,
  key: string,
  isLowOpen: boolean,
  isHighOpen: boolean,
  isHidden: boolean,
): MappedParameter {
  // The ends may depend on the instance, so the labels use the latest range that `value` has received.
  let latestRange = { low: 0, high: Number.POSITIVE_INFINITY };
  const rounded = (end: number): number => Number(end.toPrecision(6));
  // The quantity that goes to infinity as u goes to 0 (direction -1) or to infinity (direction 1).
  const labels = {
    '-1': () => {
      const { low } = latestRange;
      if (low === 0) return `1/${name}`;
      return Number.isFinite(low) ? `1/(${name} - ${rounded(low)})` : `-${name}`;
    },
    '1': () => (Number.isFinite(latestRange.high) ? `1/(${rounded(latestRange.high)} - ${name})` : name),
  };
  const grows = { '-1': isLowOpen && !isHidden, '1': isHighOpen && !isHidden };
  const value = (u: number, range: NumericRange): number => {
    const { low, high } = range;
    latestRange = range;
    // At the first level, u is in [1/4, 4] and u/(1 + u) in [1/5, 4/5]. These limits are mapped to the closed ends.
    const above = Math.max(0, isLowOpen ? u : u - 1 / 4);
    const below = Math.max(0, isHighOpen ? 1 / u : 1 / u - 1 / 4);
    if (!Number.isFinite(high)) return Number.isFinite(low) ? low + above : u - 1 / u;
    if (!Number.isFinite(low)) return high - below;
    const first = isLowOpen ? 0 : 1 / 5;
    const last = isHighOpen ? 1 : 4 / 5;
    const position = (u / (1 + u) - first) / (last - first);
    return position > 0 && position < 1 ? low + (high - low) * position : valueAt(range, position);
  };
  return {
    coordinate: {
      key,
      isOptional: false,
      range: (level) => [-LEVEL_STEP * (grows[-1] ? level : 1), LEVEL_STEP * (grows[1] ? level : 1)],
      directions: ([-1, 1] as const).filter((sign) => grows[sign]).map((sign) => ({ key, sign, label: labels[sign] })),
    },
    choose: (u) => (range) => value(u, range),
  };
}
