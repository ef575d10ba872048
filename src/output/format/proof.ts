/** Formats the results of `prove`, `bestRate` and `verify` as text: the verdict, then the evidence. */

import type { BestRateResult } from '../../api/bestRate.ts';
import type { ProveResult } from '../../api/prove.ts';
import type { VerificationResult } from '../../api/verify.ts';
import {
  formatNumber,
  formatRows,
  formatValues,
  joinSections,
  type LabeledRow,
  plural,
  wrap,
} from '../../common/layout.ts';
import { shellPath } from '../../common/shell.ts';
import { type ExplanationOptions, type Headline, headlineLines } from './explain.ts';
import { readingLines } from './reading.ts';
import { comparisonText } from './worstCase.ts';

export const regionText = (region: readonly string[]): string =>
  `${region.length > 0 ? `for ${region.join(', ')}, ` : ''}in any dimension`;

const PROOF_HEADLINES: Readonly<Record<ProveResult['status'], Headline>> = {
  proved: { label: 'PROVED' },
  'proved in part': { label: 'PROVED IN PART', remark: 'only on a part of the parameter region' },
  'not found': { label: 'NOT PROVED', remark: 'this does not mean that the claim is false' },
};

/** Formats a proof as `boundlab prove` prints it. */
export function explainProof(result: ProveResult, { name, highlight }: ExplanationOptions = {}): string {
  const { status, statement, region, why, invariants = [] } = result;
  const origin = result.fromTheorem
    ? 'taken from the theorem file'
    : `found by solving ${plural(result.solves, 'SDP')} in ${result.seconds.toFixed(1)} s`;
  const rows: LabeledRow[] = [
    ['Valid', ...(region ? [regionText(region)] : [])],
    ['Reason', ...(why ? [why] : [])],
    ['Lyapunov function', ...invariants.flatMap((invariant) => wrap(invariant, 78).map((verbatim) => ({ verbatim })))],
    ['Proof', ...(region ? [`${origin}; checked in exact arithmetic`] : [])],
    ['Derivation', ...(result.derivation ? [result.derivation, derivationHint(name ?? result.id)] : [])],
    ['Not examined', ...(result.otherClaims ?? []).map((index) => `the claim with index ${index}`)],
  ];
  const heading = headlineLines(PROOF_HEADLINES[status], name ?? result.id, highlight);
  const header = [...heading, ...(statement ? [`  ${statement}`] : []), ...readingLines(result.reading)];
  return joinSections([header, formatRows(rows, 2)]);
}

/** Says where to read the derivation of a bound of ours. */
export const derivationHint = (id: string): string => `\`boundlab report ${shellPath(id)}\` typesets the derivation`;

/** Formats a rate as `boundlab prove --best-rate` prints it. */
export function explainBestRate(result: BestRateResult, { name, highlight }: ExplanationOptions = {}): string {
  const { rate, symbols, quantity, lyapunovFunction } = result;
  const headline = { label: `RATE ${formatNumber(rate)}`, remark: 'numerical; not proved' };
  const rows: LabeledRow[] = [
    ['Setting', formatValues(symbols)],
    ['Contraction', `V_{k+1} <= ${formatNumber(rate)} V_k for every k, in any dimension`],
    ['Applies to', `${quantity}; ${(Math.log(10) / -Math.log(rate)).toFixed(1)} iterations per factor of 10`],
    ['Lyapunov function', { verbatim: `V_k = ${lyapunovFunction}` }],
  ];
  return joinSections([headlineLines(headline, name ?? result.id, highlight), formatRows(rows, 2)]);
}

/** Formats a verification as `boundlab verify` prints it. */
export function explainVerification(result: VerificationResult, { name, highlight }: ExplanationOptions = {}): string {
  const { status, why, id, statement, matchesTheorem, kind } = result;
  const heading = (headline: Headline): string[] => headlineLines(headline, name ?? id, highlight);
  const unchecked: LabeledRow = ['File claims', statement];
  if (status === 'not verified')
    return joinSections([heading({ label: 'NOT VERIFIED' }), formatRows([['Reason', why ?? ''], unchecked], 2)]);
  const rows = verificationRows(result);
  if (matchesTheorem)
    return joinSections([
      [...heading({ label: 'VERIFIED', remark: `a ${kind}` }), ...wrap(statement, 98).map((line) => `  ${line}`)],
      formatRows([...rows, ['Theorem', `the ${kind} matches ${id}`]], 2),
    ]);
  return joinSections([
    heading({ label: 'INCONCLUSIVE', remark: `the ${kind} is valid, but was not compared with its theorem` }),
    formatRows([unchecked, ...rows, ['Theorem', `${id} is not in the handbook; pass its file as well`]], 2),
  ]);
}

function verificationRows(result: VerificationResult): LabeledRow[] {
  const checked = 'in exact arithmetic: the multipliers are nonnegative, the function values cancel, and the';
  if (result.kind === 'proof')
    return [
      ['Shows', ...(result.shows ?? [])],
      ['Checked', `${checked} remainder is a sum of squares`],
    ];
  const { tolerance, claim } = result;
  return [
    ['Checked', `${checked} slack matrix is positive semidefinite`],
    ['Tolerance', ...(tolerance === '0' ? [] : [`errors of up to ${tolerance} in the coefficients of the SDP`])],
    ['Bound', ...(claim ? [comparisonText(claim)] : [])],
  ];
}
