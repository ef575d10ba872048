/** Definitions that survey.slow.ts and survey.robust.ts share. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { selectRows } from '../../src/api/survey/rows.ts';
import { listSurveyTasks, type SurveyResult } from '../../src/api/survey/survey.ts';
import { taskFileName } from '../../src/api/tasks.ts';
import { emptyFolder } from '../cli/boundlab.ts';
import { ROOT } from '../docs/pages.ts';

export const ADVICE = 'Run npm run update -- ROW.';

/** The limits in seconds of counted work. A new cell has to fit, or to pay for itself by a saving elsewhere. */
export const MAX_SECONDS = { mainCommand: 55, taskOfFullRun: 60 };
export const TIMEOUT = 1_800_000;

/** Runs the main command of the README, and keeps its results. */
export function runSurvey(...options: string[]): { results: SurveyResult[]; stdout: string } {
  const folder = emptyFolder();
  const args = ['run', 'survey', '--', '--out', join(folder, 'results'), ...options];
  const { status, stdout, stderr } = spawnSync('npm', args, { cwd: ROOT, encoding: 'utf8' });
  expect(status, stdout + stderr).toBe(0);
  const results = listSurveyTasks(selectRows([]), !options.includes('--full')).map((id) =>
    JSON.parse(readFileSync(join(folder, 'results', `${taskFileName({ id })}.json`), 'utf8')),
  );
  return { results, stdout };
}
