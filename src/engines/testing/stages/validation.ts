/** The stage `validation`: every symbol has a value, and every assumption is used. */

import { DefinitionError } from '../../../common/errors.ts';
import { compile } from '../../../language/ir/formula.ts';
import { formulaText } from '../../../language/print/formula.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { Measurements } from '../../../model/definitions/subject.ts';
import { textsOf } from '../../../model/problems/assumption.ts';
import { NoTestCase } from '../../../model/simulation/cases/generateTestCase.ts';
import { drawPool } from '../../../model/simulation/cases/testCasePool.ts';
import { effortOf } from '../../../model/simulation/effort.ts';
import { type LabeledTestCase, TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { assumedName, floatScopeOf } from '../../../model/simulation/setup/symbolValues.ts';
import { claimFormulas, type TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import { checkOraclesAreUsed } from '../audit/unusedOracles.ts';

/** Draws the pool of test cases for the runner's seed, and validates the theorem on it. */
export function drawValidPool({ underTest, seed, effort }: TestRunner): LabeledTestCase[] | NoTestCase {
  try {
    const pool = drawPool(underTest, seed, effort);
    checkWellFormed(underTest, pool);
    return pool;
  } catch (error) {
    if (error instanceof NoTestCase) return error;
    throw error;
  }
}

/** @throws DefinitionError if a formula uses a symbol that has no value, or a measure has the name of a constant. */
export function checkWellFormed(underTest: TheoremUnderTest, pool: readonly LabeledTestCase[]): void {
  const { theorem, id } = underTest;
  const where = `theorem ${id}`;
  const runner = new TestRunner(underTest, 0, effortOf({}));
  const constants = ({ testCase }: LabeledTestCase): Measurements => floatScopeOf(underTest, testCase);
  const valuesAfterRun = (entry: LabeledTestCase): Measurements => {
    const observed = runner.direct(entry.testCase, 0);
    return { ...constants(entry), ...observed.scope, ...observed.rows.at(-1) };
  };
  for (const { symbol } of theorem.measures) if (symbol in constants(pool[0])) throw nameClashError(where, symbol);
  // Evaluating a formula throws if one of its symbols has no value.
  for (const claim of theorem.claims) {
    const assumed = claim.assumes.map(assumedName);
    const entry = assumed.length === 0 ? pool[0] : pool.find((candidate) => definesAll(constants(candidate), assumed));
    if (!entry) throw noScenarioError(where, claim);
    for (const formula of claimFormulas(claim)) compile(formula, floatField)(valuesAfterRun(entry) as never);
  }
  for (const condition of theorem.conditions) compile(condition, floatField)(valuesAfterRun(pool[0]) as never);
  checkOraclesAreUsed(underTest, pool);
}

function definesAll(scope: Measurements, names: readonly string[]): boolean {
  return names.every((name) => name in scope);
}

function noScenarioError(where: string, claim: Claim): NoTestCase {
  return new NoTestCase({
    where,
    problem: `no scenario of the theorem satisfies the assumptions of the claim on "${formulaText(claim.left, claim.notation)}": ${textsOf(claim.assumes).join(', ')}`,
    advice: 'Add one, or check the spelling of the assumptions.',
  });
}

function nameClashError(where: string, symbol: string): DefinitionError {
  return new DefinitionError({
    where,
    problem: `"${symbol}" is both a measure and a constant or parameter`,
    advice: 'Rename one of them.',
  });
}
