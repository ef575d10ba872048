import { senseOf } from './canonicalForm.js';
import { isPoint, parts, replaced, type Tree } from './tree.js';

/** What a condition says whatever its letters and points are called. */
export interface ConditionSense {
  readonly says: string;
  /** Its letters in the order in which it speaks of them so. */
  readonly letters: readonly string[];
}

/** Conditions on f that say the same have the same sense, however they are written. */
export function conditionSense(tree: Tree, letters: readonly string[]): ConditionSense {
  const all = orders(letters).flatMap((own) =>
    orders(pointsIn(tree)).map((points) => ({ says: senseWith(tree, own, points), letters: own })),
  );
  return all.reduce((least, one) => (one.says < least.says ? one : least));
}

/** What a condition says where its letters, and its points, are called by their numbers. */
function senseWith(tree: Tree, letters: readonly string[], points: readonly string[]): string {
  const own = replaced(tree, (part) => {
    const { is, name = '' } = part;
    if (is !== 'name') return undefined;
    if (letters.includes(name)) return { ...part, name: `c${letters.indexOf(name) + 1}` };
    return points.includes(name) && !part.mark ? { ...part, name: `x${points.indexOf(name) + 1}` } : undefined;
  });
  return senseOf(own, new Set(letters.map((_, i) => `c${i + 1}`)));
}

export const pointsIn = (tree: Tree): string[] => [
  ...new Set(parts(tree).flatMap(({ is, name = '', mark }) => (is === 'name' && !mark && isPoint(name) ? name : []))),
];

/** All orders of a few names. */
function orders(names: readonly string[]): readonly (readonly string[])[] {
  if (names.length < 2) return [names];
  return names.flatMap((first) => orders(names.filter((name) => name !== first)).map((others) => [first, ...others]));
}
