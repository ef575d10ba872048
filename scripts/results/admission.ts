/**
 * Applies the rules for admission. They are tests, which test/support/selection.ts restricts to some theorems and rows.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import type { JsonTestResults } from 'vitest/node';
import { library } from '../../src/api/handbook.ts';
import { exportClaim, isCurrent, type LeanRecord, provedClaims } from '../../src/engines/proofs/lean/records.ts';
import { reportError, VITEST } from './steps.ts';

export const THEOREM_RULES = ['test/handbook/core.slow.ts', 'test/handbook/fieldOrder.test.ts'];
export const ROW_RULES = [
  'test/handbook/surveyRows.slow.ts',
  'test/handbook/surveyRows.release.ts',
  'test/handbook/experiments.slow.ts',
  'test/survey/wrongMethods.slow.ts',
  'test/survey/reversedMethods.release.ts',
  'test/survey/scalingCells.release.ts',
  'test/survey/orders.slow.ts',
  'test/survey/marks.slow.ts',
  'test/engines/reproduce/cellRates.slow.ts',
  'test/engines/reproduce/cellRates.release.ts',
];

/** One worker suffices, and loads the sources only once. */
function runTests(files: readonly string[], names: readonly string[]): JsonTestResults {
  const folder = mkdtempSync(join(tmpdir(), 'boundlab-update-'));
  const output = join(folder, 'report.json');
  const args = [VITEST, 'run', ...files, '--passWithNoTests', '--reporter=json', `--outputFile=${output}`];
  const env = { ...process.env, BOUNDLAB_ONLY: names.join(' '), BOUNDLAB_TARGETS: 'program', VITEST_MAX_WORKERS: '1' };
  try {
    const { status } = spawnSync(process.execPath, args, { env, stdio: ['ignore', 'ignore', 'inherit'] });
    if (status !== 0) process.exitCode = 1;
    return JSON.parse(readFileSync(output, 'utf8'));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Reduces the message of a failed assertion to its advice, if it has any. */
const extractAdvice = (message: string): string =>
  message
    .split('\n    at ')[0]
    .replace(/^\w*Error: /, '')
    .replace(/\.: expected .*/s, '.');

export function applyRules(ids: readonly string[], rows: readonly string[]): void {
  const files = rows.length > 0 ? [...THEOREM_RULES, ...ROW_RULES] : THEOREM_RULES;
  const { testResults, numPassedTests, numFailedTests } = runTests(files, [...ids, ...rows]);
  for (const { name, message, assertionResults } of testResults) {
    const file = relative('.', name);
    if (message) reportError(file, 'its rules could not be applied', message);
    for (const { fullName, failureMessages } of assertionResults)
      for (const failure of failureMessages ?? [])
        reportError(file, `broken rule: ${fullName}`, extractAdvice(failure));
  }
  console.log(`${numPassedTests} passed, ${numFailedTests} failed`);
}

/** Lean is an external program and takes long, so its records have their own command. */
export function noteStaleLeanRecords(ids: readonly string[]): void {
  const records: LeanRecord[] = JSON.parse(readFileSync('scenarios/survey/results/lean.json', 'utf8'));
  const stale = ids.filter((id) => {
    const theorem = library.theorems[id];
    const own = records.filter((record) => record.id === id);
    const proved = theorem ? provedClaims({ [id]: theorem }) : [];
    if (own.length !== proved.length) return true;
    return proved.some(({ claim }, i) => own[i].claim !== claim || !isCurrent(own[i], exportClaim(id, theorem, claim)));
  });
  for (const id of stale) console.log(`${id}: note: its Lean records are stale.`);
  if (stale.length > 0) console.log('  hint: Run npm run test:external -- lean --changed --write');
}
