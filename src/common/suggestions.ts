/** Different names that stand side by side without a sign: 'hk' as h and k, 'etaL' as eta and L. */
function sideBySide(text: string, known: readonly string[]): readonly string[] | undefined {
  if (text === '') return [];
  for (const name of known) {
    const isFirst = name !== '' && text.startsWith(name);
    const others = isFirst ? sideBySide(text.slice(name.length), known) : undefined;
    if (others && !others.includes(name)) return [name, ...others];
  }
  return undefined;
}

/** Letters to insert, drop or replace, and neighbours to swap. */
function distance(a: string, b: string): number {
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

/** Letters of a name; nobody mistypes a longer one. */
const LONGEST = 100;

/** Letters in which a name may differ from what was meant; one letter is not like another. */
const tolerated = (name: string): number => (name.length < 2 ? 0 : Math.max(1, name.length / 3));

/** Names that share this many leading characters are taken for forms of one word. */
const STEM = 5;

/** The names most like a mistyped one: those that contain it, then those a few letters away, in either case. */
function near(name: string, known: readonly string[]): string[] {
  const plain = name.replaceAll('*', '');
  if (plain.length > LONGEST) return [];
  const scored = known.map((other) => {
    const parts = [other, ...other.split('/')];
    const contained = plain.length > 1 && other.includes(plain);
    const apart = parts.map((part) => distance(plain.toLowerCase(), part.toLowerCase()));
    return { other, score: contained ? 0 : Math.min(...apart) };
  });
  scored.sort((a, b) => a.score - b.score);
  const typos = scored.filter(({ score }) => score <= tolerated(plain));
  // Another form of the same word, such as "assumptions" for "assumes".
  const sameStem = scored.filter(({ other }) => plain.length >= STEM && other.startsWith(plain.slice(0, STEM)));
  return (typos.length > 0 ? typos : sameStem).map(({ other }) => other).slice(0, 3);
}

/** What stands under a name of somebody's choosing: 'toString' is in every object. */
export function under<T>(all: Readonly<Record<string, T>>, name: string): T | undefined {
  return Object.hasOwn(all, name) ? all[name] : undefined;
}

/** Most names that a sentence lists. */
const LISTED = 12;

/** Advice for a name that nobody knows: those that are near, and some that there are. */
export function known(name: string, names: readonly string[]): string {
  return `${didYouMean(name, names)}Known: ${listed(names)}.`;
}

/** Some names, and how many more there are. */
export function listed(names: readonly string[]): string {
  const more = names.length > LISTED ? ` and ${names.length - LISTED} more` : '';
  return `${names.slice(0, LISTED).join(', ')}${more}`;
}

/** 'Write h*k. ' for 'hk', or which of some names are near. */
export function meantBy(name: string, known: readonly string[], some = known): string {
  const factors = name.length < 8 ? sideBySide(name, known) : undefined;
  return factors ? `Write ${factors.join('*')}. ` : didYouMean(name, some);
}

/** 'Did you mean "convex"? ', or nothing. */
export function didYouMean(name: string, known: readonly string[]): string {
  const similar = near(name, known);
  return similar.length > 0 ? `Did you mean ${similar.map((other) => `"${other}"`).join(' or ')}? ` : '';
}
