/**
 * Prints the numbers of passed and failed tests in a JSON report of Vitest, and then the files that failed. The longest
 * files and their times go to stderr.
 */
import { existsSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';

const [path] = process.argv.slice(2);
const report = existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {};
const { numPassedTests = 0, numFailedTests = 0, testResults = [] } = report;
const failedFiles = testResults.filter(({ status }) => status === 'failed');
// A file that fails to load counts as one failed test.
const unloaded = failedFiles.filter(({ assertionResults }) => assertionResults.length === 0);
const names = failedFiles.map(({ name }) => relative('.', name));
console.log([numPassedTests, numFailedTests + unloaded.length, ...names].join(' '));

const LISTED = 15;
const secondsOf = ({ startTime = 0, endTime = 0 }) => Math.round((endTime - startTime) / 1000);
const longest = testResults.toSorted((a, b) => secondsOf(b) - secondsOf(a)).slice(0, LISTED);
if (longest.length > 0) console.error('The longest files:');
for (const file of longest) console.error(`${String(secondsOf(file)).padStart(5)} s  ${relative('.', file.name)}`);
