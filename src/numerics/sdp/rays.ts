/** Checks a numerical certificate of infeasibility (Farkas lemma). */

import { smallestEigenvalue } from './compiled.ts';
import { applyColumns, type SparseProgram, triangle, unpackCoefficients } from './program.ts';

/**
 * The error allowed in a ray with b . y = -1. Any feasible point of the scaled program has a norm above 1/TOLERANCE.
 */
const TOLERANCE = 1e-7;

/** Whether y >= 0, A^T y >= 0 and b . y < 0. A feasible u would give 0 <= <A^T y, u> <= b . y. */
export function provesInfeasible(program: SparseProgram, y: Float64Array): boolean {
  const { order: n, unknowns, rows, inequality, b } = program;
  let value = 0;
  for (let k = 0; k < rows; k++) value -= b[k] * y[k];
  if (!(value > 0)) return false;
  for (let k = 0; k < rows; k++) if (inequality[k] && y[k] < -TOLERANCE * value) return false;
  const columns = new Float64Array(unknowns);
  applyColumns(program, y, columns);
  for (let i = triangle(n); i < unknowns; i++) if (Math.abs(columns[i]) > TOLERANCE * value) return false;
  const slack = new Float64Array(n * n);
  unpackCoefficients(columns, n, slack);
  return n === 0 || smallestEigenvalue(slack, n) >= -TOLERANCE * value;
}
