/**
 * Moves a test case onto the boundary of a condition, where a claim with a wrong constant fails first.
 *
 * Take the step `x+ = x - eta*∇f(x)` and the condition `when L1*|x+ - x| <= 1`, on a problem with L1 = 2 and the
 * gradient 0.1. The boundary is at eta = 5, and any change of the problem moves it, so random moves leave it at once.
 * Here eta is solved for: with eta = 1 and 2, the logarithms of left/right are -1.6 and -0.9, and the secant method
 * then gives eta = 4.999995, just inside.
 */

import { evaluate, freeSymbols } from '../../../language/ir/formula.ts';
import { asInequality, type Inequality } from '../../../language/ir/inequalities.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { conjuncts, isLiteral } from '../../../language/ir/traverse.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { findRoot } from '../../../model/simulation/cases/meetEquations.ts';
import { rowScope } from '../../../model/simulation/run/rowScope.ts';
import { TestRunner } from '../../../model/simulation/run/testRunner.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import { attemptFarOut } from './attempt.ts';

/** The relative distance from the boundary. Rounding must not decide the condition. */
const INSIDE = 1e-6;

export const ITERATION_SYMBOLS: readonly string[] = ['k', 'T'];

export const symbolsOf = ({ lesser, greater }: Inequality): string[] => [lesser, greater].flatMap(freeSymbols);

/** Lists the inequalities in the conditions of a claim and of its theorem, except for signs and iterations. */
export function boundariesOf({ conditions }: Theorem, { when }: Claim): Inequality[] {
  return [...conditions, ...(when ? [when] : [])]
    .flatMap(conjuncts)
    .flatMap((condition) => asInequality(condition) ?? [])
    .filter(({ lesser, greater }) => ![lesser, greater].some((side) => isLiteral(side, 0)))
    .filter((inequality) => symbolsOf(inequality).some((symbol) => !ITERATION_SYMBOLS.includes(symbol)));
}

/**
 * Returns the test case on a ray whose last iteration is just inside a boundary, if the secant method finds one. It may
 * violate other hypotheses.
 *
 * @param ray - The test case as a function of a positive factor on one of its numbers.
 */
export function ontoBoundary(
  runner: TestRunner,
  boundary: Inequality,
  ray: (factor: number) => TestCase | undefined,
): TestCase | undefined {
  let found: TestCase | undefined;
  const residual = (factor: number): number => {
    const testCase = attemptFarOut(() => ray(factor));
    const distance = (testCase && attemptFarOut(() => logRatio(runner, boundary, testCase) + INSIDE)) ?? Number.NaN;
    if (!(Math.abs(distance) < INSIDE / 2)) return distance;
    found = testCase;
    return 0;
  };
  const initial = residual(1);
  if (!found && Number.isFinite(initial)) findRoot(residual, initial);
  return found;
}

/** Returns the logarithm of lesser/greater, with the opposite sign if both sides are negative. */
function logRatio({ underTest, seed, effort }: TestRunner, boundary: Inequality, testCase: TestCase): number {
  const runner = new TestRunner(underTest, seed, effort);
  let scope = runner.scope(testCase);
  if (!symbolsOf(boundary).every((symbol) => symbol in scope)) {
    const run = runner.rough(testCase, underTest.theorem.method && [testCase.parameters.T]);
    scope = rowScope(run.scope, run.rows.at(-1) ?? {}, floatField);
  }
  if (!symbolsOf(boundary).every((symbol) => symbol in scope)) return Number.NaN;
  const sizeOf = (side: Expr): number => evaluate(side, scope as never);
  const greater = sizeOf(boundary.greater);
  return Math.sign(greater) * Math.log(sizeOf(boundary.lesser) / greater);
}
