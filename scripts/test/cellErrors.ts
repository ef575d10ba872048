/** Judges the outputs of an executed notebook. */
import type { Cell, Notebook } from './notebookFormat.ts';

/** A cell shows one of these verdicts if and only if it has the tag `expects-VERDICT`. */
const FAILURES = ['violated', 'inconclusive'];

/** A cell with one of these calls shows something, unless it has the tag `expects-nothing`. */
const SHOWS = /\b(show|showTable|display|print|plot|console\.(log|table))\(/;

/** Collects the errors of all cells. Output on stderr, such as a warning, counts too. */
export function cellErrors({ cells }: Notebook): string[] {
  return cells.flatMap((cell, i) =>
    [...exceptionsOf(cell), ...surprisesOf(cell), ...silenceOf(cell)].map((error) => `cell ${i + 1}: ${error}`),
  );
}

function exceptionsOf({ outputs = [] }: Cell): string[] {
  return outputs.flatMap((output) => {
    if (output.output_type === 'error') return `${output.ename} ${output.evalue}`;
    return output.name === 'stderr' ? [output.text].flat().join('').trim() : [];
  });
}

function surprisesOf({ outputs = [], metadata: { tags = [] } }: Cell): string[] {
  const shown = JSON.stringify(outputs).toLowerCase();
  return FAILURES.flatMap((verdict) => {
    const tag = `expects-${verdict}`;
    if (shown.includes(verdict) === tags.includes(tag)) return [];
    return tags.includes(tag)
      ? `it has the tag ${tag}, but does not show "${verdict}"`
      : `it shows "${verdict}"; if that is intended, give it the tag ${tag}`;
  });
}

function silenceOf({ cell_type, source = [], outputs = [], metadata: { tags = [] } }: Cell): string[] {
  if (cell_type !== 'code') return [];
  // A progress bar leaves an empty text behind.
  const contents = outputs.flatMap(({ text, evalue, data = {} }) => [text, evalue, ...Object.values(data)].flat());
  const isSilent = contents.every((content) => String(content ?? '').trim() === '');
  if (tags.includes('expects-nothing')) return isSilent ? [] : ['it has the tag expects-nothing, but shows something'];
  const call = SHOWS.exec([source].flat().join(''))?.[1];
  return call && isSilent
    ? [`it has a call of ${call}, but shows nothing; if that is intended, give it the tag expects-nothing`]
    : [];
}
