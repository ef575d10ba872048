/** Suggests corrections for mistyped names. */

import { minOf } from './arrays.ts';

/**
 * Splits a text into distinct names that were written without an operator: 'hk' into h and k, 'etaL' into eta and L.
 */
function splitProduct(text: string, names: readonly string[]): readonly string[] | undefined {
  if (text === '') return [];
  for (const name of names) {
    const isFirst = name !== '' && text.startsWith(name);
    const others = isFirst ? splitProduct(text.slice(name.length), names) : undefined;
    if (others && !others.includes(name)) return [name, ...others];
  }
  return undefined;
}

/** The Damerau-Levenshtein distance, in its optimal string alignment form. */
function editDistance(a: string, b: string): number {
  let before: number[] = [];
  let row = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const isSwapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      next[j] = Math.min(
        row[j] + 1,
        next[j - 1] + 1,
        row[j - 1] + (a[i - 1] === b[j - 1] ? 0 : 1),
        isSwapped ? before[j - 2] + 1 : Infinity,
      );
    }
    [before, row] = [row, next];
  }
  return row[b.length];
}

/** Longer texts are not mistyped names, and would make the comparison slow. */
const MAX_NAME_LENGTH = 100;

/** The number of edits that still counts as a typo. A name of one character has no typos. */
const maxEdits = (name: string): number => (name.length < 2 ? 0 : Math.max(1, name.length / 3));

/** Names that share this many leading characters are taken for forms of one word. */
const STEM = 5;

/**
 * Returns up to three similar names: first those that contain the name, then those within a few edits, ignoring case.
 */
export function similarNames(name: string, names: readonly string[]): string[] {
  const plain = name.replaceAll('*', '');
  if (plain.length > MAX_NAME_LENGTH) return [];
  const scored = names.map((other) => {
    const parts = [other, ...other.split('/')];
    const contained = plain.length > 1 && other.includes(plain);
    const distances = parts.map((part) => editDistance(plain.toLowerCase(), part.toLowerCase()));
    return { other, score: contained ? 0 : minOf(distances) };
  });
  scored.sort((a, b) => a.score - b.score);
  const typos = scored.filter(({ score }) => score <= maxEdits(plain));
  // Another form of the same word, such as "assumptions" for "assumes".
  const sameStem = scored.filter(({ other }) => plain.length >= STEM && other.startsWith(plain.slice(0, STEM)));
  return (typos.length > 0 ? typos : sameStem).map(({ other }) => other).slice(0, 3);
}

/** The maximum number of names that a message lists. */
const MAX_LISTED = 12;

/** Returns advice for an unknown name: similar names, followed by a list of valid ones. */
export function suggestKnown(name: string, names: readonly string[]): string {
  return `${didYouMean(name, names)}Known: ${listed(names)}.`;
}

/** Lists the first names, and counts the others. */
export function listed(names: readonly string[]): string {
  const more = names.length > MAX_LISTED ? ` and ${names.length - MAX_LISTED} more` : '';
  return `${names.slice(0, MAX_LISTED).join(', ')}${more}`;
}

/** Returns the product h*k for 'hk', or else similar names. */
export function correctionsOfName(name: string, names: readonly string[]): string[] {
  const factors = factorsOf(name, names);
  return factors ? [factors.join('*')] : similarNames(name, names);
}

const factorsOf = (name: string, names: readonly string[]) => (name.length < 8 ? splitProduct(name, names) : undefined);

/** Returns 'Write h*k. ' for 'hk', or else suggests similar candidates. */
export function suggestName(name: string, names: readonly string[], candidates = names): string {
  const factors = factorsOf(name, names);
  return factors ? `Write ${factors.join('*')}. ` : didYouMean(name, candidates);
}

/** Returns a sentence such as 'Did you mean "convex"? ', or the empty string. */
export function didYouMean(name: string, names: readonly string[]): string {
  const similar = similarNames(name, names);
  return similar.length > 0 ? `Did you mean ${similar.map((other) => `"${other}"`).join(' or ')}? ` : '';
}
