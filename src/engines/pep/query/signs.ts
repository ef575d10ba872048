/** Proves by interval arithmetic that a side of a claim is nonnegative. */

import { maxOf, minOf } from '../../../common/arrays.ts';
import { UnsupportedError } from '../../../common/errors.ts';
import { compile, keysOfMeasure } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import type { Measure } from '../../../model/definitions/measure.ts';
import { pow } from '../../../numerics/pow.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import { STARTS, type Symbols } from './symbols.ts';

/** An interval. */
interface Range {
  readonly low: number;
  readonly high: number;
}

const ANY: Range = { low: Number.NEGATIVE_INFINITY, high: Number.POSITIVE_INFINITY };

/** Tests whether a formula is nonnegative for all values of its measures. It may return false if it cannot tell. */
export function neverNegative(formula: Expr, symbols: Symbols, measures: readonly Measure[]): boolean {
  const scope: Record<string, Range> = Object.fromEntries(STARTS.map((symbol) => [symbol, { ...ANY, low: 0 }]));
  // A quantity that the claim writes out has a known sign only for nonnegative constants, but the caller may give
  // others.
  const areSizes = Object.values(symbols).every((value) => value >= 0);
  for (const { symbol, signed, expression } of measures)
    for (const name of keysOfMeasure(symbol))
      scope[name] =
        signed || (!areSizes && expression !== undefined && expression.op !== 'variable') ? ANY : { ...ANY, low: 0 };
  for (const [symbol, value] of [...Object.entries(symbols), ['k', symbols.T] as const])
    scope[symbol] = { low: value, high: value };
  try {
    const { low } = range(compile(formula, ranges)(scope as unknown as Record<string, Scalar>));
    return low >= 0;
  } catch (error) {
    if (error instanceof UnsupportedError) return false;
    throw error;
  }
}

const range = (a: Scalar): Range => a as unknown as Range;
const scalar = (a: Range): Scalar => a as unknown as Scalar;
/** Measures are finite, so 0 times an infinite end is 0. */
const times = (x: number, y: number): number => (x === 0 || y === 0 ? 0 : x * y);
const hull = (ends: readonly number[]): Scalar => scalar({ low: minOf(ends), high: maxOf(ends) });

function exactValue(a: Scalar): number {
  const { low, high } = range(a);
  if (low !== high) throw new UnsupportedError('the sign of this expression cannot be determined');
  return low;
}

/** Interval arithmetic for sums, products, roots and powers. */
const ranges: Field = {
  ...floatField,
  ...Object.fromEntries(
    (['exp', 'log', 'sin', 'cos', 'acos', 'floor'] as const).map((name) => [
      name,
      (a: Scalar) => ranges.of((floatField[name] as unknown as (x: number) => number)(exactValue(a))),
    ]),
  ),
  of: (x) => scalar({ low: x, high: x }),
  literal: (text) => ranges.of(Number(text)),
  toNumber: exactValue,
  add: (a, b) => scalar({ low: range(a).low + range(b).low, high: range(a).high + range(b).high }),
  sub: (a, b) => scalar({ low: range(a).low - range(b).high, high: range(a).high - range(b).low }),
  neg: (a) => scalar({ low: -range(a).high, high: -range(a).low }),
  mul: (a, b) => {
    const p = range(a);
    const q = range(b);
    return hull([times(p.low, q.low), times(p.low, q.high), times(p.high, q.low), times(p.high, q.high)]);
  },
  div: (a, b) => ranges.mul(a, ranges.of(1 / exactValue(b))),
  pow(a, b) {
    const { low, high } = range(a);
    const power = exactValue(b);
    if (low >= 0 && power > 0) return scalar({ low: pow(low, power), high: pow(high, power) });
    if (power % 2 === 0 && power > 0) return scalar({ low: 0, high: Number.POSITIVE_INFINITY });
    return ranges.of(pow(exactValue(a), power));
  },
  sqrt: (a) => scalar({ low: Math.sqrt(Math.max(0, range(a).low)), high: Math.sqrt(Math.max(0, range(a).high)) }),
  abs: (a) =>
    scalar({
      low: Math.max(0, range(a).low, -range(a).high),
      high: Math.max(Math.abs(range(a).low), Math.abs(range(a).high)),
    }),
  compare: (a, b) => exactValue(a) - exactValue(b),
  pi: scalar({ low: Math.PI, high: Math.PI }),
};
