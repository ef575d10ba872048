/** Detects convergence claims whose tests cannot fail, because they also pass for a method that makes no progress. */

import { maxOf } from '../../../common/arrays.ts';
import { BoundlabError, UnsupportedError } from '../../../common/errors.ts';
import { isOutOfWork } from '../../../common/work.ts';
import { literal } from '../../../language/ir/build.ts';
import { freeSymbols, previousKeys } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { constantIndex, isApply } from '../../../language/ir/traverse.ts';
import { spanText } from '../../../language/syntax/source.ts';
import { mapMethod } from '../../../model/definitions/applyChange.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { Method } from '../../../model/definitions/method.ts';
import type { MethodContext, Step } from '../../../model/definitions/methodContext.ts';
import { type ComparisonRecord, comparisonRecords } from '../../../model/simulation/compare/comparisonRecords.ts';
import type { Effort } from '../../../model/simulation/effort.ts';
import { type LabeledTestCase, TestRunner } from '../../../model/simulation/run/testRunner.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { FLOAT_MARGIN } from '../../../model/simulation/tolerances.ts';
import { decreasesWithSteps } from '../audit/decreasingBound.ts';
import { DIRECT_COMPARISON } from '../audit/expectedFailure.ts';
import { attemptFarOut } from '../proposals/attempt.ts';
import { estimateRatios } from '../sampling/sampled.ts';
import { hasSuspect } from './searches.ts';

/** The two deliberately broken variants (mutants) of a method: one does not move, and one reverses each step. */
export const MUTANTS: Readonly<Record<'still' | 'uphill', (step: Step, context: MethodContext) => Step>> = {
  still: () => () => {},
  uphill(step, { space }) {
    const previous = space.zeros();
    return (x, k) => {
      space.copy(previous, x);
      step(x, k);
      space.mix(x, space.scalar.of(-1), previous, space.scalar.of(2));
    };
  },
};

/** A sampled claim kills a mutant if this many runs put its mean this many standard errors above the bound. */
const SAMPLING = { runs: 16, errors: 3 };
/** The number of test cases on which the bound is examined for a decrease. */
const EXAMINED = 6;
/** A term below this fraction of the largest term of a run may be a rounding error. */
const NEGLIGIBLE = 1e-14;
const ONE_RUN = { run: 0, mode: 'every-run', ignoresHypotheses: true } as const;

/**
 * Returns whether a claim with a decreasing bound also passes the random tests and the long runs if the method does
 * not move. A quantity that is then 0, such as the length of a step, is tested with reversed steps instead.
 */
export const isVacuous = (runner: TestRunner, claim: Claim, pool: readonly LabeledTestCase[]): boolean =>
  survivingMutant(runner, claim, pool) !== undefined;

/** Returns the runner of the broken method that makes a claim vacuous, if there is one. */
export function survivingMutant(
  runner: TestRunner,
  claim: Claim,
  pool: readonly LabeledTestCase[],
): TestRunner | undefined {
  const { underTest, seed, effort } = runner;
  const { method, system } = underTest.theorem;
  if (system?.hasIterate === false) return undefined;
  if (!method || claim.is !== '<=' || claim.expected !== 'holds') return undefined;
  // A method that makes no progress falls behind a bound late.
  const entries = pool.toSorted((a, b) => b.testCase.parameters.T - a.testCase.parameters.T);
  const longest = entries.slice(0, EXAMINED);
  if (!longest.some(({ testCase }) => decreasesWithSteps(underTest, claim, testCase))) return undefined;
  const [still, uphill] = mutantRunners(underTest, seed, effort);
  const mutant = entries.every((entry) => vanishes(still, claim, entry)) ? uphill : still;
  if (entries.some((entry) => isOutOfWork() || fails(mutant, claim, entry))) return undefined;
  // A claim about x_1 does not depend on the steps if the initial lines of the method compute that point.
  if (entries.every((entry) => listLeftSides(mutant, claim, entry) === listLeftSides(runner, claim, entry)))
    return undefined;
  return hasSuspect(mutant, [claim], pool) ? undefined : mutant;
}

