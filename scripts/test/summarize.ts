/**
 * `node scripts/test/summarize.ts REPORT SKIPPED` reads a JSON report of Vitest. It prints the numbers of passed and
 * failed tests, and then the files that failed. The processor time of each file goes to stderr, and the skipped tests
 * are added to the file SKIPPED.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import type { JsonTestResult, JsonTestResults } from 'vitest/node';

const [path, skippedPath] = process.argv.slice(2);
const report: Partial<JsonTestResults> = existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {};
const { numPassedTests = 0, numFailedTests = 0, testResults = [] } = report;

const nameOf = ({ name }: JsonTestResult): string => relative('.', name);
const secondsOf = ({ startTime = 0, endTime = 0 }: JsonTestResult): number => (endTime - startTime) / 1000;
/** test/support/processorTime.ts records the time of each test. */
const processorSeconds = ({ assertionResults }: JsonTestResult): number =>
  assertionResults.reduce(
    (sum, { meta }) => sum + ((meta as { processorSeconds?: number } | undefined)?.processorSeconds ?? 0),
    0,
  );

const column = (seconds: number): string => `${seconds.toFixed(1).padStart(8)} s`;
if (testResults.length > 0) {
  console.error(' processor   elapsed  (the processor time omits programs that a test starts)');
  for (const file of testResults.toSorted((a, b) => processorSeconds(a) - processorSeconds(b)))
    console.error(`${column(processorSeconds(file))}${column(secondsOf(file))}  ${nameOf(file)}`);
  const total = (measure: typeof secondsOf): string =>
    column(testResults.reduce((sum, file) => sum + measure(file), 0));
  console.error(`${total(processorSeconds)}${total(secondsOf)}  all files`);
}

for (const file of testResults) {
  const skipped = file.assertionResults.filter(({ status }) => status === 'skipped');
  const others = skipped.length > 1 ? `, and ${skipped.length - 1} more` : '';
  if (skipped.length > 0) appendFileSync(skippedPath, `${nameOf(file)}: ${skipped[0].fullName}${others}\n`);
}

const failedFiles = testResults.filter(({ status }) => status === 'failed');
// A file that fails to load counts as one failed test.
const unloaded = failedFiles.filter(({ assertionResults }) => assertionResults.length === 0);
const failures = numFailedTests + unloaded.length;
console.log([numPassedTests, failures, ...failedFiles.map(nameOf)].join(' '));
