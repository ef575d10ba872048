import type { Listed, ReportData } from '../../../api/report/data.js';

/** All theorems in the order of the book; what it does not have comes after it, by area. */
export function bookOrder({ orders, theorems }: ReportData): readonly Listed[] {
  const book = orders.find(({ key }) => key === 'book')?.chapters ?? [];
  const ids = book.flatMap(({ answers }) => answers.flatMap((answer) => answer.theorems));
  const byId = new Map(theorems.map((theorem) => [theorem.id, theorem]));
  return [...new Set([...ids, ...byId.keys()])].flatMap((id) => byId.get(id) ?? []);
}
