/** Summarizes the check of many theorems on one screen, or in one row for each theorem. */

import { worstOverBound } from '../../api/tightness.ts';
import { hasPassed, verdictStatus } from '../../api/verdictStatus.ts';
import { maxOf } from '../../common/arrays.ts';
import { formatCount, formatRatio, formatRows, type LabeledRow, plural } from '../../common/layout.ts';
import type { Verdict } from '../../engines/testing/verdict/verdict.ts';
import { assertedClaims, countKilled, maxRatio, warnings } from '../../output/format/evidence.ts';
import { headline } from '../../output/format/explain.ts';
import { columns, green, red, type TableCell, yellow } from '../../output/format/table.ts';
import type { Report } from '../files/junit.ts';

export const COLORS = { 'as expected': green, inconclusive: yellow, wrong: red } as const;

/** Rows of the table of families, including the one that sums up the rest. */
const MAX_FAMILIES = 5;

export const verdictsOf = (reports: readonly Report[]): Verdict[] =>
  reports.flatMap((report) => ('verdict' in report ? [report.verdict] : []));

const isProved = (verdict: Verdict): boolean => headline(verdict).label === 'PROVED';
const worstCasesOf = ({ worstCases, claims }: Verdict): Verdict['worstCases'] =>
  worstCases.filter(({ claim }) => claims[claim].expected === 'holds');
const hasWorstCase = (verdict: Verdict): boolean => worstCasesOf(verdict).length > 0;

/** Counts for the largest families, and for all others together. */
export function familyTable(reports: readonly Report[]): string[] {
  const families = Map.groupBy(reports, ({ id }) => (id.includes('/') ? id.split('/')[0] : 'your files'));
  const groups = [...families].sort(([, a], [, b]) => b.length - a.length);
  if (groups.length > MAX_FAMILIES) {
    const rest = groups.splice(MAX_FAMILIES - 1);
    groups.push([`${rest.length} more`, rest.flatMap(([, members]) => members)]);
  }
  const rows = groups.map(([family, members]) => {
    const counts = [hasPassed, hasWorstCase, isProved].map((test) => verdictsOf(members).filter(test).length);
    return [family, ...[members.length, ...counts].map(formatCount)];
  });
  const header = ['family', 'theorems', 'passed', 'PEP solved', 'proved'];
  return columns(header, rows, ['left', 'right', 'right', 'right', 'right'])
    .split('\n')
    .map((line) => `  ${line}`);
}

/** One row for each theorem, with a legend. */
export function theoremTable(reports: readonly Report[]): string[] {
  const header = ['theorem', 'result', 'max ratio', 'worst/bound', 'mutants', 'ablations'];
  const legend: LabeledRow[] = [
    ['HOLDS', 'no counterexample found; not proved'],
    ['OPEN', 'inconclusive'],
    ['max ratio', 'largest measured/bound in the tests; above 1 is a violation or sampling error'],
    ['worst/bound', 'largest worst case of the performance estimation problem (PEP), over the bound'],
    ['mutants', 'deliberately false variants of a claim: killed/declared'],
    ['ablations', 'claims with one assumption removed: refuted/declared'],
  ];
  return [
    columns(header, reports.map(theoremRow), ['left', 'left', 'right', 'right', 'right', 'right']),
    '',
    ...formatRows(legend, 2),
  ];
}

function theoremRow(report: Report): TableCell[] {
  if (!('verdict' in report)) return [report.id, { text: 'ERROR', paint: red }, '-', '-', '-', '-'];
  const { verdict } = report;
  const largest = (ratios: readonly number[]): string => (ratios.length > 0 ? formatRatio(maxOf(ratios)) : '-');
  // The details of an unexpected result are printed above the table.
  const { label } = headline(verdict);
  const text = {
    'as expected': label === 'REFUTED AS EXPECTED' ? 'PASSED' : label,
    wrong: 'FAILED',
    inconclusive: 'OPEN',
  }[verdictStatus(verdict)];
  return [
    report.id,
    { text, paint: COLORS[verdictStatus(verdict)] },
    largest(assertedClaims(verdict).flatMap((claim) => maxRatio(claim) ?? [])),
    largest(worstCasesOf(verdict).map(({ boundOverWorst }) => worstOverBound(boundOverWorst))),
    ...[verdict.mutants, verdict.ablations].map((all) => (all.length > 0 ? `${countKilled(all)}/${all.length}` : '-')),
  ];
}

/** Counts the theorems that passed by their strongest evidence. */
export function evidenceLines(verdicts: readonly Verdict[]): string[] {
  const passed = verdicts.filter((verdict) => hasPassed(verdict) && assertedClaims(verdict).length > 0);
  const unproved = passed.filter((verdict) => !isProved(verdict));
  const solved = unproved.filter(hasWorstCase).length;
  const counts = [
    [passed.length - unproved.length, 'proved in exact arithmetic'],
    [solved, 'not proved; checked against the worst case (PEP) for selected k'],
    [unproved.length - solved, 'not proved; no counterexample found in numerical tests'],
  ] as const;
  const width = formatCount(passed.length).length;
  const lines = counts.flatMap(([count, text]) =>
    count > 0 ? `  ${formatCount(count).padStart(width)}  ${text}` : [],
  );
  return lines.length > 0 ? ['Strongest evidence', ...lines] : [];
}

/** Counts the statements that are false by design, and how many of them were refuted. */
export function controlLines(verdicts: readonly Verdict[]): string[] {
  const controls = Object.entries({
    mutant: verdicts.flatMap(({ mutants }) => mutants),
    ablation: verdicts.flatMap(({ ablations }) => ablations),
    'known false claim': verdicts.flatMap(({ claims }) => claims.filter(({ expected }) => expected === 'violated')),
  }).filter(([, all]) => all.length > 0);
  if (controls.length === 0) return [];
  const isComplete = controls.every(([, all]) => countKilled(all) === all.length);
  const counts = controls.map(
    ([noun, all]) => `${isComplete ? '' : `${formatCount(countKilled(all))} of `}${plural(all.length, noun)}`,
  );
  return [
    `Controls (false by design; ${isComplete ? 'all were refuted, as expected' : 'only these were refuted'})`,
    `  ${counts.join(', ')}`,
  ];
}

/** Lists the warnings about theorems that passed, or only counts those theorems. */
export function warningLines(verdicts: readonly Verdict[], verbose: boolean): string[] {
  const affected = verdicts.filter((verdict) => hasPassed(verdict) && warnings(verdict).length > 0);
  if (affected.length === 0) return [];
  if (!verbose) return [`${plural(affected.length, 'theorem')} passed with a warning, which --verbose prints.`];
  const details = affected.flatMap((verdict) => [`  ${verdict.id}`, ...formatRows([['', ...warnings(verdict)]], 2)]);
  return ['Warnings', ...details];
}