const listLeftSides = (runner: TestRunner, claim: Claim, entry: LabeledTestCase): string =>
  String(
    attemptFarOut(() => comparisonRecords(runner, claim, entry, ONE_RUN))?.map(({ comparison }) => comparison.left),
  );

/**
 * Tests whether an upper bound was compared only with 0. A bound that is 0 itself states just that.
 *
 * @param highest - The comparison with the largest ratio.
 */
export function isLeftSideZero(
  runner: TestRunner,
  claim: Claim,
  highest: ComparisonRecord | undefined,
  pool: readonly LabeledTestCase[],
): boolean {
  if (claim.is !== '<=' || highest?.comparison.left !== 0 || constantIndex(claim.right) === 0) return false;
  return pool.every((entry) => !isOutOfWork() && vanishes(runner, claim, entry));
}

/**
 * Tests whether measured/bound reaches 1 only where the iterate or the left side does not move. For example, the sides
 * of f(x+) <= f(x) - c*|∇f(x)|^2 are equal once a run has converged, however small c is.
 *
 * @param highest - The comparison with the largest ratio.
 */
export function isAttainedOnlyAtRest(
  runner: TestRunner,
  claim: Claim,
  highest: ComparisonRecord | undefined,
  pool: readonly LabeledTestCase[],
): boolean {
  const mode = DIRECT_COMPARISON[claim.quantifier.kind];
  if (!mode || claim.is === '=' || highest?.at.k === undefined) return false;
  if (highest.comparison.ratio < 1 - FLOAT_MARGIN) return false;
  if (claim.is === '<=' && staysAtStart(runner, highest.entry)) {
    const attains = (entry: LabeledTestCase) =>
      attemptFarOut(() => comparisonRecords(runner, claim, entry, { run: 0, mode }))?.some(
        ({ at, comparison }) => at.k > 0 && comparison.ratio >= 1 - FLOAT_MARGIN,
      );
    if (!pool.some((entry) => !isOutOfWork() && attains(entry) && !staysAtStart(runner, entry))) return true;
  }
  // A run that has stopped moving attains f(x+) <= f(x) trivially, because that claim compares two iterations. It
  // attains |∇f(x)| <= G in earnest.
  const usesStart = !claim.when && freeSymbols(claim.right).some((symbol) => symbol === 'D' || symbol === 'Delta');
  if (!usesStart && previousKeys(claim.right).length === 0) return false;

  const isAttainedInMotion = (entry: LabeledTestCase): boolean => {
    const compare = (variant: Claim) =>
      attemptFarOut(() => comparisonRecords(runner, variant, entry, { ...ONE_RUN, mode })) ?? [];
    const unconditional = compare({ ...claim, right: literal(0), when: undefined });
    const leftSides = new Map(unconditional.map(({ at, comparison }) => [at.k, comparison.left]));
    const scale = maxOf([...leftSides.values()].filter(Number.isFinite).map(Math.abs));
    return compare(claim).some(({ at: { k }, comparison: { left, right } }) => {
      // A quantity of two iterations has no value at k = 0.
      const change = Math.abs(left - (leftSides.get(k - 1) ?? leftSides.get(k + 1) ?? left));
      return k > 0 && change > FLOAT_MARGIN * scale && Math.abs(right - left) <= FLOAT_MARGIN * change;
    });
  };
  return !pool.some((entry) => !isOutOfWork() && isAttainedInMotion(entry));
}

