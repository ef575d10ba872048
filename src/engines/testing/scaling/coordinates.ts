/**
 * The coordinates of the search on large problems: positive numbers such as the horizon or the condition number.
 *
 * The search proceeds in levels 1, 2, ..., and the range of a coordinate grows with the level, for example as [1,
 * 4^level]. Values are stored as logarithms.
 */

/** The logarithm of the factor by which the ranges grow from one level to the next. */
export const LEVEL_STEP = Math.log(4);

export interface Coordinate {
  readonly key: string;
  /** Whether it stays at 1, except while the search drives this coordinate itself to its extreme. */
  readonly isOptional: boolean;
  /** Whether it counts coordinates, components, workers or samples, so that it may make an iteration costly. */
  readonly isCount?: boolean;
  /** The smallest and the largest logarithm at a level. */
  range(level: number): readonly [number, number];
  readonly directions: readonly Direction[];
}

/** A way to make a problem extreme: one coordinate goes to infinity (sign 1) or to 0 (sign -1). */
export interface Direction {
  readonly key: string;
  readonly sign: 1 | -1;
  /** The quantity that goes to infinity, such as 'T' or '1/eta'. */
  label(): string;
}

interface CoordinateOptions {
  /** The name of the coordinate. One without a name has no directions. */
  readonly label?: string;
  /** Whether the range stays that of the first level, because the constant of an O(...) claim may depend on it. */
  readonly isHidden?: boolean;
  readonly isOptional?: boolean;
  readonly isCount?: boolean;
}

/** Returns a coordinate with the range [R^a, R^b] at the scale R = 4^level. */
export function coordinate(
  key: string,
  [a, b]: readonly [number, number],
  options: CoordinateOptions = {},
): Coordinate {
  const { label, isHidden = false, isOptional = false, isCount } = options;
  const signs = label === undefined || isHidden ? [] : ([1, -1] as const).filter((sign) => (sign > 0 ? b : a) !== 0);
  return {
    key,
    isOptional,
    isCount,
    range(level) {
      const size = LEVEL_STEP * (isHidden ? 1 : level);
      return [a * size, b * size];
    },
    directions: signs.map((sign) => ({ key, sign, label: () => (sign > 0 ? label! : `1/${label}`) })),
  };
}
