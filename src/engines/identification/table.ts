/**
 * Identifies an optimizer in code as a linear method with fixed steps.
 *
 * The code starts at the unit vector e_0, and its i-th call of an oracle is answered by e_i. The coordinates of its
 * points are then their coefficients. For x+ = x - g/2 + (x - x-)/4, this table is
 *
 *     x_0 = [1, 0, 0]      x_1 = [1, -1/2, 0]      x_2 = [1, -5/8, -1/2]
 *
 * A proximal step is answered by e_0 + e_i, so e_i stands for its distance from x_0. Any code gives some table, so a
 * run with random answers tests whether the table predicts it.
 *
 * No finite test shows that code is linear. So the table only proposes problems, on which the code itself is run.
 * Nothing that needs an upper bound, such as a certificate or the word "exact", may be derived from it.
 */

import { pointsOf, refuse, type Trace, type Tracer } from './trace.ts';

/** The relative errors up to which code is linear in float64, and in float32. */
export const LINEAR = { float64: 1e-10, float32: 1e-5 };

export interface Table extends Trace {
  /** The relative error of its predictions for random answers. */
  readonly error: number;
}

/** @throws {@link UnsupportedError} if the code is not linear even for answers of size 1. */
export function identify(tracer: Tracer): Table {
  const probe = tracer.onRandom(3);
  function unit(index: number, hasStart: boolean): number[] {
    if (index > probe.calls.length) refuse(NOT_LINEAR);
    const vector = new Array<number>(probe.calls.length + 1).fill(0);
    vector[0] = Number(hasStart);
    vector[index] = 1;
    return vector;
  }
  const table = tracer.trace(unit(0, true), (_, number, isProx) => unit(number, isProx));
  const error = predictionError(table, probe);
  const isCausal = table.calls.every(({ at }, i) => at.findLastIndex((coefficient) => coefficient !== 0) <= i);
  return error <= LINEAR.float32 && isCausal ? { ...table, error } : refuse(NOT_LINEAR);
}

const NOT_LINEAR = 'its steps are not fixed combinations of its gradients';

const shapeOf = ({ calls, iterates }: Trace): string => `${calls.map(({ step }) => step ?? 'g')} ${iterates.length}`;

/** Returns the largest error of a table's predictions for a run, relative to the terms of each. It may be NaN. */
export function predictionError(table: Trace, run: Trace): number {
  if (shapeOf(table) !== shapeOf(run)) return Infinity;
  const rows = pointsOf(table);
  const points = pointsOf(run);
  let largest = 0;
  for (const [j, start] of run.start.entries()) {
    const inputs = [start, ...run.calls.map(({ answer, step }) => answer[j] - (step === undefined ? 0 : start))];
    for (const [i, row] of rows.entries()) {
      let error = -points[i][j];
      let size = 0;
      for (let n = 0; n < inputs.length; n++) {
        error += row[n] * inputs[n];
        size += Math.abs(row[n] * inputs[n]);
      }
      if (error !== 0) largest = Math.max(largest, Math.abs(error) / size);
    }
  }
  return largest;
}
