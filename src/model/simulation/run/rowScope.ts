/** Joins the values of a row with the constants and parameters of its run, so that formulas can be evaluated. */

import { countWork } from '../../../common/work.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import type { Measurements } from '../../definitions/subject.ts';

/** The work of reading one row, and of comparing it. */
export const ROW_WORK = 40;

/** Returns the scope of a run, extended by the values of one row. */
export function rowScope(
  scope: Readonly<Record<string, Scalar>>,
  measurements: Measurements,
  A: Field,
): Record<string, Scalar> {
  countWork(2 * ROW_WORK);
  return overwrite({ ...scope }, measurements, A);
}

/** Extends the scope of a run by successive rows, without allocating. Each result is valid until the next call. */
export function rowScopes(
  scope: Readonly<Record<string, Scalar>>,
  A: Field,
): (measurements: Measurements) => Record<string, Scalar> {
  let reusedScope: Record<string, Scalar> | undefined;
  let previousRow: Measurements = {};
  return (measurements) => {
    countWork(ROW_WORK);
    // If this row lacks a symbol of the previous one, reusing the scope would leave a stale value.
    for (const symbol in previousRow) if (!(symbol in measurements)) reusedScope = undefined;
    previousRow = measurements;
    reusedScope = overwrite(reusedScope ?? { ...scope }, measurements, A);
    return reusedScope;
  };
}

function overwrite(target: Record<string, Scalar>, measurements: Measurements, A: Field): Record<string, Scalar> {
  for (const symbol in measurements) {
    const value = measurements[symbol];
    target[symbol] = typeof value === 'number' ? A.of(value) : value;
  }
  return target;
}
