/** Turns solved performance estimation problems (PEPs) into the records and sentences of a verdict. */

import { steps } from '../../common/layout.ts';
import { inUserSymbols } from '../../language/print/notation.ts';
import { isOfFamily } from '../../model/simulation/setup/hypotheses.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { derivedValues, statedValues } from '../../model/simulation/text/describe.ts';
import type { Suspicion } from '../testing/stages/worstCaseStage.ts';
import type { ExactRecord } from '../testing/verdict/verdict.ts';
import type { BoxSearch } from './parameterBox.ts';
import type { SolvedWorstCase, WorstCase } from './worstCase.ts';

/**
 * Whether the PEP maximizes left - right plus an arbitrary offset, so that its value and bound are not the sides of the
 * claim.
 */
export const isDifference = ({ pep }: SolvedWorstCase): boolean => pep.measuredRight === 'difference';

export function toRecord({ theorem }: TheoremUnderTest, solved: SolvedWorstCase): ExactRecord {
  const { claim, horizon, symbols, value, bound, boundOverWorst, exactness, relaxationReason } = solved.worst;
  return {
    claim,
    horizon,
    symbols: statedValues(theorem, symbols),
    value,
    bound,
    boundOverWorst,
    exactness,
    ...(relaxationReason !== undefined && { relaxationReason }),
    ...(solved.worst.identified && { isIdentified: true }),
    ...(isDifference(solved) && { isDifference: true }),
  };
}

export const toRecords = (underTest: TheoremUnderTest, worstCases: readonly SolvedWorstCase[]): ExactRecord[] =>
  worstCases.map((worstCase) => toRecord(underTest, worstCase));

/** Returns a phrase such as "after 2 steps, with L = 1, D = 1". */
export function describeLocation({ theorem }: TheoremUnderTest, { horizon, symbols }: WorstCase): string {
  const values = Object.entries({ ...inUserSymbols(symbols), ...derivedValues(theorem, { ...symbols, T: horizon }) })
    .filter(([symbol]) => symbol !== 'T' && !isOfFamily(theorem, symbol))
    .map(([symbol, x]) => `${symbol} = ${Number(x.toPrecision(6))}`);
  return `after ${steps(horizon)}, with ${values.join(', ')}`;
}

/** Describes a worst case that is not within the bound. */
export function describeExcess(
  underTest: TheoremUnderTest,
  solved: SolvedWorstCase,
  verdict: 'violated' | 'inconclusive',
): string {
  const { value, bound, lower, upper, status, relaxationReason, reason, classes } = solved.worst;
  const start = `${describeLocation(underTest, solved.worst)}, the worst case`;
  const functions = classes.join(' + ');
  if (status === 'unbounded')
    return `${start} over ${functions} seems unbounded, but no counterexample was constructed`;
  const caveat = reason ?? relaxationReason;
  if (isDifference(solved))
    return verdict === 'violated'
      ? `${start} over ${functions} violates the claim`
      : `${start} may violate the claim; ${caveat ?? 'no counterexample was constructed'}`;
  // More than 6 digits are printed only to distinguish the worst case from the bound.
  const digits = value.toPrecision(6) === bound.toPrecision(6) ? 10 : 6;
  const rounded = (x: number): number => Number(x.toPrecision(digits));
  const isRatio = solved.pep.measuredRight === 'ratio';
  const comparison = isRatio ? ' times the right side' : `, the bound ${rounded(bound)}`;
  if (verdict === 'violated') return `${start} over ${functions} is ${rounded(value)}${comparison}`;
  const why = caveat ?? `no counterexample was constructed (lower estimate ${rounded(lower)})`;
  return `${start} is estimated to be at most ${rounded(upper)}${comparison}; ${why}`;
}

/** Describes worst cases that are below the bound, but are extrapolated to cross it at a longer horizon. */
export function describeCrossing(
  underTest: TheoremUnderTest,
  { last, horizon, nextRatio }: NonNullable<BoxSearch['crossing']>,
): Suspicion {
  const location = describeLocation(underTest, last.worstCase.worst);
  const size = isDifference(last.worstCase) ? 'is below' : `is ${Number(last.ratio.toPrecision(3))} of`;
  const reason = `${location}, the worst case ${size} the bound, and rises so fast that it may exceed it after about ${steps(horizon)}`;
  return { ratio: nextRatio ?? last.ratio, reason };
}

/** Says how many worst cases were discarded, if any, and gives the reason for the first. */
export function describeDiscarded(
  all: readonly SolvedWorstCase[],
  remaining: readonly SolvedWorstCase[],
): string | undefined {
  const discarded = all.filter((worstCase) => !remaining.includes(worstCase));
  if (discarded.length === 0) return undefined;
  const { horizon, reason } = discarded[0].worst;
  return `${discarded.length} of ${all.length} worst cases were discarded: after ${steps(horizon)} ${reason}`;
}
