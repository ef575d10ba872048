/** Repeats an experiment on several problems, and joins the results into one table. */

import { DefinitionError } from '../../common/errors.js';
import { record } from '../../common/validateFields.js';
import { captionOf, type ResultTable, type TableWithIterates } from '../../engines/reproduce/resultTable.js';
import { Problem } from '../problem/problem.js';

/** One problem, or an object whose keys name several. Every method runs on each of them. */
export type Problems = Problem | Readonly<Record<string, Problem>>;

/** @param experiment - Receives one problem, and the number of all problems. */
export function onEachProblem(
  on: Problems,
  experiment: (problem: Problem, count: number) => TableWithIterates,
): TableWithIterates {
  const named = on instanceof Problem || record(on) ? [] : Object.entries(on);
  if (named.length === 0) return experiment(on as Problem, 1);
  // Rejects an invalid entry before the first run.
  for (const [, problem] of named) Problem.partsOf(problem);
  const names = named.map(([name]) => name);
  const results = named.map(([, problem]) => experiment(problem, named.length));
  expectOneMeasure(results);
  const tables = results.map((table, i) => withProblemName(table, names[i]));
  const curves = tables.flatMap((table) => table.curves);
  const emptyRow = Object.fromEntries(tables.flatMap(({ rows }) => Object.keys(rows[0]).map((key) => [key, null])));
  const settings = results.map(({ setting }) => setting);
  return {
    ...tables[0],
    title: [...new Set(tables.map(({ title }) => title))].join('; '),
    setting: mergeNotes(names, settings),
    caption: captionOf(curves, mergeNotes(names, results.map(detailsOf))),
    curves,
    rows: tables.flatMap(({ rows }) => rows.map((row) => ({ ...emptyRow, ...row }))),
    ...(tables[0].iterates && { iterates: Object.assign({}, ...tables.map(({ iterates }) => iterates)) }),
  };
}

function expectOneMeasure(tables: readonly ResultTable[]): void {
  const labels = new Set(tables.map(({ yLabel }) => yLabel));
  if (labels.size === 1) return;
  throw new DefinitionError({
    where: 'measure',
    problem: `the problems have different default measures: ${[...labels].join(' and ')}`,
    advice: "Choose one for all, such as measure: 'loss'.",
  });
}

function withProblemName(table: TableWithIterates, problem: string): TableWithIterates {
  const { curves, rows, iterates } = table;
  const rename = (name: string): string => `${name}, ${problem}`;
  return {
    ...table,
    curves: curves.map((curve) => ({ ...curve, name: rename(curve.name) })),
    rows: rows.map((row) => ({ ...row, curve: rename(row.curve), problem })),
    ...(iterates && { iterates: Object.fromEntries(curves.map(({ name }) => [rename(name), iterates[name]])) }),
  };
}

/** Returns the parts of a caption that follow the statuses. */
const detailsOf = ({ caption = '', curves }: ResultTable): string[] =>
  caption.slice(captionOf(curves, []).length).split('; ').filter(Boolean);

/** Lists the notes of single problems with their names, and then those that all problems share. */
function mergeNotes(names: readonly string[], byProblem: readonly (readonly string[])[]): string[] {
  const shared = byProblem[0].filter((note) => byProblem.every((notes) => notes.includes(note)));
  const own = byProblem.flatMap((notes, i) =>
    notes.filter((note) => !shared.includes(note)).map((note) => `${names[i]}: ${note}`),
  );
  return [...own, ...shared];
}
