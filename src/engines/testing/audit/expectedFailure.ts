/** Tests a claim that is expected to fail, such as a mutant. */

import { UnsupportedError } from '../../../common/errors.ts';
import { isOutOfWork } from '../../../common/work.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import {
  type ComparisonMode,
  type ComparisonRecord,
  comparisonRecords,
} from '../../../model/simulation/compare/comparisonRecords.ts';
import { catchUnsupported, type LabeledTestCase, type TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { FLOAT_MARGIN } from '../../../model/simulation/tolerances.ts';
import { testClaim } from '../testClaim.ts';
import { type ClaimResult, FLOAT_DIGITS } from '../verdict/claimResult.ts';

/**
 * An excess far above the rounding error of float64 decides the result at once. Otherwise the claim is tested like one
 * that should hold.
 */
export function testFalseClaim(runner: TestRunner, claim: Claim, entries: readonly LabeledTestCase[]): ClaimResult {
  const mode = DIRECT_COMPARISON[claim.quantifier.kind];
  if (mode)
    for (const entry of entries) {
      if (!FIXED_ORIGINS.has(entry.origin) && isOutOfWork()) break;
      const record = catchUnsupported(() => largestViolation(runner, claim, entry, mode));
      if (record === undefined || record instanceof UnsupportedError) continue;
      const { leftText: measured, rightText: bound } = record.comparison;
      const violation = { mode, record, measured, bound, digits: FLOAT_DIGITS };
      return { outcome: 'violated', testMethods: [], flags: [], tallies: new Map(), violation };
    }
  return testClaim(runner, claim, entries);
}

/** The origins of the test cases that do not depend on the seed: the theorem's examples, and explicitly given ones. */
const FIXED_ORIGINS: ReadonlySet<LabeledTestCase['origin']> = new Set(['tight', 'case']);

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
  entry: LabeledTestCase,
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
