/** Describes how runs approach a claimed limit, such as `gap -> 0`. No finite run proves or refutes such a claim. */

import type { Claim } from '../definitions/theorem.js';
import { comparisonRecords } from '../simulation/comparisonRecords.js';
import type { Entry, TestRunner } from '../simulation/testRunner.js';

/** A shorter run shows no trend. */
const MIN_ITERATIONS = 8;

/** Returns the reason that a limit is undecided, with the trend of the given test cases. */
export function describeLimitTrend(runner: TestRunner, claim: Claim, entries: readonly Entry[]): string {
  const runs = entries
    .map((entry) => comparisonRecords(runner, claim, entry, { run: 0, mode: 'every-run' }))
    .map((records) => records.map(({ comparison }) => Math.abs(comparison.left - comparison.right)))
    .filter((distances) => distances.length >= MIN_ITERATIONS && distances.some((distance) => distance !== 0));
  const trend = `; the distance to it decreased in ${runs.filter(isDecreasing).length} of ${runs.length} runs`;
  return `a finite run cannot decide a limit${runs.length > 0 ? trend : ''}. State a rate, such as O(1/k), or give the claim a condition such as "when k >= 1000" and a \`tolerance\``;
}

/** Compares the maxima of the two halves of a run, so that an oscillation is not mistaken for a trend. */
function isDecreasing(distances: readonly number[]): boolean {
  const middle = Math.floor(distances.length / 2);
  const maximum = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b));
  return maximum(distances.slice(middle)) < maximum(distances.slice(0, middle));
}
