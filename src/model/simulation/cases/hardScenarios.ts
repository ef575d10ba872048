/**
 * Finds the objectives that need the full generality of an assumption, where most do not.
 *
 * Of the functions that are (L0, L1)-smooth, all but two in the library are L-smooth. A claim that forgets L1 fails
 * only on those two. So they get half of the draws.
 *
 * Likewise, most problems are a matrix with one or two columns, whose norms nearly agree. A claim that forgets a factor
 * of the rank fails only on the scenarios of high rank.
 */

import type { Scenario } from '../../problems/scenario.ts';
import { factNames, isSmallerClass, type Library, requirementsOf } from '../setup/registry.ts';
import type { TheoremUnderTest } from '../setup/theoremUnderTest.ts';
import type { ScenarioCombination } from './generateTestCase.ts';

/** The items that lie in no known smaller class than some assumption, if they are fewer than a third. */
export interface HardItems<Item> {
  readonly fact: string;
  readonly items: readonly Item[];
}

/** Takes the place of an assumption for the class of all matrices. */
export const HIGH_RANK = 'high rank';

export function hardItems<Item>(
  library: Library,
  assumed: readonly string[],
  all: readonly Item[],
  scenariosOf: (item: Item) => readonly Scenario[],
): HardItems<Item>[] {
  return assumed.flatMap((fact) => {
    const isHard = (scenario: Scenario): boolean => {
      const facts = factNames(library, scenario);
      return (
        scenario.axis === 'objective' &&
        facts.has(fact) &&
        ![...facts].some((property) => isSmallerClass(library, assumed, property, fact))
      );
    };
    const items = all.filter((item) => scenariosOf(item).some(isHard));
    return items.length > 0 && items.length < all.length / 3 ? [{ fact, items }] : [];
  });
}

/** Returns the hard items of each assumption of a theorem that has some, and those of high rank. */
export function hardScenarios<Item>(
  { library, theorem, id }: TheoremUnderTest,
  all: readonly Item[],
  scenariosOf: (item: Item) => readonly Scenario[],
): HardItems<Item>[] {
  const assumed = requirementsOf(library, theorem, `theorem ${id}`).map(({ requirement }) => requirement.fact);
  const items = all.filter((item) => scenariosOf(item).some(({ hasHighRank }) => hasHighRank));
  return [...hardItems(library, assumed, all, scenariosOf), ...(items.length > 0 ? [{ fact: HIGH_RANK, items }] : [])];
}

export const hardCombinations = (
  underTest: TheoremUnderTest,
  all: readonly ScenarioCombination[],
): HardItems<ScenarioCombination>[] =>
  hardScenarios(underTest, all, ({ parts }) => parts.map(([, , scenario]) => scenario));

/** Repeats the hard items so that they make up half of a list, in equal parts for each assumption. */
export function withHardHalf<Item>(all: readonly Item[], groups: readonly HardItems<Item>[]): readonly Item[] {
  const easy = all.filter((item) => !groups.some(({ items }) => items.includes(item)));
  if (groups.length === 0 || easy.length === 0) return all;
  const repeated = groups.flatMap(({ items }) =>
    Array.from(
      { length: Math.max(items.length, Math.round(easy.length / groups.length)) },
      (_, i) => items[i % items.length],
    ),
  );
  return [...easy, ...repeated];
}
