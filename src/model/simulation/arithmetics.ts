/** The arithmetics in which a run can be made. */

import { lazyRecord } from '../../common/lazy.ts';
import { precise } from '../../numerics/arithmetic.ts';
import { intervals } from '../../numerics/intervals.ts';
import { snappingDecimals } from '../../numerics/snapping.ts';
import { floatField } from '../../numerics/spaces/float64.ts';
import type { Field } from '../../numerics/spaces/space.ts';
import { stochasticDecimals } from '../../numerics/stochastic.ts';

export const preciseField = precise as unknown as Field;
/** Evaluates a formula of float64 values, of which it trusts 12 digits. */
export const roughField = snappingDecimals(18) as unknown as Field;

/** Hides the number types, so that the published declarations do not depend on decimal.js. */
const lazyFields = <Name extends string>(makers: Record<Name, () => unknown>) =>
  lazyRecord<Record<Name, unknown>>(makers) as Record<Name, Field>;

/**
 * The arithmetics of a run. Tests use float64, and the others repeat a suspected violation. An excess over the bound
 * that shrinks with every increase in precision is a rounding error.
 *
 * - "snapped" treats what remains after a cancellation as 0, so that `ceil(log2(2^47))` is 47 and not 48.
 * - "rounded up" and "rounded down" perturb every inexact result, which reveals an excess that depends on rounding.
 * - "intervals" enclose the true value.
 */
export const FIELDS = lazyFields({
  float64: () => floatField,
  precise: () => preciseField,
  '60 digits, snapped': () => snappingDecimals(60),
  '90 digits, rounded up': () => stochasticDecimals(90, 'up'),
  '120 digits, rounded down': () => stochasticDecimals(120, 'down'),
  '180 digits, snapped': () => snappingDecimals(180),
  '240 digits, rounded up': () => stochasticDecimals(240, 'up'),
  '60 digits, intervals': () => intervals(60),
  '240 digits, intervals': () => intervals(240),
  '900 digits, intervals': () => intervals(900),
});
export type Precision = keyof typeof FIELDS;
