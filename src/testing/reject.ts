/**
 * Tests a claim that is expected to fail, such as a mutant. It also counts the random test cases that refute the claim,
 * since a claim that only a few refute may survive with another seed.
 */

import { UnsupportedError } from '../common/errors.js';
import { isOutOfWork } from '../common/work.js';
import type { Claim } from '../definitions/theorem.js';
import { type ComparisonMode, type ComparisonRecord, comparisonRecords } from '../simulation/comparisonRecords.js';
import { catchUnsupported, type Entry, type TestRunner } from '../simulation/testRunner.js';
import { FLOAT_MARGIN } from '../simulation/tolerances.js';
import { type ClaimResult, FLOAT_DIGITS, type Violation } from './claimResult.js';
import { testClaim } from './testClaim.js';

/** If a smaller fraction of the generated test cases refutes a claim, another seed may generate none that does. */
const RELIABLE_FRACTION = 1 / 8;

/**
 * An excess far above the rounding error of float64 decides the result at once. Otherwise the claim is tested like one
 * that should hold. If only a few generated test cases refute it, `refuters` is their number.
 */
export function testFalseClaim(runner: TestRunner, claim: Claim, entries: readonly Entry[]): ClaimResult {
  const mode = DIRECT_COMPARISON[claim.quantifier.kind];
  const all: Violation[] = [];
  const refuted = (refuters?: number): ClaimResult => {
    return { verdict: 'violated', testMethods: [], flags: [], tallies: new Map(), violation: all[0], refuters };
  };
  if (mode)
    for (const entry of entries) {
      if (!FIXED_ORIGINS.has(entry.origin) && isOutOfWork()) break;
      const record = catchUnsupported(() => largestViolation(runner, claim, entry, mode));
      if (record === undefined || record instanceof UnsupportedError) continue;
      const { leftText: measured, rightText: bound } = record.comparison;
      all.push({ mode, record, measured, bound, digits: FLOAT_DIGITS });
      if (FIXED_ORIGINS.has(entry.origin) || all.length >= RELIABLE_FRACTION * entries.length) return refuted();
    }
  if (all.length > 0) return refuted(all.length);
  const result = testClaim(runner, claim, entries);
  if (!mode || !result.violation || FIXED_ORIGINS.has(result.violation.record.entry.origin)) return result;
  const violating = entries.filter((entry) => {
    const records = catchUnsupported(() =>
      comparisonRecords(runner, claim, entry, { run: result.violation!.record.run, mode }),
    );
    return Array.isArray(records) && records.some(({ comparison }) => comparison.outcome === 'violated');
  });
  const isRare = violating.length > 0 && violating.length < RELIABLE_FRACTION * entries.length;
  return isRare ? { ...result, refuters: violating.length } : result;
}

/** The origins of the test cases that do not depend on the seed: the theorem's examples, and explicitly given ones. */
const FIXED_ORIGINS: ReadonlySet<Entry['origin']> = new Set(['tight', 'case']);

/** The kinds of claims that a single comparison can refute, and whether it compares one run or an exact expectation. */
export const DIRECT_COMPARISON: Partial<Record<Claim['quantifier']['kind'], ComparisonMode>> = {
  'every-run': 'every-run',
  limit: 'every-run',
  'in-expectation': 'expectation',
};

/** Returns the largest violation on a test case that is clearly not a rounding error. */
export function largestViolation(
  runner: TestRunner,
  claim: Claim,
  entry: Entry,
  mode: ComparisonMode,
): ComparisonRecord | undefined {
  const runs = mode === 'every-run' && runner.isRandom(entry.testCase) ? runner.effort.runs : 1;
  let largest: ComparisonRecord | undefined;
  for (let run = 0; run < runs; run++)
    for (const record of comparisonRecords(runner, claim, entry, { run, mode })) {
      const { outcome, ratio } = record.comparison;
      const isClear = claim.is === '<=>' || (ratio > 1 + FLOAT_MARGIN && ratio < Number.POSITIVE_INFINITY);
      if (outcome === 'violated' && isClear && ratio > (largest?.comparison.ratio ?? 0)) largest = record;
    }
  return largest;
}
