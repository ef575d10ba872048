import { type Answering, openIn, theoremsOf } from '../simulation/readingOrder.js';
import { handbook, type ListedSurvey } from './handbook.js';
import type { ListEntry } from './listEntry.js';
import { bold, dim, wrapped } from './table.js';
import { UsageError } from './usage.js';

const WIDTH = 116;

export const SURVEY_PROVENANCE =
  "This list was reconstructed from the survey's abstract and from the methods' own papers, because the survey's full " +
  'text was not available to us. Its selection, order and headings are ours, and may differ from the survey.';

/** A survey of the handbook by the key of its work. */
export function surveyOf(key: string): ListedSurvey {
  const { surveys } = handbook();
  if (Object.hasOwn(surveys, key)) return surveys[key];
  throw new UsageError({ where: '--survey', expected: Object.keys(surveys).join(' or '), received: `"${key}"` });
}

/** What a survey goes through, with the theorems that stand for it. */
export function surveyText(key: string): string {
  const { cited, chapters } = surveyOf(key);
  const entries = new Map(handbook().theorems.map((entry) => [entry.id, entry]));
  return [
    wrapped(`${cited}.`, WIDTH, ''),
    wrapped(SURVEY_PROVENANCE, WIDTH, ''),
    ...Object.entries(chapters).flatMap(([title, results]) => [
      `\n${bold(title)}`,
      ...Object.entries(results).flatMap(([says, result]) => resultLines(says, result, entries)),
    ]),
  ].join('\n');
}

function resultLines(says: string, result: Answering, entries: ReadonlyMap<string, ListEntry>): string[] {
  const but = openIn(result);
  return [
    `  ${says}${but === undefined ? '' : dim(` (${but})`)}`,
    ...theoremsOf(result).flatMap((id) => {
      const entry = entries.get(id);
      return entry ? [`    ${id}${dim(`  ${judgedBy(entry)}`)}`] : [];
    }),
  ];
}

/** The strongest evidence that there is for a theorem. */
function judgedBy({ claims, stages, expected }: ListEntry): string {
  if (expected === 'violated') return 'also refutes a known false claim';
  if (claims.some(({ proved }) => proved)) return 'proved for every k';
  return stages.includes('worstCase') ? 'checked against the exact worst case' : 'tested numerically';
}
