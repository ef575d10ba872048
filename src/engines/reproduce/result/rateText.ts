/** Writes a measured rate as text. */

import { unicodeSymbol } from '../../../common/greek.ts';
import { formatFactor, formatNumber } from '../../../common/layout.ts';
import type { Reproduction } from './reproduction.ts';

/** Formats a fitted slope as `k^-0.98`, or for a linear rate as `0.91^k`. */
export function formatDecay(
  { variable, factors }: Pick<Reproduction, 'variable' | 'factors'>,
  slope: number | null,
): string {
  if (slope === null) return '';
  if (factors) return `${formatFactor(Math.exp(slope))}^k`;
  const symbol = unicodeSymbol(variable);
  return `${symbol.length > 1 ? `(${symbol})` : symbol}^${(Math.round(100 * slope) / 100).toFixed(2)}`;
}

/** Divides the iterations that a linear bound needs for some accuracy by the measured ones. */
export const speedupOf = ({ factors, fitted, boundSlope }: Pick<Reproduction, 'factors' | 'fitted' | 'boundSlope'>) =>
  factors && fitted && boundSlope ? fitted / boundSlope : null;

export const formatSpeedup = (speedup: number): string => `${formatNumber(speedup, 2)} times as fast as the bound`;
