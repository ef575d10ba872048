import { explainVerdict, verdictStatus } from '../api/format/explain.js';
import type { Verdict } from '../testing/verdict.js';
import type { WorkerFault } from './serializeError.js';

/** A theorem with its verdict, or with what kept it from having one. */
export type Report = { readonly id: string } & ({ readonly verdict: Verdict } | { readonly fault: WorkerFault });

const ENTITIES: Record<string, string> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

/** For XML: no characters that it has no way to write. */
function escaped(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these are the characters XML 1.0 forbids
  return text.replace(/[&<>"]/g, (c) => ENTITIES[c]).replace(/[\u0000-\u0008\u000b\u000c\u000e-\u001f]/g, '');
}

/** A test case; with `text` one that failed, and without a reason one that passed. */
export interface JUnitCase {
  readonly family: string;
  readonly name: string;
  readonly seconds: number;
  readonly reason?: { readonly is: 'failure' | 'error' | 'skipped'; readonly message: string; readonly text?: string };
}

/** A test case for each theorem; inconclusive ones count as skipped, so they never turn a build red. */
export const junit = (reports: readonly Report[]): string => junitFile(reports.map(caseOf));

/** The file that continuous integration reads. */
export function junitFile(all: readonly JUnitCase[]): string {
  const cases = all.map(({ family, name, seconds, reason }) => {
    const open = `<testcase classname="${escaped(family)}" name="${escaped(name)}" time="${seconds.toFixed(3)}"`;
    if (!reason) return `    ${open}/>`;
    const { is, message, text } = reason;
    const begun = `<${is} message="${escaped(message)}"`;
    return `    ${open}>${text === undefined ? `${begun}/>` : `${begun}>${escaped(text)}</${is}>`}</testcase>`;
  });
  const count = (is: string): number => all.filter(({ reason }) => reason?.is === is).length;
  const seconds = all.reduce((sum, one) => sum + one.seconds, 0);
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
  if ('fault' in report) return { family, name, seconds: 0, reason: { is: 'error', message: report.fault.message } };
  const { verdict } = report;
  const state = verdictStatus(verdict);
  const named = { family, name, seconds: verdict.seconds };
  if (state === 'as expected') return named;
  const text = explainVerdict(verdict);
  const [message] = text.split('\n');
  return { ...named, reason: { is: state === 'inconclusive' ? 'skipped' : 'failure', message, text } };
}
