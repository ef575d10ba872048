/** Tests that the main command fails a convergence cell of a row if a method that the row names is broken. */
import { expect, it, vi } from 'vitest';
import { isMethodRow, listPositions, surveyRows } from '../../src/api/survey/rows.ts';
import { listSurveyTasks, runSurveyTask, surveyOutcome } from '../../src/api/survey/survey.ts';
import { MUTANTS, withStep } from '../../src/engines/testing/stages/vacuity.ts';
import type { Method } from '../../src/model/definitions/method.ts';
import type { SurveyPosition } from '../../src/model/definitions/surveyPosition.ts';
import type { MethodRow } from '../../src/model/reader/fields/surveyRow.ts';
import { library } from '../support/library.ts';
import { selectedRows } from '../support/selection.ts';

const ADVICE =
  'Add to the row a convergence theorem about this method, with an example that refutes the reversed step.';

const isOnConvergence = (position: SurveyPosition): boolean =>
  'setting' in position && position.setting !== 'generalization' && position.setting !== 'scaling';

/**
 * Calls a function while the method has another implementation. Its update rule is hidden, as for a method in code,
 * because the reference evaluator would recompute each counterexample from that rule.
 */
function withImplementation<T>(method: Method, init: Method['init'], run: () => T): T {
  const spies = [
    vi.spyOn(method, 'init').mockImplementation(init),
    ...(method.checked ? [vi.spyOn(method, 'checked', 'get').mockReturnValue(undefined)] : []),
  ];
  try {
    return run();
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}

/** Runs a task of the main command. A rejected proof does not count, since it only shows that the rule is hidden. */
function refutesConvergence(row: string, task: string): boolean {
  const { entries, tests } = runSurveyTask(task, { rows: [row], quick: !surveyRows[row].fullRunOnly });
  const hasCounterexample = tests!.verdict.claims.some(({ verdict }) => verdict === 'violated');
  const failed = entries.filter((line) => surveyOutcome(line) === 'violated');
  return hasCounterexample && failed.some((line) => !('experiment' in line) && isOnConvergence(line));
}

const named = selectedRows
  .filter(isMethodRow)
  .flatMap((row) =>
    (surveyRows[row] as MethodRow).methods.map((method) => [row, method.title, method as Method] as const),
  );

it.each(named)('fails a convergence cell of %s if the step of "%s" is reversed', (row, _, method) => {
  const ids = listPositions([row])
    .filter(isOnConvergence)
    .map(({ id }) => id);
  // This also parses the theorems, which must happen while the update rule is visible.
  const own = ids.filter((id) => library.theorems[id].method === method);
  const run = listSurveyTasks([row], !surveyRows[row].fullRunOnly);
  const tasks = [...new Set([...own, ...ids])].filter((id) => run.includes(id));

  const { init } = method;
  const reversed = withStep(method, MUTANTS.uphill).init;
  const failed = withImplementation(method, reversed, () => tasks.find((task) => refutesConvergence(row, task)));
  expect(failed, ADVICE).toBeDefined();
  const failsAnyway = withImplementation(method, init, () => refutesConvergence(row, failed!));
  expect(failsAnyway, `${failed} also fails for the correct step.`).toBe(false);
});
