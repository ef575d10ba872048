/** Writes iterations, the initial point and tables of values in the user's symbols. */

import { DEFAULT_NOTATION } from '../check/prelude.ts';
import type { Notation } from '../ir/nodes.ts';
import { symbolFor, userName } from '../ir/symbols.ts';

/** Returns the field `notation` of a result, which is left out if it is the default. */
export const notationField = (notation: Notation | undefined): { readonly notation?: Notation } =>
  notation &&
  (notation.count || Object.entries(DEFAULT_NOTATION).some(([role, name]) => notation[role as keyof Notation] !== name))
    ? { notation }
    : {};

/**
 * Returns the value of the user's counter after some iterations: 'k = 3', or 't = 4' if t counts from 1.
 *
 * @param lead - That of the claim. One about x_{k+1} is compared after 3 iterations for k = 2.
 */
export const iterationText = (
  iterations: number | readonly number[],
  { counter, first } = DEFAULT_NOTATION,
  lead = 0,
): string =>
  `${counter} = ${[iterations]
    .flat()
    .map((k) => k + first - lead)
    .join(', ')}`;

/** Returns 'x_0', or 'w_1' for an iterate w that is counted from 1. */
export const startText = ({ iterate, first } = DEFAULT_NOTATION): string => `${iterate}_${first}`;

/** Returns the formula of the built-in D or Delta. */
export function startConstantText(symbol: 'D' | 'Delta', notation = DEFAULT_NOTATION): string {
  const { iterate, objective } = notation;
  return symbol === 'D'
    ? `|${startText(notation)} - ${iterate}*|`
    : `${objective}(${startText(notation)}) - ${objective}*`;
}

/**
 * Renames the keys of a table from the engines' symbols to the user's. The counter k becomes the user's counter.
 *
 * @example
 * inUserSymbols({ k: 3, T: 3 }, notation); // { t: 4, N: 3 }
 */
export function inUserSymbols<V extends number | readonly number[]>(
  values: Readonly<Record<string, V>>,
  notation = DEFAULT_NOTATION,
): Record<string, V> {
  const { counter, horizon, first } = notation;
  return Object.fromEntries(
    Object.entries(values).map(([symbol, value]) => {
      if (symbol === 'k') return [counter, typeof value === 'number' ? value + first : value.map((k) => k + first)];
      const isShadowed = (symbol === 'D' || symbol === 'Delta') && symbolFor(symbol) in values;
      return [symbol === 'T' ? horizon : isShadowed ? startConstantText(symbol, notation) : userName(symbol), value];
    }),
  );
}
