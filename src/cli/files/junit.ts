/** Writes results in the JUnit XML format, which continuous integration services display. */

import { relative } from 'node:path';
import { verdictStatus } from '../../api/verdictStatus.ts';
import { escaped } from '../../common/escaped.ts';
import type { Verdict } from '../../engines/testing/verdict/verdict.ts';
import { caveats } from '../../output/format/evidence.ts';
import { explainVerdict, formatIncomplete } from '../../output/format/explain.ts';
import { withSlashes } from '../terminal/paths.ts';
import { type SerializedError, serializeError } from '../terminal/serializeError.ts';
import { EXIT } from '../terminal/usage.ts';
import { expectWritable, writeOutput } from './files.ts';
import { exportNameOf } from './sharedNames.ts';

/** A theorem with its verdict, or with the error that prevented the check. */
export type Report = { readonly id: string } & ({ readonly verdict: Verdict } | { readonly error: SerializedError });

/** Escapes markup, and removes the control characters that XML cannot represent. */
function escapeXml(text: string): string {
  // XML forbids "]]>" in text.
  const markup = escaped(text).replaceAll('>', '&gt;');
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these are the characters XML 1.0 forbids
  return markup.replace(/[\u0000-\u0008\u000b\u000c\u000e-\u001f]/g, '');
}

/** A JUnit test case. It has passed if it has no `reason`. */
export interface JUnitCase {
  readonly family: string;
  readonly name: string;
  /** The user's file that defines the theorem. */
  readonly file?: string;
  readonly seconds: number;
  /** What a passed test prints. */
  readonly output?: string;
  readonly reason?: {
    readonly kind: 'failure' | 'error';
    readonly message: string;
    readonly text?: string;
  };
}

/**
 * Runs a command that adds test cases to a list, and writes them to a file, if one is named. The report has a failure
 * or an error whenever the command throws, or its exit status is not 0.
 */
export async function withJUnitReport(
  path: string | undefined,
  command: (cases: JUnitCase[]) => Promise<number>,
): Promise<number> {
  const cases: JUnitCase[] = [];
  if (path === undefined) return command(cases);
  expectWritable(path);
  const ensureFailure = (kind: 'failure' | 'error', message: string): void => {
    if (cases.every(({ reason }) => !reason)) cases.push(caseOfRun({ kind, message }));
  };
  try {
    const status = await command(cases);
    if (status !== EXIT.passed) ensureFailure('failure', `exit status ${status}; the command's output has the reason`);
    return status;
  } catch (error) {
    ensureFailure('error', serializeError(error).message);
    throw error;
  } finally {
    writeOutput(path, junitFile(cases));
  }
}

const caseOfRun = (reason: JUnitCase['reason']): JUnitCase => ({ family: 'boundlab', name: 'run', seconds: 0, reason });

/** Returns a test case with an error if tasks are left. */
export const incompleteCases = (left: number): JUnitCase[] =>
  left > 0 ? [caseOfRun({ kind: 'error', message: formatIncomplete(left) })] : [];

/** Formats test cases as an XML document with one test suite. */
function junitFile(all: readonly JUnitCase[]): string {
  const cases = all.map(({ family, name, file, seconds, output, reason }) => {
    const source = file === undefined ? '' : ` file="${escapeXml(file)}"`;
    const open = `<testcase classname="${escapeXml(family)}" name="${escapeXml(name)}"${source} time="${seconds.toFixed(3)}"`;
    if (!reason)
      return output ? `    ${open}><system-out>${escapeXml(output)}</system-out></testcase>` : `    ${open}/>`;
    const { kind, message, text } = reason;
    const tag = `<${kind} message="${escapeXml(message)}"`;
    return `    ${open}>${text === undefined ? `${tag}/>` : `${tag}>${escapeXml(text)}</${kind}>`}</testcase>`;
  });
  const count = (kind: string): number => all.filter(({ reason }) => reason?.kind === kind).length;
  const seconds = all.reduce((sum, testCase) => sum + testCase.seconds, 0);
  const totals = `tests="${cases.length}" failures="${count('failure')}" errors="${count('error')}" skipped="0" time="${seconds.toFixed(3)}"`;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites ${totals}>`,
    `  <testsuite name="boundlab" ${totals}>`,
    ...cases,
    '  </testsuite>',
    '</testsuites>',
    '',
  ].join('\n');
}

/**
 * Converts the report on a theorem. An inconclusive verdict is a failure, since its exit status fails a build.
 *
 * @param path - The user's file that defines the theorem.
 */
export function junitCase(report: Report, path?: string): JUnitCase {
  const file = path && withSlashes(relative('.', path));
  const [family, name] = report.id.includes('/') ? report.id.split('/') : [file ?? 'own', exportNameOf(report.id)];
  const names = { family, name, file };
  if ('error' in report) return { ...names, seconds: 0, reason: { kind: 'error', message: report.error.message } };
  const { verdict } = report;
  const testCase = { ...names, seconds: verdict.seconds };
  if (verdictStatus(verdict) === 'as expected') return { ...testCase, output: caveats(verdict).join('\n') };
  const text = explainVerdict(verdict);
  const [message] = text.split('\n');
  return { ...testCase, reason: { kind: 'failure', message, text } };
}
