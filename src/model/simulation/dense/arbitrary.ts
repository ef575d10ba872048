/**
 * Takes the arbitrary values of indexed equations from a table in the test case, so that the search can change them.
 */

import type { Arbitrary } from '../../../language/syntax/ast.ts';
import { pow } from '../../../numerics/pow.ts';
import type { Stream } from '../../../numerics/random.ts';

/**
 * Each position is between 0, the lower end of a range, and 1. Indices are grouped in blocks that get the same value.
 */
export const ARBITRARY_FIELDS = { count: '1..24', positions: '[0, 1]^count', block: '1..4' } as const;

export interface ArbitraryTable {
  readonly positions: readonly number[];
  readonly block: number;
}

/** The table of a computation that searches for nothing. Its positions are spread evenly. */
export const TYPICAL_TABLE: ArbitraryTable = { positions: [0.5, 0.1, 0.8, 0.3, 1, 0.6, 0.2], block: 1 };

/** The steps in the table for each index, and between the entries of a vector. Primes avoid short common periods. */
const STEPS = [1, 29, 31, 37];
const ENTRY_STEP = 41;
/** The largest coordinate of an arbitrary vector. */
const RADIUS = 10;

const LOWER_END: ArbitraryTable = { positions: [0], block: 1 };
const UPPER_END: ArbitraryTable = { positions: [1], block: 1 };

/**
 * Returns the table of one value. In half of the test cases, the recursive inequalities hold with equality in every
 * iteration.
 *
 * @param isAfterRun - Whether the value only continues a run. The s_k of `r_{k+1} <= r_k - s_k` then leaves the most
 *   room.
 */
export function tableFor(table: ArbitraryTable, { recursiveEnd }: Arbitrary, isAfterRun: boolean): ArbitraryTable {
  if (!recursiveEnd) return isAfterRun ? LOWER_END : table;
  if (table.positions[0] < 0.5) return table;
  return recursiveEnd === 'upper' ? UPPER_END : LOWER_END;
}

/** Returns the stream of one member of a variable. It is the same in all runs of a test case. */
export function arbitraryStream(
  { positions, block }: ArbitraryTable,
  name: string,
  indices: readonly number[],
): Stream {
  const blocks = indices
    .toReversed()
    .map((index, axis) => (axis === 0 ? Math.floor(index / block) : index) * STEPS[axis % STEPS.length]);
  let at = blocks.reduce(
    (sum, step) => sum + step,
    [...name].reduce((sum, letter) => sum + letter.codePointAt(0)!, 0),
  );
  const uniform = (): number => {
    const position = positions.at(at % positions.length)!;
    at += ENTRY_STEP;
    return position;
  };
  return {
    uniform,
    index: (n) => Math.min(n - 1, Math.floor(n * uniform())),
    sign: () => (uniform() < 0.5 ? -1 : 1),
    normal: () => RADIUS * pow(2 * uniform() - 1, 3),
  };
}
