/** Inverts the bound of a theorem: finds the parameters that guarantee a target in the fewest iterations. */

import type { Claim } from '../../model/definitions/claim.ts';
import type { ProblemSetup } from '../../model/problems/problemSetup.ts';
import { preciseField } from '../../model/simulation/arithmetics.ts';
import { brokenConditions } from '../../model/simulation/cases/admissibility.ts';
import { fewestIterations, minimizeBound } from '../../model/simulation/cases/tuneBound.ts';
import { comparer } from '../../model/simulation/compare/compare.ts';
import { hypothesesOf } from '../../model/simulation/setup/hypotheses.ts';
import { constantsOf, scopeOf } from '../../model/simulation/setup/symbolValues.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { floatField } from '../../numerics/spaces/float64.ts';
import type { Field } from '../../numerics/spaces/space.ts';

type Parameters = Readonly<Record<string, number>>;

/**
 * A number of iterations after which a theorem's bound is at most the target, with the parameters that achieve this.
 */
export interface Guarantee {
  readonly iterations: number;
  /** The chosen values of the free parameters. */
  readonly free: Parameters;
  /** These and the parameters that follow from them. */
  readonly parameters: Parameters;
  /** The right side of the claim after k iterations with these parameters; infinite if the claim does not apply. */
  bound(k: number): number;
}

/** Larger counts are not exact in float64. */
export const MAX_ITERATIONS = 1e15;

/**
 * Searches for the smallest k at which some parameters bring the right side of a claim down to the target.
 * The search need not find the best parameters, but its result is verified with 60 digits.
 *
 * @param setup - Supplies the constants.
 * @returns Undefined if the target is not reached within {@link MAX_ITERATIONS}.
 */
export function bestGuarantee(
  underTest: TheoremUnderTest,
  claim: Claim,
  setup: ProblemSetup,
  target: number,
): Guarantee | undefined {
  const rules = hypothesesOf(underTest.theorem);
  const instance = {};
  const evaluator = (A: Field) => {
    const test = comparer(claim, A, `theorem ${underTest.id}`);
    return (parameters: Parameters, k: number): number => {
      const scope = scopeOf(underTest, { instance, parameters: { T: k, ...parameters } }, setup, A);
      scope.k = A.of(k);
      const value = test.applies(scope) ? A.toNumber(test.right(scope)) : Number.NaN;
      return value >= 0 ? value : Number.POSITIVE_INFINITY;
    };
  };
  const bound = evaluator(floatField);
  const preciseBound = evaluator(preciseField);
  const isAdmissible = (free: Parameters, T: number): boolean =>
    brokenConditions(underTest, { instance, parameters: { ...free, T } }, setup, rules).next().done === true;
  const constants = constantsOf(underTest, instance, setup, floatField) as unknown as Parameters;
  const tune = (k: number) =>
    minimizeBound(underTest.theorem.parameters, { ...constants, T: k }, (_, free) => bound(free, k), {
      digits: 3,
      isAdmissible: (free) => isAdmissible(free, k),
    });
  let iterations = fewestIterations((k) => (tune(k)?.value ?? Number.NaN) <= target, MAX_ITERATIONS);
  if (iterations === undefined) return undefined;
  const { free } = tune(iterations)!;
  // In float64, a contraction factor near 1 has few correct digits.
  for (let extra = 1; preciseBound(free, iterations) > target; extra *= 4) {
    iterations += extra;
    if (iterations > MAX_ITERATIONS) return undefined;
  }
  if (!isAdmissible(free, iterations)) return undefined;
  const scope = scopeOf(underTest, { instance, parameters: { ...free, T: iterations } }, setup, floatField);
  const parameters = Object.fromEntries(Object.keys(rules).map((name) => [name, floatField.toNumber(scope[name])]));
  return { iterations, free, parameters, bound: (k) => bound(parameters, k) };
}
