/** Formats the survey's tables for a terminal. The columns have fixed widths, so that rows can be printed one by one. */

import { ratesOf, type SurveyEntry, surveyOutcome } from '../api/survey.js';
import { COLUMNS, plural } from '../common/layout.js';
import { type CellItem, LEGEND, PROVENANCE, SETTING_NAMES, type SurveyTable } from './surveyTable.js';
import { bold, wrapped } from './table.js';

const METHOD_WIDTHS = [12, 18, 18, 18, 18, 17];
const TOPIC_WIDTHS = [20, 44, 18, 19];

/** Sets cells side by side. A cell is a list of texts, each of which starts a new line. */
function sideBySide(cells: readonly (readonly (string | undefined)[])[], widths: readonly number[]): string {
  const columns = cells.map((texts, i) =>
    texts.flatMap((text) => (text ? wrapped(text, widths[i] - 1, '').split('\n') : [])),
  );
  const height = Math.max(...columns.map((lines) => lines.length));
  const line = (row: number): string => columns.map((lines, i) => (lines[row] ?? '').padEnd(widths[i])).join('');
  return Array.from({ length: height }, (_, row) => line(row).trimEnd()).join('\n');
}

const heading = ({ heading, notes }: CellItem): string => (notes.length > 0 ? `${heading} [${notes}]` : heading);
const slope = ({ slope }: CellItem): string | undefined => slope && `${slope.base}^${slope.exponent}${slope.suffix}`;
const evidence = ({ evidence, warnings }: CellItem) => [evidence, warnings.join(', ')];

function withHeader(rows: readonly string[], names: readonly string[], widths: readonly number[]): string[] {
  const header = bold(
    sideBySide(
      names.map((name) => [name]),
      widths,
    ),
  );
  return rows.map((row, i) => (i === 0 ? `${header}\n${'-'.repeat(COLUMNS)}\n${row}` : row));
}

/** Returns one text for each row. The first row of each table includes the header. */
export function formatSurveyRows({ methods, topics }: SurveyTable): string[] {
  const methodRows = methods.map(({ name, cells }) => {
    const texts = cells.map((cell) => cell.flatMap((item) => [heading(item), slope(item), ...evidence(item)]));
    return `${sideBySide([[name], ...texts], METHOD_WIDTHS)}\n`;
  });
  const topicRows = topics.map(({ name, cells: [items] }) => {
    const lines = items.map((item, i) =>
      sideBySide([i === 0 ? [name] : [], [heading(item)], [slope(item)], evidence(item)], TOPIC_WIDTHS),
    );
    return `${lines.join('\n')}\n`;
  });
  return [
    ...withHeader(methodRows, ['method', ...SETTING_NAMES], METHOD_WIDTHS),
    ...withHeader(topicRows, ['networks', 'theorem', 'measured', 'evidence'], TOPIC_WIDTHS),
  ];
}

/** Formats the notes, the legend, the summary, and a command for each result that did not pass. */
export function formatSurveyFooter(table: SurveyTable, entries: readonly SurveyEntry[]): string {
  const paragraphs = [
    [table.notes.map((note, i) => `[${i + 1}] ${note}`).join('; ')],
    LEGEND.map(([term, meaning]) => `${term}: ${meaning}`),
    [PROVENANCE],
    [summarizeSurvey(entries), ...new Set(entries.flatMap(nextCommand))],
  ];
  const hanging = (text: string): string => wrapped(text, COLUMNS, '  ').trimStart();
  return paragraphs
    .map((texts) => texts.filter(Boolean).map(hanging).join('\n'))
    .filter(Boolean)
    .join('\n\n');
}

function nextCommand(entry: SurveyEntry): string[] {
  if (surveyOutcome(entry) === 'holds') return [];
  return [`See: boundlab ${entry.verdict === 'holds' ? 'reproduce' : 'check'} ${entry.id} --seed ${entry.seed}`];
}

/** Counts the theorems that passed and the measured rates, and says how many results come from an earlier run. */
export function summarizeSurvey(entries: readonly SurveyEntry[]): string {
  if (entries.length === 0) return 'No theorem was run.';
  const count = (some: readonly SurveyEntry[]): number => new Set(some.map(({ id }) => id)).size;
  const failed = count(entries.filter((entry) => surveyOutcome(entry) !== 'holds'));
  const stored = count(entries.filter((entry) => entry.stored));
  const byName = new Map(entries.flatMap(ratesOf).map((rate) => [`${rate.id} ${rate.claim} ${rate.demoIndex}`, rate]));
  const rates = [...byName.values()];
  return [
    `${count(entries) - failed} of ${plural(count(entries), 'theorem')} passed with seed ${entries[0].seed}.`,
    `Measured rates: ${rates.length}.`,
    ...(stored > 0 ? [`Stored by an earlier run, and not repeated: ${plural(stored, 'theorem')}.`] : []),
  ].join(' ');
}
