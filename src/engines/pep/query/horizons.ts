/** Finds the horizons to which a claim applies. */

import { freeSymbols } from '../../../language/ir/formula.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { valueIn } from './symbols.ts';

/** The horizons that can replace a requested one. */
const CANDIDATES = [1, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 25, 30, 40, 50];

/**
 * Returns the requested horizons that are in the theorem's range and satisfy the claim's condition. Each other one is
 * replaced by the next that does.
 */
export function applicableHorizons(
  { theorem }: TheoremUnderTest,
  claim: number,
  requested: readonly number[],
): number[] {
  const [low, high] = theorem.horizon;
  const { when } = theorem.claims[claim];
  // A condition on anything but the iteration is tested when the PEP is formulated.
  const isKnown = when !== undefined && freeSymbols(when).every((symbol) => symbol === 'k' || symbol === 'T');
  const most = theorem.hasOpenHorizon ? Number.POSITIVE_INFINITY : high;
  const applies = (k: number): boolean => k >= low && k <= most && (!isKnown || valueIn(when, { k, T: k }) !== 0);
  const all = [...new Set([...CANDIDATES, ...requested, low, high])].filter(applies).sort((a, b) => a - b);
  const found = new Set<number>();
  for (const horizon of requested) {
    const next = all.find((k) => k >= horizon && !found.has(k)) ?? all.findLast((k) => !found.has(k));
    if (next !== undefined) found.add(next);
  }
  return [...found].sort((a, b) => a - b);
}
