/** Builds the reading order of the report. */

import type { ChapterEntry } from './data.js';
import type { ReportInput } from './input.js';

const FURTHER_RESULTS = 'Further results';

function byFolder(ids: readonly string[]): Record<string, string[]> {
  const folders: Record<string, string[]> = {};
  for (const id of ids) (folders[id.split('/')[0]] ??= []).push(id);
  return folders;
}

/** Returns the chapters that have a theorem in the report. A theorem that no question lists appears under its folder. */
export function chaptersOf({ book, ids }: ReportInput): ChapterEntry[] {
  const { asks = {}, chapters = {} } = book ?? {};
  const included = new Set(ids);
  const listed = new Set(Object.values(chapters).flatMap((answers) => Object.values(answers).flat()));
  const unlisted = book ? ids.filter((id) => !listed.has(id) && id.includes('/')) : [];
  return Object.entries({ ...chapters, [FURTHER_RESULTS]: byFolder(unlisted) }).flatMap(([title, answers]) => {
    const own = Object.entries(answers).flatMap(([question, answer]) => {
      const theorems = answer.filter((id) => included.has(id));
      return theorems.length > 0 ? [{ asks: question, theorems }] : [];
    });
    return own.length > 0 ? [{ title, asks: asks[title], answers: own }] : [];
  });
}
