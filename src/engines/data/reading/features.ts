/** Finds the kinds of the columns of a table, and reports all those that need an option in one error. */

import { InstanceError } from '../../../common/errors.ts';
import { type Column, type ColumnKind, classify, type KeptRows } from './columns.ts';
import type { Roles } from './roles.ts';

/** A column with the error that asks for its option. */
interface Doubt {
  readonly column: Column;
  readonly error: InstanceError;
}

/** An error explains this many further columns, and only names the rest. */
const MAX_EXPLAINED = 8;

/**
 * Returns the columns other than the labels and the weights, each with its kind.
 *
 * @throws {@link InstanceError} if the kind of some column, or the column of the labels, is unclear.
 */
export function classifyFeatures(
  columns: readonly Column[],
  { label, namedLabel, weight }: Pick<Roles, 'label' | 'namedLabel' | 'weight'>,
  rows: KeptRows,
): (Column & { readonly kind: ColumnKind })[] {
  const doubts = namedLabel === undefined ? [] : [labelDoubt(columns[namedLabel], columns[label], rows)];
  const candidates = columns.filter((_, j) => j !== label && j !== namedLabel && j !== weight);
  const likelyFeatures = candidates.filter((column) => !isLikelyIndex(column));
  const features = candidates.flatMap((column) => {
    const isAlone = likelyFeatures.every((other) => other === column);
    try {
      return { ...column, kind: classify(column, rows, isAlone) };
    } catch (error) {
      if (!(error instanceof InstanceError)) throw error;
      doubts.push({ column, error });
      return [];
    }
  });
  if (doubts.length > 0) throw joinDoubts(doubts);
  return features;
}

const isLikelyIndex = ({ declared, mayBeIndex, hasIndexName }: Column): boolean =>
  declared ? declared === 'identifiers' : mayBeIndex || hasIndexName;

function labelDoubt(named: Column, last: Column, rows: KeptRows): Doubt {
  const error = new InstanceError({
    where: rows.locate(0),
    problem: `the labels can be column ${named.name} or the last column, ${last.name}`,
    advice: `Select the first with --label ${named.selector}, or the second with --label ${last.selector}.`,
  });
  return { column: named, error };
}

/** Returns the error of the first column, whose advice goes on with the other columns. */
function joinDoubts([first, ...others]: readonly Doubt[]): InstanceError {
  if (others.length === 0) return first.error;
  const explained = others.slice(0, MAX_EXPLAINED).map(({ error }) => `Also, ${error.problem}. ${error.advice}`.trim());
  const rest = others.slice(MAX_EXPLAINED).map(({ column }) => column.selector);
  const named = rest.length > 0 ? [`The columns ${rest.join(',')} need an option too.`] : [];
  const { where, problem, advice } = first.error;
  const lines = [advice, ...explained, ...named, 'An option takes several columns, with commas between them.'];
  return new InstanceError({ where, problem, advice: lines.filter(Boolean).join(' ') });
}
