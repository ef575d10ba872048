/** Formats the cells of the survey's tables as HTML, for the reference. */

import { escaped } from '../../common/escaped.ts';
import type { CellItem, TableEntry, TableRow } from './surveyTable.ts';

/** Returns the address to which a theorem in a cell links, if it has one. */
export type EntryLink = (entry: TableEntry) => string | undefined;

/** Returns the two parts of an item as inline HTML: its heading and its evidence. */
function itemParts({ entry, heading, notes, evidence, warnings }: CellItem, link: EntryLink): string[] {
  const address = entry && link(entry);
  const text = entry ? escaped(heading) : `<i>${heading}</i>`;
  const marks = notes.length > 0 ? ` <sup>[${notes}]</sup>` : '';
  return [
    (address ? `<a href="${escaped(address)}">${text}</a>` : text) + marks,
    [evidence ?? [], warnings.map((warning) => `<b>${warning}</b>`)].flat().join(', '),
  ];
}

/** Returns the items of a cell as inline HTML, with one line for each part. */
export const cellHtml = (cell: readonly CellItem[], link: EntryLink): string =>
  cell
    .flatMap((item) => itemParts(item, link))
    .filter(Boolean)
    .join('<br>');

/** Returns the cells of a table of topics as inline HTML, with one row for each theorem. */
export const topicCells = (rows: readonly TableRow[], link: EntryLink): string[][] =>
  rows.flatMap((row) => row.cells[0].map((item) => [row.name, ...itemParts(item, link)]));