/** Tests whether no step of a run changes the iterate, as with the step size log(T)/T for T = 1. */
function staysAtStart({ underTest, seed, effort }: TestRunner, { testCase }: LabeledTestCase): boolean {
  const { method, system } = underTest.theorem;
  if (!method || method.external || system?.hasIterate === false) return false;
  let hasMoved = false;
  const watched = withStep(method, (step, { space }) => {
    const change = space.zeros();
    return (x, k) => {
      space.copy(change, x);
      step(x, k);
      space.mix(change, space.scalar.of(-1), x, space.scalar.of(1));
      hasMoved ||= space.scalar.compare(space.dot(change, change), space.scalar.of(0)) !== 0;
    };
  });
  const runner = new TestRunner({ ...underTest, theorem: { ...underTest.theorem, method: watched } }, seed, effort);
  return attemptFarOut(() => runner.direct(testCase, 0)) !== undefined && !hasMoved;
}

/** Returns the terms of the two sides that are 0, up to rounding, in the first run of every test case. */
export function findZeroTerms(runner: TestRunner, claim: Claim, pool: readonly LabeledTestCase[]): string[] {
  if (!DIRECT_COMPARISON[claim.quantifier.kind] || claim.is === '<=>') return [];
  const sizesOf = (left: Expr, entry: LabeledTestCase): number[] => {
    const records = attemptFarOut(() =>
      comparisonRecords(runner, { ...claim, left, nonNegative: false }, entry, ONE_RUN),
    );
    return (records ?? []).map(({ comparison }) => Math.abs(comparison.left)).filter(Number.isFinite);
  };
  const sides = [claim.left, claim.right].map(termsOf);
  const isVisible = (term: Expr, entry: LabeledTestCase): boolean => {
    const sizes = sides.flat().flatMap((other) => sizesOf(other, entry));
    const largest = sizes.reduce((a, b) => Math.max(a, b), 0);
    return sizesOf(term, entry).some((size) => size > NEGLIGIBLE * largest);
  };
  return sides
    .flatMap((terms) => (terms.length > 1 ? terms : []))
    .filter((term) => term.op !== 'literal' && !pool.some((entry) => isOutOfWork() || isVisible(term, entry)))
    .filter((term) => pool.some((entry) => sizesOf(term, entry).length > 0))
    .map(({ span }) => spanText(span).trim());
}

const termsOf = (side: Expr): Expr[] => (isApply(side, 'add', 'subtract') ? side.args.flatMap(termsOf) : [side]);

function vanishes(runner: TestRunner, claim: Claim, entry: LabeledTestCase): boolean {
  const records = attemptFarOut(() => comparisonRecords(runner, claim, entry, ONE_RUN));
  return records?.every(({ comparison }) => comparison.left === 0) ?? false;
}

/** Returns runners for the method that does not move and for the reversed method, in this order. */
export function mutantRunners(underTest: TheoremUnderTest, seed: number, effort: Effort): TestRunner[] {
  return Object.values(MUTANTS).map((mutate) => {
    const theorem = mapMethod(underTest.theorem, (method) => withStep(method, mutate));
    return new TestRunner({ ...underTest, theorem }, seed, effort);
  });
}

export function withStep({ title, latex, parameters, init }: Method, mutate: (typeof MUTANTS)['still']): Method {
  return {
    title,
    latex,
    parameters,
    init(context, values) {
      const started = init(context, values);
      return typeof started === 'function'
        ? mutate(started, context)
        : { ...started, step: mutate(started.step, context) };
    },
  };
}

/**
 * Tests whether a mutant violates the claim on a test case. Diverging or leaving the domain of the problem counts too.
 */
export function fails(runner: TestRunner, claim: Claim, entry: LabeledTestCase): boolean {
  try {
    if (claim.quantifier.kind !== 'every-run' && runner.isRandom(entry.testCase))
      return estimateRatios(runner, claim, entry, SAMPLING.runs, SAMPLING.errors).some(({ ratio }) => ratio > 1);
    return comparisonRecords(runner, claim, entry, ONE_RUN).some(
      ({ comparison: { outcome, ratio } }) =>
        outcome === 'undefined' || (outcome === 'violated' && ratio > 1 + FLOAT_MARGIN),
    );
  } catch (error) {
    if (error instanceof BoundlabError || error instanceof UnsupportedError) return true;
    throw error;
  }
}
