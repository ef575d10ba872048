/** The stage `units`: dimensional analysis, and a metamorphic test that rescales f and x. */

import { UnitError } from '../../../language/check/units.ts';
import { hasCode, NO_FORMULA } from '../../../language/ir/boundCode.ts';
import type { Similarity } from '../../../model/problems/rescaling.ts';
import { comparer } from '../../../model/simulation/compare/compare.ts';
import { prepare } from '../../../model/simulation/run/prepareRuns.ts';
import { rowScope } from '../../../model/simulation/run/rowScope.ts';
import { catchUnsupported } from '../../../model/simulation/run/testRunner.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import { measuredSymbols, type TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { FLOAT_SLACK, UNDERFLOW } from '../../../model/simulation/tolerances.ts';
import { seededStreams } from '../../../numerics/random.ts';
import { rescaled } from '../dimensions/rescaled.ts';
import { checkDimensions, hasNumericConstant, VaryingUnitError } from '../dimensions/units.ts';

/** Powers of four, so that products, quotients and square roots stay exact in float64. */
const RESCALING: Similarity = { value: 16, length: 4 };

/**
 * Checks the units of the formulas, and runs the rescaling test if they fit. A bound whose units do not fit is true at
 * most for some scales of f and x. That is only a warning: the other stages try many scales.
 */
export function testUnits(
  underTest: TheoremUnderTest,
  testCases: readonly TestCase[],
): { outcome: 'holds' | 'not-applicable'; why?: string; warning?: string } {
  const { system, method, claims } = underTest.theorem;
  if (system) return { outcome: 'not-applicable', why: `the method has ${system.feature}` };
  if (method?.external && claims.some(({ right }) => hasCode(right)))
    return { outcome: 'not-applicable', why: NO_FORMULA };
  try {
    checkDimensions(underTest);
    return { outcome: 'holds', why: checkRescaling(underTest, testCases) };
  } catch (error) {
    if (!(error instanceof UnitError)) throw error;
    if (error instanceof VaryingUnitError) return { outcome: 'not-applicable', why: error.problem };
    if (hasNumericConstant(underTest))
      return { outcome: 'not-applicable', why: 'a constant is given as a number, which fixes the units' };
    return {
      outcome: 'not-applicable',
      why: 'the units do not fit',
      warning: `${error.problem}. ${error.advice ?? ''}`.trim(),
    };
  }
}

/**
 * Replaces f by 16 f(x/4), and scales every constant and parameter by its unit. The ratio measured/bound must not
 * change. This finds constants, methods and measures with a wrong unit.
 *
 * @returns The reason why the test does not apply, or undefined if it passes.
 * @throws UnitError if the ratio changes.
 */
export function checkRescaling(underTest: TheoremUnderTest, testCases: readonly TestCase[]): string | undefined {
  const { theorem, seedName } = underTest;
  const isComputation = Boolean(theorem.computation);
  if (isComputation) return 'the rescaling test needs an objective; the units of the formulas were checked';
  if (theorem.problem) return 'the theorem is about one explicit function, which has no units';
  if (theorem.method?.external)
    return 'an external program may have its own constants; the units of the formulas were checked';
  for (const testCase of testCases) {
    const { testCase: scaledTestCase, transform } = rescaled(underTest, testCase, RESCALING);
    // The first supported mode is used. 'float64 moments' computes expectations without sampling.
    const modes = theorem.claims.some(({ quantifier }) => quantifier.kind === 'in-expectation')
      ? (['float64 moments', 'float64'] as const)
      : (['float64'] as const);
    for (const mode of modes) {
      const streams = () => seededStreams('rescale', seedName);
      const original = catchUnsupported(() => prepare(underTest, testCase, mode).run(streams()));
      const scaled = catchUnsupported(() => prepare(underTest, scaledTestCase, mode, transform).run(streams()));
      if (original instanceof Error || scaled instanceof Error) continue;
      compareRatios(underTest, original, scaled);
      break;
    }
  }
  return undefined;
}

/** A run has its arithmetic `A`, `rows` of measurements, and a `scope` with the values of constants and parameters. */
type Run = ReturnType<ReturnType<typeof prepare>['run']>;

function compareRatios(underTest: TheoremUnderTest, original: Run, scaled: Run): void {
  const { theorem, id } = underTest;
  for (const claim of theorem.claims) {
    if (claim.is === '<=>') continue;
    const test = comparer(claim, original.A, `theorem ${id}`, { measured: measuredSymbols(underTest) });
    original.rows.forEach((measurements, index) => {
      const originalScope = rowScope(original.scope, measurements, original.A);
      const scaledScope = rowScope(scaled.scope, scaled.rows[index], scaled.A);
      if (!test.applies(originalScope)) return;
      const compareSides = (run: Run, scope: typeof originalScope) => {
        const left = test.left(scope);
        const right = test.right(scope);
        const roundingError = test.sumOfErrors(run.roundingErrors[index] ?? {});
        return test.compare(left, right, scope, roundingError);
      };
      const before = compareSides(original, originalScope);
      const after = compareSides(scaled, scaledScope);
      const lacksRatio = [before, after].some(({ outcome }) => outcome === 'skipped' || outcome === 'undefined');
      if (claim.is === '=' || lacksRatio) return;
      const tolerance = FLOAT_SLACK * 1e3 * Math.max(before.ratio, after.ratio, UNDERFLOW);
      if (before.ratio === after.ratio || Math.abs(before.ratio - after.ratio) <= tolerance) return;
      throw new UnitError({
        where: `theorem ${id}, dimensions`,
        problem: `measured/bound changes from ${before.ratio} to ${after.ratio} when f and x are rescaled, at ${JSON.stringify(measurements.k ?? index)}`,
        advice: 'The method or the claim depends on the scale of f or x, or a symbol does not have its declared unit.',
      });
    });
  }
}
