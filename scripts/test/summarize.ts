/**
 * `node scripts/test/summarize.ts REPORT SKIPPED [LIMIT]` reads a JSON report of Vitest. It prints the numbers of
 * passed and failed tests, and then the files that failed. The longest files go to stderr, and the skipped tests are
 * added to the file SKIPPED. If all tests together do more than LIMIT seconds of counted work, that counts as one
 * failure.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import type { JsonTestResult, JsonTestResults } from 'vitest/node';

const LISTED = 15;

const [path, skippedPath, limit] = process.argv.slice(2);
const report: Partial<JsonTestResults> = existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {};
const { numPassedTests = 0, numFailedTests = 0, testResults = [] } = report;

const nameOf = ({ name }: JsonTestResult): string => relative('.', name);
const secondsOf = ({ startTime = 0, endTime = 0 }: JsonTestResult): number => (endTime - startTime) / 1000;
/** test/support/workLimit.ts records the work of each test. */
const workOf = ({ assertionResults }: JsonTestResult): number =>
  assertionResults.reduce((sum, { meta }) => sum + ((meta as { work?: number } | undefined)?.work ?? 0), 0);

const longest = testResults.toSorted((a, b) => secondsOf(b) - secondsOf(a)).slice(0, LISTED);
if (longest.length > 0) console.error('The longest files, with their time and their counted work:');
for (const file of longest)
  console.error(
    `${[secondsOf(file), workOf(file)].map((s) => `${s.toFixed(0).padStart(5)} s`).join('')}  ${nameOf(file)}`,
  );

const work = testResults.reduce((sum, file) => sum + workOf(file), 0);
const isOverLimit = Boolean(limit) && work > Number(limit);
if (limit) console.error(`These tests do ${work.toFixed(0)} s of counted work, and may do ${limit} s.`);
if (isOverLimit) console.error('error: that is too much. Make a test cheaper, or delete one that repeats another.');

for (const file of testResults) {
  const skipped = file.assertionResults.filter(({ status }) => status === 'skipped');
  const others = skipped.length > 1 ? `, and ${skipped.length - 1} more` : '';
  if (skipped.length > 0) appendFileSync(skippedPath, `${nameOf(file)}: ${skipped[0].fullName}${others}\n`);
}

const failedFiles = testResults.filter(({ status }) => status === 'failed');
// A file that fails to load counts as one failed test.
const unloaded = failedFiles.filter(({ assertionResults }) => assertionResults.length === 0);
const failures = numFailedTests + unloaded.length + Number(isOverLimit);
console.log([numPassedTests, failures, ...failedFiles.map(nameOf)].join(' '));
