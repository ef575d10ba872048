/**
 * Generates test cases for the claims of a theorem, each of which may apply to only a small part of its class.
 *
 * The heavy-ball method cycles on the function `three-slopes(s)`, `when 3.25*s <= D and D <= 3.4*s`. Of the strongly
 * convex problems, hardly one in a thousand is of this kind. So a draw first chooses a claim. It then uses only the
 * scenarios with the claim's assumptions, and rejects the problems and parameters that violate the claim's condition.
 * A condition on the run, such as `k >= 1`, is left to the test.
 */

import type * as fc from 'fast-check';
import { freeSymbols } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { conjuncts } from '../../../language/ir/traverse.ts';
import { drawOne } from '../../../numerics/draws.ts';
import type { Claim } from '../../definitions/claim.ts';
import { floatScopeOf } from '../setup/symbolValues.ts';
import type { TestCase } from '../setup/testCase.ts';
import { measuredSymbols, type TheoremUnderTest } from '../setup/theoremUnderTest.ts';
import { AttemptsExhausted, TestCaseArbitrary } from './generateTestCase.ts';
import { hardCombinations, withHardHalf } from './hardScenarios.ts';
import { combinationsSatisfying, scenarioCombinations } from './scenarioCombinations.ts';

/** The test cases of a theorem, in equal parts for some of its claims. They shrink within the theorem's whole class. */
export class ClaimTestCases extends TestCaseArbitrary {
  private readonly ofClaims: readonly TestCaseArbitrary[];

  /** @param favorsHard - Whether the hard scenarios of the assumptions get half of the draws. */
  constructor(underTest: TheoremUnderTest, claims: readonly Claim[], favorsHard = false) {
    super(underTest, scenarioCombinations(underTest));
    this.ofClaims = claims.flatMap((claim) => testCasesOf(underTest, claim, favorsHard) ?? []);
  }

  /** If no problem is found for the chosen claim, this returns any test case of the theorem. */
  override generate(random: fc.Random): fc.Value<TestCase> {
    const { length } = this.ofClaims;
    try {
      if (length > 0) return this.ofClaims[random.nextInt(0, length - 1)].generate(random);
    } catch (error) {
      if (!(error instanceof AttemptsExhausted)) throw error;
    }
    return super.generate(random);
  }
}

/** Returns undefined if no test case is found for the claim. The result depends on no seed. */
function testCasesOf(underTest: TheoremUnderTest, claim: Claim, favorsHard: boolean): TestCaseArbitrary | undefined {
  const { theorem } = underTest;
  const all =
    claim.assumes.length > 0 ? combinationsSatisfying(underTest, claim.assumes) : scenarioCombinations(underTest);
  if (all.length === 0) return undefined;
  const combinations = favorsHard ? withHardHalf(all, hardCombinations(underTest, all)) : all;
  const withAssumptions = new TestCaseArbitrary(underTest, combinations);
  const probe = firstDraw(withAssumptions);
  if (!probe) return undefined;
  const restrictions = conditionsBeforeRun(underTest, claim, probe);
  if (restrictions.length === 0) return withAssumptions;
  const conditions = [...theorem.conditions, ...restrictions];
  const restricted = new TestCaseArbitrary({ ...underTest, theorem: { ...theorem, conditions } }, combinations);
  return firstDraw(restricted) && restricted;
}

/** Returns undefined if no test case is found. It uses the bundled fast-check, whatever version the user has. */
export function firstDraw(testCases: TestCaseArbitrary): TestCase | undefined {
  try {
    return drawOne(testCases, 1);
  } catch (error) {
    if (error instanceof AttemptsExhausted) return undefined;
    throw error;
  }
}

/** Returns the parts of a claim's condition whose symbols have values before the method runs. */
function conditionsBeforeRun(underTest: TheoremUnderTest, { when }: Claim, testCase: TestCase): Expr[] {
  const scope = floatScopeOf(underTest, testCase);
  const measured = measuredSymbols(underTest);
  const isKnown = (symbol: string): boolean => symbol in scope && !measured.has(symbol);
  return (when ? conjuncts(when) : []).filter((part) => freeSymbols(part).every(isKnown));
}
