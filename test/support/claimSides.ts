/** Evaluates a claim on one run. */
import { expect } from 'vitest';
import { reduceToClaim } from '../../src/engines/reproduce/experiment/experiment.ts';
import type { CaseInput } from '../../src/model/definitions/caseSpec.ts';
import type { Theorem } from '../../src/model/definitions/theorem.ts';
import { comparer } from '../../src/model/simulation/compare/compare.ts';
import { prepare } from '../../src/model/simulation/run/prepareRuns.ts';
import { rowScope } from '../../src/model/simulation/run/rowScope.ts';
import { resolveDeclaredCase } from '../../src/model/simulation/setup/declaredCase.ts';
import { measuredSymbols, theoremUnderTest } from '../../src/model/simulation/setup/theoremUnderTest.ts';
import { stream } from '../../src/numerics/random.ts';
import { floatField } from '../../src/numerics/spaces/float64.ts';
import { library } from './library.ts';

const SEED = 1;

/** The noise that {@link sides} gives to a method. */
export function normalNoise(): () => number {
  const random = stream(SEED);
  return () => random.normal();
}

/** Evaluates both sides of a claim at the end of one run, in which all workers draw from one stream. */
export function sides(stated: Theorem, name: string | undefined, input: CaseInput): { left: number; right: number } {
  const claim = stated.claims.find((candidate) => name === undefined || candidate.name === name)!;
  const underTest = reduceToClaim(theoremUnderTest('test', stated, library), claim);
  const testCase = resolveDeclaredCase(underTest, stated.readCase(input, 'test'));
  const random = stream(SEED);
  const run = prepare(underTest, testCase, 'float64').run({ of: () => random }, [testCase.parameters.T ?? 0], true);
  const scope = rowScope(run.scope, run.rows.at(-1)!, floatField);
  const test = comparer(claim, floatField, 'test', { measured: measuredSymbols(underTest) });
  return { left: floatField.toNumber(test.left(scope)), right: floatField.toNumber(test.right(scope)) };
}

export const expectClose = (actual: number, expected: number): void => expect(actual / expected).toBeCloseTo(1, 8);
