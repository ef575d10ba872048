/** Finds assumptions that are tested only on functions with stronger properties. */
import { closureOfNames } from '../../../model/problems/facts.ts';
import { NoTestCase, type ScenarioCombination } from '../../../model/simulation/cases/generateTestCase.ts';
import { hardCombinations } from '../../../model/simulation/cases/hardScenarios.ts';
import { scenarioCombinations } from '../../../model/simulation/cases/scenarioCombinations.ts';
import type { LabeledTestCase } from '../../../model/simulation/run/testRunner.ts';
import { type Library, requirementsOf, rules, sharedProperty } from '../../../model/simulation/setup/registry.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';

/** The scenarios that test an assumption without having a stronger property. */
export interface Coverage {
  /** The name of an assumption, such as 'smooth', or 'smooth@each' for every component of a finite sum. */
  readonly property: string;
  /** The scenarios that have this property, but no strictly stronger one. */
  readonly alone: readonly string[];
  /** Those of them that are not convex either, unless the property implies convexity. */
  readonly withoutConvexity: readonly string[];
}

/**
 * Returns the coverage of every property. A class is not really tested if all its scenarios belong to a smaller class.
 */
export function coverage(library: Library): Coverage[] {
  const implications = rules(library);
  const follows = (names: readonly string[]): Set<string> => closureOfNames(names, implications);
  const scenarios = Object.entries(library.scenarios)
    .filter(([, { experimentOnly }]) => !experimentOnly)
    .map(([name, { properties }]) => ({
      name,
      facts: follows(properties),
    }));
  const properties = [...new Set(scenarios.flatMap(({ facts }) => [...facts]))].sort();
  return properties.map((property) => {
    const stronger = properties.filter((other) => other !== property && follows([other]).has(property));
    // Equivalent properties count as the same.
    const strictly = stronger.filter((other) => !follows([property]).has(other));
    const alone = scenarios.filter(({ facts }) => facts.has(property) && !strictly.some((other) => facts.has(other)));
    const convex = follows([property]).has('convex');
    const withoutConvexity = alone.filter(({ facts }) => convex || !facts.has('convex'));
    return {
      property,
      alone: alone.map(({ name }) => name),
      withoutConvexity: withoutConvexity.map(({ name }) => name),
    };
  });
}

/** A theorem without a scenario can still have a free-form counterexample. */
function combinationsOf(underTest: TheoremUnderTest): ScenarioCombination[] {
  try {
    return scenarioCombinations(underTest);
  } catch (error) {
    if (error instanceof NoTestCase) return [];
    throw error;
  }
}

/** Counts the test cases on the hard scenarios of each assumption that has some. */
export function countHardInstances(
  underTest: TheoremUnderTest,
  pool: readonly LabeledTestCase[],
): Record<string, number> {
  return Object.fromEntries(
    hardCombinations(underTest, combinationsOf(underTest)).map(({ fact, items }) => [
      fact,
      pool.filter(({ scenario }) => items.some(({ name }) => name === scenario)).length,
    ]),
  );
}

/**
 * Returns a warning if all tested functions lie in a known smaller class than the theorem assumes. The tests could then
 * not reveal that this assumption was forgotten.
 */
export function untestedGenerality(underTest: TheoremUnderTest): string | undefined {
  const { library, theorem, id } = underTest;
  if (library.testedScenarios) return undefined;
  const assumed = requirementsOf(library, theorem, `theorem ${id}`).map(({ requirement }) => requirement.fact);
  const objectives = combinationsOf(underTest).flatMap(({ parts }) =>
    parts.flatMap(([axis, , scenario]) => (axis === 'objective' ? [scenario] : [])),
  );
  const property = objectives.length > 0 ? sharedProperty(library, assumed, objectives) : undefined;
  return (
    property &&
    `all tested functions are ${property}, which is not assumed: assume '${property}', or add a scenario without that property`
  );
}
