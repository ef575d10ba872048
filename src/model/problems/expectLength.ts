/**
 * Validates the shapes of the arguments of a building block. A short list would otherwise give NaN in some later run.
 */

import { DefinitionError } from '../../common/errors.ts';

/** @throws DefinitionError unless the list has this length. */
export function expectLength(where: string, list: readonly unknown[], length: number): void {
  if (list.length === length) return;
  throw new DefinitionError({ where, expected: `a list of length ${length}`, received: `length ${list.length}` });
}

/**
 * Returns the number of columns of a matrix.
 *
 * @throws DefinitionError if it has no row, or rows of different lengths.
 */
export function countColumns(where: string, rows: readonly (readonly number[])[]): number {
  if (rows.length === 0) throw new DefinitionError({ where, expected: 'at least one row', received: 'none' });
  for (const row of rows) expectLength(where, row, rows[0].length);
  return rows[0].length;
}
