import { under } from '../../common/suggestions.js';
import { runningIn, type Shapes } from '../../language/check/entryShapes.js';
import { number } from '../../language/syntax/astBuilders.js';
import { BIG, parts, type Tree } from '../../language/syntax/tree.js';
import { type DefinedLetter, fullName, isBare } from './definitions.js';
import type { DataForm } from './term.js';

/** What a defined letter is at given indices, and how far each of them runs where that is known. */
export interface LetterForm extends DataForm {
  readonly ends: readonly (string | undefined)[];
}

/** The letters of a text about data. */
export interface DataLetters {
  /** Those that are given, with their lengths. */
  readonly tables: Shapes;
  /** Names of lengths, and of other whole numbers that sums may run up to. */
  readonly lengths: ReadonlySet<string>;
  readonly defined?: ReadonlyMap<string, DefinedLetter>;
  readonly forms?: Readonly<Record<string, LetterForm>>;
  /** Whether I is the identity. */
  readonly hasIdentity?: boolean;
}

/** The lengths of what is given; x* and x- have those of x. */
export const tableLengths = ({ tables }: DataLetters, tree: Tree): readonly string[] | undefined =>
  tables.get(fullName(tree)) ?? tables.get(tree.name ?? '');

/** What a sum runs over: i, i <= d, i < d, 0 <= t < T. Entries are counted from 1. */
export function rangeOf(tree: Tree): { readonly name: string; readonly first: Tree; readonly last?: Tree } | undefined {
  const [range, more] = tree.index!;
  const [from, upTo] = range.is === 'and' ? range.args : [undefined, range];
  const { name, last } = runningIn({ ...tree, index: [upTo] });
  const isRange = !from || (from.is === '<=' && from.args[1].name === name && last);
  return name && isRange && !more ? { name, first: from?.args[0] ?? number(1), last } : undefined;
}

/** Whether an index cannot be 0 in an expression, because it selects from something that has no such entry. */
export function startsAtOne(
  running: string,
  body: Tree,
  letters: DataLetters,
  parameters: ReadonlyMap<string, DataForm>,
): boolean {
  return parts(body).some((part) => {
    if (BIG.has(part.is)) return false;
    const name = fullName(part);
    const defined = parameters.has(name) ? undefined : letters.defined?.get(name);
    const firstEntry = (axis: number): number => {
      if (!defined || axis >= defined.indices.length) return 1;
      const starts = defined.cases.flatMap(({ what }) =>
        what.index![axis].is === 'number' ? Number(what.index![axis].name) : [],
      );
      const isVector = letters.forms![name].ends[axis] !== undefined;
      return Math.min(...starts, isVector ? 1 : defined.indices[axis].shift);
    };
    return part.index?.some(({ is, name, args: [a, b] }, axis) =>
      is === 'name' ? name === running && firstEntry(axis) >= 1 : is === '-' && a.name === running && b.is === 'number',
    );
  });
}

/**
 * How far an index runs: as far as what it is an index of. Nothing where that has no length, or several.
 *
 * @param own  forms of the parameters of a function
 */
export function lengthBehind(
  running: string,
  trees: readonly Tree[],
  letters: DataLetters,
  own: ReadonlyMap<string, DataForm> = new Map(),
): string | undefined {
  const lengthsIn = (tree: Tree): readonly (string | undefined)[] => {
    const { is, args, index = [] } = tree;
    // A sum inside may have an index of the same name.
    if (BIG.has(is) && rangeOf(tree)?.name === running) return [];
    const form = under(letters.forms ?? {}, fullName(tree));
    const all =
      own.get(fullName(tree))?.lengths ?? (form ? [...form.ends, ...form.lengths] : tableLengths(letters, tree));
    const here = BIG.has(is) ? [] : index.map((one, i) => (isBare(one) && one.name === running ? all?.[i] : undefined));
    return [...here, ...[...args, ...index].flatMap(lengthsIn)];
  };
  const found = new Set(trees.flatMap(lengthsIn).filter((length) => length !== undefined));
  return found.size === 1 ? [...found][0] : undefined;
}
