/** Repeats an experiment on several problems, and joins the results into one table. */

import { DefinitionError } from '../../common/errors.ts';
import { record } from '../../common/validateFields.ts';
import type { TableDraft } from '../../engines/reproduce/result/resultTable.ts';
import { Problem } from '../problem/problem.ts';

/** One problem, or an object whose keys name several. Every method runs on each of them. */
export type Problems = Problem | Readonly<Record<string, Problem>>;

/** @param experiment - Receives one problem, and the number of all problems. */
export function onEachProblem(on: Problems, experiment: (problem: Problem, count: number) => TableDraft): TableDraft {
  const named = on instanceof Problem || record(on) ? [] : Object.entries(on);
  if (named.length === 0) return experiment(on as Problem, 1);
  // Rejects an invalid entry before the first run.
  for (const [, problem] of named) Problem.partsOf(problem);
  const names = named.map(([name]) => name);
  const results = named.map(([, problem]) => experiment(problem, named.length));
  expectOneMeasure(results);
  const curves = results.flatMap(({ curves, variable }, i) =>
    curves.map((curve) => ({ ...curve, variable, name: `${curve.name}, ${names[i]}`, problem: names[i] })),
  );
  const title = [...new Set(results.map((result) => result.title))].join('; ');
  const settings = results.map(({ setting }) => setting);
  return { ...results[0], title, setting: mergeNotes(names, settings), curves };
}

function expectOneMeasure(tables: readonly TableDraft[]): void {
  const labels = new Set(tables.map(({ yLabel }) => yLabel));
  if (labels.size === 1) return;
  throw new DefinitionError({
    where: 'measure',
    problem: `the problems have different default measures: ${[...labels].join(' and ')}`,
    advice: "Choose one for all, such as measure: 'loss'.",
  });
}

/** Lists the notes of single problems with their names, and then those that all problems share. */
function mergeNotes(names: readonly string[], byProblem: readonly (readonly string[])[]): string[] {
  const shared = byProblem[0].filter((note) => byProblem.every((notes) => notes.includes(note)));
  const own = byProblem.flatMap((notes, i) =>
    notes.filter((note) => !shared.includes(note)).map((note) => `${names[i]}: ${note}`),
  );
  return [...own, ...shared];
}
