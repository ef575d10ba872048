/** Writes results in the JUnit XML format, which continuous integration services display. */

import { verdictStatus } from '../api/verdictStatus.js';
import { escaped } from '../common/escaped.js';
import type { Verdict } from '../engines/testing/verdict.js';
import { explainVerdict, formatIncomplete } from '../output/format/explain.js';
import type { SerializedError } from './serializeError.js';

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
  readonly seconds: number;
  readonly reason?: {
    readonly kind: 'failure' | 'error' | 'skipped';
    readonly message: string;
    readonly text?: string;
  };
}

/** Formats one test case per theorem. An inconclusive verdict counts as skipped, so it does not fail a build. */
export const junit = (reports: readonly Report[], left = 0): string => junitFile(reports.map(caseOf), left);

/** Formats test cases as an XML document with one test suite. If tasks are `left`, the suite has an error. */
export function junitFile(finished: readonly JUnitCase[], left = 0): string {
  const all = [...finished];
  if (left > 0)
    all.push({
      family: 'boundlab',
      name: 'run',
      seconds: 0,
      reason: { kind: 'error', message: formatIncomplete(left) },
    });
  const cases = all.map(({ family, name, seconds, reason }) => {
    const open = `<testcase classname="${escapeXml(family)}" name="${escapeXml(name)}" time="${seconds.toFixed(3)}"`;
    if (!reason) return `    ${open}/>`;
    const { kind, message, text } = reason;
    const tag = `<${kind} message="${escapeXml(message)}"`;
    return `    ${open}>${text === undefined ? `${tag}/>` : `${tag}>${escapeXml(text)}</${kind}>`}</testcase>`;
  });
  const count = (kind: string): number => all.filter(({ reason }) => reason?.kind === kind).length;
  const seconds = all.reduce((sum, testCase) => sum + testCase.seconds, 0);
  const totals = `tests="${cases.length}" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}" time="${seconds.toFixed(3)}"`;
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

function caseOf(report: Report): JUnitCase {
  const [family, name] = report.id.includes('/') ? report.id.split('/') : ['own', report.id];
  if ('error' in report) return { family, name, seconds: 0, reason: { kind: 'error', message: report.error.message } };
  const { verdict } = report;
  const state = verdictStatus(verdict);
  const testCase = { family, name, seconds: verdict.seconds };
  if (state === 'as expected') return testCase;
  const text = explainVerdict(verdict);
  const [message] = text.split('\n');
  return { ...testCase, reason: { kind: state === 'inconclusive' ? 'skipped' : 'failure', message, text } };
}
