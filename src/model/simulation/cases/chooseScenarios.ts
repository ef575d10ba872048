/**
 * Selects the combinations of scenarios to test, if there are too many. A scenario generates instances of one part
 * (axis) of a problem, such as the objective or the noise, and a combination has one scenario for each part.
 */

import { hash } from '../../../numerics/random.ts';
import type { Scenario } from '../../problems/scenario.ts';
import { factNames } from '../setup/registry.ts';
import type { TheoremUnderTest } from '../setup/theoremUnderTest.ts';
import type { ScenarioCombination } from './generateTestCase.ts';

/**
 * Returns at most `limit` combinations. The user's scenarios come first. Then come the most general ones, since a claim
 * that is false for the class but true for nicer functions fails there. The rest are taken in rounds, one for each set
 * of properties, in an order that depends on the seed.
 */
export function chooseCombinations(
  underTest: TheoremUnderTest,
  all: readonly ScenarioCombination[],
  limit: number,
  seed: number,
): readonly ScenarioCombination[] {
  if (all.length <= limit) return all;
  const { library, seedName } = underTest;
  const general = mostGeneralScenarios(underTest, all);
  const userScenarios = new Set(library.userScenarios?.map((name) => library.scenarios[name]));
  const used = new Set<Scenario>();
  const sizes = new Map<string, number>();
  const shuffled = all
    .map((setting) => ({ setting, order: hash(seed, seedName, 'chosen', setting.name) >>> 0 }))
    .sort((a, b) => a.order - b.order);
  const ranked = shuffled.map(({ setting }) => {
    const scenarios = setting.parts.map(([, , scenario]) => scenario);
    const isFirstOf = (those: ReadonlySet<Scenario>): boolean =>
      scenarios.some((scenario) => those.has(scenario) && !used.has(scenario));
    const isUserDefined = isFirstOf(userScenarios);
    const isGeneral = isFirstOf(general);
    for (const scenario of scenarios) used.add(scenario);
    const kind = scenarios.map((scenario) => [...factNames(library, scenario)].sort().join()).join('+');
    const round = (sizes.get(kind) ?? 0) + 1;
    sizes.set(kind, round);
    return { setting, round: isUserDefined ? -1 : isGeneral ? 0 : round };
  });
  return ranked
    .sort((a, b) => a.round - b.round)
    .slice(0, limit)
    .map(({ setting }) => setting);
}

/** Returns the scenarios of each component whose sets of properties are minimal. */
function mostGeneralScenarios({ library }: TheoremUnderTest, settings: readonly ScenarioCombination[]): Set<Scenario> {
  const axes = new Map<string, Set<Scenario>>();
  for (const [axis, , scenario] of settings.flatMap(({ parts }) => parts))
    axes.getOrInsertComputed(axis, () => new Set()).add(scenario);
  const fewer = (a: Scenario, b: Scenario): boolean => {
    const few = factNames(library, a);
    const many = factNames(library, b);
    return few.size < many.size && [...few].every((name) => many.has(name));
  };
  const general = [...axes.values()].flatMap((ofAxis) =>
    [...ofAxis].filter((scenario) => ![...ofAxis].some((other) => fewer(other, scenario))),
  );
  return new Set(general);
}
