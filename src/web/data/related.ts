/** Finds the theorems that bound the same quantity for the same method. */

import { formulaText } from '../../language/print/formula.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import type { Library } from '../../model/simulation/setup/registry.ts';

const MAX_RELATED = 8;

/** Returns the ids of related theorems, such as the classical and the tight version of a bound. */
export function relatedTo(id: string, ids: readonly string[], { theorems }: Library): string[] {
  return ids
    .filter((other) => other !== id && sameMethodAndSetting(theorems[id], theorems[other]))
    .slice(0, MAX_RELATED);
}

function sameMethodAndSetting(theorem: Theorem, other: Theorem): boolean {
  if (!theorem.method || theorem.method.title !== other.method?.title) return false;
  const lefts = new Set(other.claims.map(({ left }) => formulaText(left)));
  return theorem.claims.some(({ left }) => lefts.has(formulaText(left)));
}
