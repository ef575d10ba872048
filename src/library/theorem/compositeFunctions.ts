import { read } from '../../language/untyped/parser.js';
import { parts } from '../../language/untyped/tree.js';
import { requirement } from '../../problems/assumption.js';

/**
 * Functions that `where` makes of others, { 'f(x)': 'p(x) - q(x)' }, where something is assumed of p and q: by their letters.
 * Others of one x are told by formulas of numbers.
 */
export function madeOfOthers(
  where: Readonly<Record<string, unknown>>,
  assumes: readonly string[],
  at: (field: string) => string,
): Readonly<Record<string, string>> {
  const known = new Set(
    assumes.map((one) => requirement(one).subject).filter((subject) => !/^(each|set|)$/.test(subject)),
  );
  const found: Record<string, string> = {};
  if (known.size === 0) return found;
  for (const [name, text] of Object.entries(where)) {
    const [, letter] = /^(\w+)\(x\)$/.exec(name) ?? [];
    if (!letter || typeof text !== 'string') continue;
    const speaksOf = parts(read(text, { where: at(`where['${name}']`), functions: known })).map(
      (part) => part.name ?? '',
    );
    if (!speaksOf.some((one) => known.has(one))) continue;
    found[letter] = text;
    known.add(letter);
  }
  return found;
}
