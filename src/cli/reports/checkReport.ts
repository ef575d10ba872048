/** Prints the results of `check` and `cluster merge`, and computes their exit status. */

import { type CheckResult, hasPassed, verdictStatus, withPassed } from '../../api/verdictStatus.ts';
import { formatCount, joinSections, plural } from '../../common/layout.ts';
import type { Verdict } from '../../engines/testing/verdict/verdict.ts';
import { discardedLines } from '../../output/format/evidence.ts';
import { explainVerdict } from '../../output/format/explain.ts';
import { bold } from '../../output/format/table.ts';
import type { Report } from '../files/junit.ts';
import { errorText } from '../terminal/serializeError.ts';
import { stderr, stdout } from '../terminal/streams.ts';
import { EXIT } from '../terminal/usage.ts';
import { presentation, type Workspace } from '../theorems/loadTheoremFiles.ts';
import {
  COLORS,
  controlLines,
  evidenceLines,
  familyTable,
  theoremTable,
  verdictsOf,
  warningLines,
} from './checkSummary.ts';

/** More theorems than this are summarized. */
const MAX_DETAILED = 3;

/** Prints reports on stdout as JSON lines or as text, and their errors on stderr. */
export function writeReports(
  reports: readonly Report[],
  options: { readonly json?: boolean; readonly timings?: boolean },
  text: () => string,
): void {
  if (options.json)
    for (const report of reports) stdout().write(`${JSON.stringify(jsonOf(report, options.timings))}\n`);
  else stdout().write(`${text()}\n`);
  for (const report of reports) if ('error' in report) stderr().write(`${errorText(report.id, report.error)}\n`);
}

/** The JSON output for a theorem that could not be checked. */
export interface CheckError {
  readonly schema: 'boundlab/error@1';
  readonly id: string;
  readonly error: string;
  readonly passed: false;
}

function jsonOf(report: Report, timings = true): CheckResult | CheckError {
  if ('verdict' in report) return withPassed(timings ? report.verdict : { ...report.verdict, seconds: 0 });
  return { schema: 'boundlab/error@1', id: report.id, error: report.error.message, passed: false };
}

/** Returns the exit status of the most serious result. */
export function statusOf(reports: readonly Report[]): number {
  if (reports.some((report) => 'error' in report)) return EXIT.usage;
  const states = reports.map((report) => ('verdict' in report ? verdictStatus(report.verdict) : 'wrong'));
  if (states.includes('wrong')) return EXIT.failed;
  return states.includes('inconclusive') ? EXIT.inconclusive : EXIT.passed;
}

interface ReportOptions {
  readonly workspace: Workspace;
  readonly seed: number;
  readonly level: string;
  readonly seconds: number;
  /** The number of theorems to check, which exceeds the number of reports after an interruption. */
  readonly total: number;
  /** The number of unfinished checks and searches. */
  readonly left: number;
  readonly verbose?: boolean;
}

/** Explains each of a few theorems in full. Of many, it explains the unexpected results and summarizes the rest. */
export function checkReport(reports: readonly Report[], options: ReportOptions): string {
  const { workspace, seed, level, seconds, total, left, verbose = false } = options;
  const verdicts = verdictsOf(reports);
  const explain = (verdict: Verdict): string[] => [
    explainVerdict(verdict, { ...presentation(workspace, verdict.id), highlight: COLORS[verdictStatus(verdict)] }),
  ];
  const time = `${seconds.toFixed(1)} s`;
  const counts = countResults(reports);
  if (total <= MAX_DETAILED) {
    const totals = countsText(counts.filter(([count]) => count > 0));
    return joinSections([...verdicts.map(explain), [`${bold(totals)} (seed ${seed}, ${time})`]]);
  }
  const totals = countsText(counts.filter(([count], i) => count > 0 || i < 3));
  const status = statusOf(reports);
  const outcome = status === EXIT.passed && left > 0 ? 'So far' : OUTCOMES[status];
  return joinSections([
    [`Checked ${plural(reports.length, 'theorem')} (level ${level}, seed ${seed})`],
    ...verdicts.filter((verdict) => !hasPassed(verdict)).map(explain),
    verbose ? theoremTable(reports) : familyTable(reports),
    evidenceLines(verdicts),
    controlLines(verdicts),
    discardedLines(verdicts.flatMap(({ claims }) => claims)),
    warningLines(verdicts, verbose),
    [`${bold(`${outcome}  ${totals}`)} (${time})`, ...(verbose ? [] : ['Use --verbose for one row per theorem.'])],
  ]);
}

const OUTCOMES: Readonly<Record<number, string>> = {
  [EXIT.passed]: 'PASS',
  [EXIT.failed]: 'FAIL',
  [EXIT.usage]: 'ERROR',
  [EXIT.inconclusive]: 'INCONCLUSIVE',
};

type ResultCount = readonly [count: number, result: string];

function countResults(reports: readonly Report[]): ResultCount[] {
  const states = verdictsOf(reports).map(verdictStatus);
  const count = (state: string): number => states.filter((other) => other === state).length;
  return [
    [count('as expected'), 'passed'],
    [count('wrong'), 'failed'],
    [count('inconclusive'), 'inconclusive'],
    [reports.length - states.length, 'could not be checked'],
  ];
}

const countsText = (counts: readonly ResultCount[]): string =>
  counts.map(([count, result]) => `${formatCount(count)} ${result}`).join(', ');
