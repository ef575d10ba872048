/** Reads the arguments of `agreement` and `weak-classes`, which select sets, kinds of claims and single claims. */

const SETS = ['development', 'independent'] as const;

/** Returns the sets and kinds that the words name, and a test for a claim's name. Naming none selects all. */
export function selection<const Kind extends string>(words: readonly string[], kinds: readonly Kind[]) {
  const named = <Choice extends string>(choices: readonly Choice[]): readonly Choice[] =>
    choices.some((choice) => words.includes(choice)) ? choices.filter((choice) => words.includes(choice)) : choices;
  const keywords: readonly string[] = [...SETS, ...kinds];
  const names = words.filter((word) => !keywords.includes(word));
  const includes = (name: string): boolean => names.length === 0 || names.includes(name);
  return { sets: named(SETS), kinds: named(kinds), includes };
}
