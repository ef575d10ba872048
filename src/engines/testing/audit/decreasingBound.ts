/** Decides whether a bound decreases as the number of iterations grows. */

import { compile, freeSymbols } from '../../../language/ir/formula.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import { buildSetup } from '../../../model/simulation/setup/buildSetup.ts';
import { scopeOf } from '../../../model/simulation/setup/symbolValues.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';

/** Whether the right side of a claim is smaller after very many iterations than after a few. */
export function decreasesWithSteps(underTest: TheoremUnderTest, claim: Claim, testCase: TestCase): boolean {
  const bound = boundOf(underTest, claim, testCase);
  return bound !== undefined && bound(2 ** 20) < 0.999 * bound(Math.max(8, underTest.theorem.horizon[0]));
}

/** The right side as a function of k, unless it uses a measured value. */
function boundOf(underTest: TheoremUnderTest, claim: Claim, testCase: TestCase): ((k: number) => number) | undefined {
  const setup = buildSetup(underTest, testCase.instance);
  const right = compile(claim.right, floatField);
  const scopeAt = (T: number): Record<string, Scalar> =>
    scopeOf(underTest, { ...testCase, parameters: { ...testCase.parameters, T } }, setup, floatField);
  const fixed = scopeAt(testCase.parameters.T);
  if (freeSymbols(claim.right).some((symbol) => symbol !== 'k' && !(symbol in fixed))) return undefined;
  const horizon = dependsOnHorizon(underTest, claim);
  return (k) => floatField.toNumber(right({ ...(horizon ? scopeAt(k) : fixed), k: floatField.of(k) }));
}

/** Whether the right side depends on the horizon, by itself or by a parameter computed from it. */
function dependsOnHorizon({ theorem }: TheoremUnderTest, claim: Claim): boolean {
  const used = new Set([...freeSymbols(claim.right), ...(claim.when ? freeSymbols(claim.when) : [])]);
  for (const [name, rule] of Object.entries(theorem.parameters).reverse())
    if (used.has(name) && rule.kind === 'formula') for (const symbol of freeSymbols(rule.formula)) used.add(symbol);
  return used.has('T');
}
