/** Words the results about a claim. The search, the lists and a theorem's page take their labels from here. */

import type { ClaimRecord, RateEntry } from '../data/data.ts';
import { numberText } from './figure/scale.ts';
import { ATTAINED, isEquality, tightText } from './phrases.ts';

/**
 * Says how far the measured curve ends below its bound. For two linear rates, such as 0.9^k and 0.91^k, that ratio
 * grows with k and says nothing.
 */
function curveText(rate: RateEntry | undefined): string | undefined {
  const { measured, bound } = rate?.points.at(-1) ?? {};
  if (!rate || !measured || !bound || rate.boundLabel) return undefined;
  if (rate.vacuousInRun) return 'vacuous in the measured run';
  if (rate.loose) return 'loose in the measured run';
  if (rate.xScale === 'linear') return 'near the measured linear rate';
  return `${numberText(Math.max(1, bound / Math.abs(measured)), 2)} times the measured curve`;
}

/** Tests whether the exact worst case is clearly on the safe side of the bound for some parameters. */
export const exceedsWorstCase = ({ overWorstCase = 1 }: ClaimRecord): boolean => !(overWorstCase < 1.001);

/** Returns the rate that was measured for this very claim, in the given cell if there is one. */
export const rateOf = (rates: readonly RateEntry[], id: string, { index }: ClaimRecord, place?: string) =>
  rates.find((rate) => rate.id === id && rate.claim === index && (!place || !rate.place || rate.place === place));

/** Says in a few words how tight a claim is. */
export function tightnessLabel(claim: ClaimRecord, rate: RateEntry | undefined): string {
  const { verdict, tightness, tightAt, isTailBound } = claim;
  if (verdict === 'violated') return 'no, it is false';
  if (isEquality(claim)) return 'exact';
  const onCurve = curveText(rate);
  if (tightness === null) return onCurve ?? 'unknown';
  // The tightness of such a claim is a failure rate, and not a fraction of the bound.
  if (isTailBound) return tightness === 0 ? 'it never failed' : 'the failure rate is within the claimed probability';
  if (tightness < ATTAINED) return onCurve ?? tightText(tightness, tightAt);
  const attained = exceedsWorstCase(claim) ? 'attained for some parameters' : tightText(tightness, tightAt);
  return onCurve && rate!.loose ? `${attained}, but ${onCurve}` : attained;
}

/** Names the first ablation of a claim. */
export function breaksLabel({ breaks: [first] }: ClaimRecord): string | undefined {
  return first && `${first.label}${first.isShared ? ' (for one of the theorem’s claims)' : ''}`;
}
