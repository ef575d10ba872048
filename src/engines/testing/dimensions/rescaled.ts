/** Expresses a test case in other units of f and x. */

import { dimension, scaleOf } from '../../../language/ir/dimension.ts';
import { conditionAssumption } from '../../../model/problems/assumption.ts';
import type { Problem } from '../../../model/problems/problem.ts';
import type { ProblemSetup } from '../../../model/problems/problemSetup.ts';
import type { Similarity } from '../../../model/problems/rescaling.ts';
import { transformedNoise, transformedProblem } from '../../../model/problems/transformedProblem.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { symbolDimensions } from './units.ts';

/**
 * Multiplies lengths by a = `by.length` and values by b = `by.value`, so that f becomes b*f(x/a). Each symbol changes
 * with its unit: L by b/a^2, and a step size by a^2/b. A claim with correct units keeps its ratio.
 *
 * @returns The test case with the new parameters, and a `transform` to apply to the setup of its problem.
 */
export function rescaled(underTest: TheoremUnderTest, { instance, parameters }: TestCase, by: Similarity) {
  const dimensions = symbolDimensions(underTest);
  const testCase: TestCase = {
    instance: { ...instance, overrides: instance.overrides && scaledValues(instance.overrides, dimensions, by) },
    parameters: scaledValues(parameters, dimensions, by),
  };
  return { testCase, transform: (setup: ProblemSetup) => scaledSetup(underTest, setup, dimensions, by) };
}

/** Returns the factor by which a rescaling multiplies a quantity with a given unit. */
function scaleFactor(unit: string, { value, length }: Similarity): number {
  return scaleOf(dimension(unit), value, length);
}

/** Values of symbols, each scaled by its dimension. */
function scaledValues(
  values: Readonly<Record<string, number>>,
  dimensions: Readonly<Record<string, string>>,
  by: Similarity,
): Record<string, number> {
  return Object.fromEntries(
    Object.entries(values).map(([symbol, value]) => [symbol, value * scaleFactor(dimensions[symbol] ?? '1', by)]),
  );
}

/** Rescales a problem setup with its constants. */
function scaledSetup(
  { library }: TheoremUnderTest,
  setup: ProblemSetup,
  dimensions: Readonly<Record<string, string>>,
  by: Similarity,
): ProblemSetup {
  // A fact is keyed by its formula if the theorem has it `written` out, and otherwise by 'name' or 'name@function'.
  const definitionOf = (fact: string) =>
    library.assumptions[fact.split('@')[0]] ?? (setup.written?.[fact] && conditionAssumption(fact));
  const facts = (old: Problem['facts']): Problem['facts'] =>
    Object.fromEntries(
      Object.entries(old).map(([fact, values]) => [
        fact,
        values.map((value, i) => value * scaleFactor(definitionOf(fact)?.constants?.[i]?.dimension ?? '1', by)),
      ]),
    );
  const { problem, noise } = setup;
  return {
    ...setup,
    written: setup.written && facts(setup.written),
    problem: problem && {
      ...transformedProblem(problem, by),
      facts: facts(problem.facts),
      extraConstants: scaledValues(problem.extraConstants ?? {}, dimensions, by),
    },
    noise: noise && {
      ...transformedNoise(noise, by),
      facts: facts(noise.facts),
      extraConstants: scaledValues(noise.extraConstants ?? {}, dimensions, by),
    },
  };
}
