/** Derives the properties of a problem that follow from its declared ones. */

/**
 * The properties of a concrete problem with their constants, such as `{ smooth: [L], convex: [] }`. A suffix names the
 * target: `smooth@each` is about every component. Without a suffix, the target is f.
 */
export type Facts = Readonly<Record<string, readonly number[]>>;

/** An implication between properties, which computes the constants of the conclusion from those of the premises. */
export interface Rule {
  readonly premises: readonly string[];
  readonly conclusion: string;
  readonly constants: (...premises: (readonly number[])[]) => readonly number[];
}

/**
 * Declares that some assumptions imply another one, for the `implies` field of an {@link assumption}.
 *
 * @param constants - Receives one list of constants for each premise, and returns the constants of the conclusion.
 * @example
 * implication(['strongly-convex', 'minimizer'], 'pl', ([mu]) => [mu]);
 */
export function implication(premises: readonly string[], conclusion: string, constants: Rule['constants']): Rule {
  return { premises, conclusion, constants };
}

/** Declares an implication that is true of any function, for the objective and for each of its components. */
export const forEachFunction = (premise: string, conclusion: string, constants: Rule['constants']): Rule[] =>
  ['', '@each'].map((target) => implication([premise + target], conclusion + target, constants));

/**
 * Returns all facts that follow, by iterating the rules to a fixed point. A declared fact is never overwritten. Of two
 * derived constants the better one is used: the smaller for an upper bound, the larger for a lower bound.
 */
export function closure(
  facts: Facts,
  rules: readonly Rule[],
  direction: (property: string) => 'upper' | 'lower' | undefined,
): Facts {
  const derivedFacts: Record<string, readonly number[]> = { ...facts };
  const useful = usefulFor(Object.keys(facts), rules);
  for (let changed = true; changed;) {
    changed = false;
    for (const { premises, conclusion, constants } of useful) {
      if (premises.some((premise) => !(premise in derivedFacts))) continue;
      const derived = constants(...premises.map((premise) => derivedFacts[premise]!));
      const old = derivedFacts[conclusion];
      const better =
        old === undefined ||
        derived.some(
          (value, i) => value !== old[i] && (direction(conclusion) === 'lower' ? value > old[i]! : value < old[i]!),
        );
      if (!better) continue;
      derivedFacts[conclusion] = derived;
      changed = true;
    }
  }
  return derivedFacts;
}

const ruleCache = new WeakMap<readonly Rule[], Map<string, readonly Rule[]>>();

/** Returns the rules that can add a fact to the given properties. They are cached, since every instance needs them. */
function usefulFor(declared: readonly string[], rules: readonly Rule[]): readonly Rule[] {
  const cache = ruleCache.getOrInsertComputed(rules, () => new Map<string, readonly Rule[]>());
  const name = declared.join();
  return cache.getOrInsertComputed(name, () => {
    const all = closureOfNames(declared, rules);
    return rules.filter(
      ({ premises, conclusion }) => !declared.includes(conclusion) && premises.every((premise) => all.has(premise)),
    );
  });
}

/** Returns the names of all properties that follow. This matches scenarios to theorems before any instance is built. */
export function closureOfNames(names: readonly string[], rules: readonly Rule[]): Set<string> {
  const reached = new Set(names);
  for (let size = -1; size !== reached.size;) {
    size = reached.size;
    for (const { premises, conclusion } of rules)
      if (premises.every((premise) => reached.has(premise))) reached.add(conclusion);
  }
  return reached;
}
