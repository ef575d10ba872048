/** Defines the status of a rate, and the texts that accompany it. */

import { formatNumber } from '../../../common/layout.ts';

export interface Judgment {
  /**
   *     same rate, faster   the curve stays below the bound, and its slope is that of the bound or steeper
   *     separated           it stays below the bound, and its ablation ends clearly above
   *     measured            no excess was found, and no slope is compared
   *     slower              in a cell of the survey, its slope is clearly flatter than that of the bound
   *     bound exceeded      it is above the bound, beyond rounding and sampling error
   */
  readonly status: 'measured' | 'separated' | 'same rate' | 'faster' | 'slower' | 'bound exceeded' | 'inconclusive';
  readonly reason?: string;
  readonly caveat?: string;
}

export const inconclusive = (reason: string): Judgment => ({ status: 'inconclusive', reason });

export const attainsRate = ({ status }: { readonly status: string }): boolean =>
  status === 'same rate' || status === 'faster';

/** Rounds a number for a reason. */
export const threeDigits = (value: number): number => Number(value.toPrecision(3));

export const joinNotes = (...notes: (string | false | null | undefined)[]): string | null =>
  notes.filter(Boolean).join('; ') || null;

/**
 * Rounds to three digits, or to as many as six where that would give 1, which is the excluded limit of many parameters.
 */
export function shortValue(value: number): string {
  if (Number.isInteger(value)) return formatNumber(value);
  let digits = 3;
  while (digits < 6 && Number(value.toPrecision(digits)) === 1) digits++;
  return formatNumber(value, digits);
}

/** Starts the name of the control that stops moving at the first point of the sweep. */
export const STOPPED_AT = 'stopped at';
