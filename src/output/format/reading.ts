/** Lays out the lines after "Read as", so that `--strict` can read them back. */

import { COLUMNS, wrap } from '../../common/layout.ts';
import { PHRASES } from '../../language/print/phrases.ts';

const LABEL = '  Read as:  ';
const HANGING = '  ';

export function readingLines(reading: readonly string[] = []): string[] {
  const width = COLUMNS - LABEL.length - HANGING.length;
  const rows = reading.flatMap((line) => {
    const start = line.length > width ? line.indexOf(PHRASES.defaults) : -1;
    const parts = start < 0 ? [line] : [line.slice(0, start), line.slice(start).trim()];
    return parts.flatMap((part) => wrap(part, width)).map((row, i) => (i === 0 ? row : HANGING + row));
  });
  return rows.map((row, i) => (i === 0 ? LABEL : ' '.repeat(LABEL.length)) + row);
}
