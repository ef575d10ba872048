/** Builds the reading orders of the report: the handbook's own, and those of surveys. */

import { openIn, type ReadingOrder, theoremsOf } from '../../simulation/readingOrder.js';
import { citation } from '../../simulation/reference.js';
import type { ChapterEntry, OrderEntry } from './data.js';
import type { ReportInput } from './input.js';

/** Returns the reading orders, without the chapters that have no theorem in the report. */
export function ordersOf({ orders = {}, ids, library }: ReportInput): OrderEntry[] {
  return Object.entries(orders).flatMap(([key, order]) => {
    const chapters = chaptersOf(order, new Set(ids));
    if (chapters.length === 0) return [];
    const { work, text } = citation(key, library.works);
    return [
      {
        key,
        ...(work ? { name: `${work.authors.join(' and ')} ${work.year}`, source: text } : { name: 'Our order' }),
        chapters,
      },
    ];
  });
}

function chaptersOf({ asks = {}, chapters }: ReadingOrder, included: ReadonlySet<string>): ChapterEntry[] {
  return Object.entries(chapters).flatMap(([title, answers]) => {
    const own = Object.entries(answers).flatMap(([question, answer]) => {
      const theorems = theoremsOf(answer).filter((id) => included.has(id));
      return theorems.length > 0 ? [{ asks: question, theorems, but: openIn(answer) }] : [];
    });
    return own.length > 0 ? [{ title, asks: asks[title], answers: own }] : [];
  });
}
