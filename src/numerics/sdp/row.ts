/** Editable constraints for the presolver. */

import { Coefficients, type Multiple, settled } from './coefficients.ts';
import type { LinearForm, Sdp } from './sdp.ts';

/** A constraint <A, G> + B f <= b (or = b) whose entries can be edited; keys of gram are i * order + j, i <= j. */
export interface ConstraintRow {
  readonly gram: Coefficients;
  readonly free: Coefficients;
  bound: number;
  /** The error of `bound`, in units of roundoff. */
  error: number;
  readonly equality: boolean;
  /** The index of the original constraint, or -1 for the objective. */
  readonly source: number;
}

/** Smaller coefficients count as 0, since their reciprocals could overflow. */
const TINY = 1e-300;

export function toRow(form: LinearForm, equality: boolean, source: number, order: number): ConstraintRow {
  const gram = new Coefficients();
  const free = new Coefficients();
  form.gram.forEach(({ 0: i, 1: j, 2: value }) => {
    if (!(Math.abs(value) < TINY)) gram.gather(i < j ? i * order + j : j * order + i, value);
  });
  form.free.forEach(({ 0: i, 1: value }) => Math.abs(value) < TINY || free.gather(i, value));
  return { gram, free, bound: -form.constant, error: Math.abs(form.constant), equality, source };
}

export function addMultiple(to: ConstraintRow, row: ConstraintRow, multiple: Multiple): void {
  to.gram.gatherAll(row.gram, multiple);
  to.free.gatherAll(row.free, multiple);
  const { factor, error } = multiple;
  to.bound += factor * row.bound;
  to.error += Math.abs(factor) * row.error + error * Math.abs(row.bound) + Math.abs(to.bound);
}

/** Returns the bound of a row, or 0 if it is within its rounding error. */
export const boundOf = ({ bound, error }: Pick<ConstraintRow, 'bound' | 'error'>): number => settled(bound, error);

/** Whether a row without unknowns, 0 <= b or 0 = b, is false. */
export const contradicts = (row: Pick<ConstraintRow, 'bound' | 'error' | 'equality'>): boolean =>
  row.equality ? boundOf(row) !== 0 : boundOf(row) < 0;

/** Returns the name of a constraint for messages. */
export const label = ({ constraints }: Sdp, { source }: ConstraintRow): string =>
  constraints[source].name ?? `constraint ${source}`;

export const range = (n: number): number[] => new Array<number>(n).fill(0).map((_, i) => i);
