/** Builds the command that runs a test case, for the page's "Run it yourself" section. */

import { runLine } from '../../engines/testing/confirm/counterexample.ts';
import type { TestCaseEntry } from './data.ts';

/** Longest command that is offered to be copied, in characters. */
const MOST_COPIED = 1500;

interface RecordedTestCase {
  readonly scenario: string;
  readonly instance: unknown;
  readonly params: Readonly<Record<string, number>>;
  readonly at?: Readonly<Record<string, number>>;
}

/** Returns the command, unless it is too long to copy. */
export function testCaseEntry(
  id: string,
  testCase: RecordedTestCase,
  command: string = runLine(id, testCase),
): TestCaseEntry {
  return { command: command.length > MOST_COPIED ? undefined : command };
}
