/** Names the cells of the survey by their row and column, as in 'adam:non-convex'. */

import { DefinitionError } from '../../common/errors.ts';
import type { LoadedTheorem } from '../../model/simulation/setup/registry.ts';
import { resolveTheorem, type TheoremInput, type UserDefinitions } from '../handbook.ts';
import { findRow, type GridCell, isMethodRow, listRates, selectRows } from '../survey/rows.ts';

/**
 * The row and the column of a cell of the survey, and for a further rate its claim. The compiler admits any such name,
 * so that a wrong one gets the error that lists the cells.
 */
export type CellName = `${string}:${string}`;

/** A further rate below a cell also has its own name, that of its claim, or 'other'. */
export const nameCell = ({ method, setting, principal, claim = 'other', rateName = claim }: GridCell): string =>
  [method, setting, ...(principal ? [] : [rateName.replaceAll(' ', '-')])].join(':');

export const isCellName = (name: unknown): name is CellName =>
  typeof name === 'string' &&
  (/^[\w-]{2,}:[\w :-]*$/.test(name) || findRow(/^(.*?):[\w :-]*$/.exec(name)?.[1] ?? '') !== undefined);

/** @throws {@link DefinitionError} if the row is unknown, or has no rate in that column. */
export function findCell(name: string): GridCell {
  const [written, ...column] = name.split(':');
  const row = findRow(written) ?? written;
  const key = [row, ...column].join(':').toLowerCase().replaceAll(' ', '-');
  // The name with the claim stays valid when a further rate comes to lead its cell.
  const named = (spell: (cell: GridCell) => string) => listRates().find((other) => spell(other).toLowerCase() === key);
  const cell = named(nameCell) ?? named((other) => nameCell({ ...other, principal: undefined }));
  if (cell) return cell;
  const rows = selectRows([]).filter(isMethodRow);
  const advice = rows.includes(row)
    ? `Choose from ${listRates([row]).map(nameCell).join(', ')}.`
    : `The rows are ${rows.join(', ')}.`;
  throw new DefinitionError({ where: name, problem: "the survey's table has no measured rate with this name", advice });
}

/** Resolves a theorem, or the theorem of a cell. */
export function resolveWithCell(input: TheoremInput, definitions: UserDefinitions = {}): LoadedTheorem {
  if (!isCellName(input)) return resolveTheorem(input, definitions, []);
  const cell = findCell(input);
  return { ...resolveTheorem(cell.theorem, definitions, []), cell: nameCell(cell) };
}
