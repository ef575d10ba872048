import { hash } from '../numerics/random.js';
import type { Scenario } from '../problems/scenario.js';
import type { Subject } from './experiment.js';
import type { Setting } from './generateTestCase.js';
import { factNames } from './registry.js';

/**
 * The settings that are tried, where there are more than `most`. Scenarios that a person brought come first, then those that
 * satisfy least beyond what is assumed: what is false of the class, but true of better functions, fails there. Then one setting of each kind, and another of each; which
 * one, the seed decides, so that all are met in time.
 */
export function chosen(about: Subject, all: readonly Setting[], most: number, seed: number): readonly Setting[] {
  if (all.length <= most) return all;
  const { library, id } = about;
  const leading = leadingScenarios(about, all);
  const brought = new Set(library.brought?.map((name) => library.scenarios[name]));
  const met = new Set<Scenario>();
  const sizes = new Map<string, number>();
  const shuffled = all
    .map((setting) => ({ setting, order: hash(seed, id, 'chosen', setting.name) >>> 0 }))
    .sort((a, b) => a.order - b.order);
  const ranked = shuffled.map(({ setting }) => {
    const scenarios = setting.parts.map(([, , scenario]) => scenario);
    const isFirstOf = (those: ReadonlySet<Scenario>): boolean =>
      scenarios.some((scenario) => those.has(scenario) && !met.has(scenario));
    const [isBrought, leads] = [isFirstOf(brought), isFirstOf(leading)];
    for (const scenario of scenarios) met.add(scenario);
    const kind = scenarios.map((scenario) => [...factNames(library, scenario)].sort().join()).join('+');
    const round = (sizes.get(kind) ?? 0) + 1;
    sizes.set(kind, round);
    return { setting, round: isBrought ? -1 : leads ? 0 : round };
  });
  return ranked
    .sort((a, b) => a.round - b.round)
    .slice(0, most)
    .map(({ setting }) => setting);
}

/** Those of each axis of which no other satisfies only a part of what they do. */
function leadingScenarios({ library }: Subject, settings: readonly Setting[]): Set<Scenario> {
  const axes = new Map<string, Set<Scenario>>();
  for (const [axis, , scenario] of settings.flatMap(({ parts }) => parts))
    axes.set(axis, (axes.get(axis) ?? new Set()).add(scenario));
  const fewer = (a: Scenario, b: Scenario): boolean => {
    const [few, many] = [factNames(library, a), factNames(library, b)];
    return few.size < many.size && [...few].every((name) => many.has(name));
  };
  const leading = [...axes.values()].flatMap((rivals) =>
    [...rivals].filter((scenario) => ![...rivals].some((other) => fewer(other, scenario))),
  );
  return new Set(leading);
}
