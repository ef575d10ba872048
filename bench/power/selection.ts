/** Reads the arguments of a benchmark that select sets, kinds of claims and single claims. */

/** Returns the sets and kinds that the words name, and a test for a claim's name. Naming none selects all. */
export function selection<Name extends string, const Kind extends string>(
  words: readonly string[],
  all: Readonly<Record<Name, unknown>>,
  kinds: readonly Kind[],
) {
  const sets = Object.keys(all) as Name[];
  const named = <Choice extends string>(choices: readonly Choice[]): readonly Choice[] =>
    choices.some((choice) => words.includes(choice)) ? choices.filter((choice) => words.includes(choice)) : choices;
  const keywords: readonly string[] = [...sets, ...kinds];
  const names = words.filter((word) => !keywords.includes(word));
  const includes = (name: string): boolean => names.length === 0 || names.includes(name);
  return { sets: named(sets), kinds: named(kinds), includes };
}
