import { letter, made, number } from '../syntax/astBuilders.js';
import type { Tree } from '../syntax/tree.js';

/** Data by their letters, each with the names of its lengths: x: ['d'], the rows z of a matrix: ['n', 'd'], a number: []. */
export type Shapes = ReadonlyMap<string, readonly string[]>;

/** Which parts of a text are vectors, and how long they are: a length is a name, such as d, or digits. */
export class EntryShapes {
  /** @param lengths  names of lengths, and of other whole numbers that sums may run up to */
  constructor(
    private readonly shapes: Shapes,
    readonly lengths: ReadonlySet<string>,
  ) {}

  /** What runs over the entries of a letter: nothing of a number, undefined of what has no entries. */
  of({ name = '', mark }: Tree): readonly string[] | undefined {
    return this.shapes.get(`${name}${mark ?? ''}`) ?? this.shapes.get(name);
  }

  /** Whether a tree has an entry for each place, as x and x_i - z_i have whose x_i are vectors. */
  isVector(tree: Tree): boolean {
    const { is, args, index = [] } = tree;
    if (is === 'name') return (this.of(tree)?.length ?? 0) > index.length;
    if (/^(length|inner|min|max|prod)$/.test(is)) return false;
    return args.some((arg) => this.isVector(arg));
  }

  /** How many entries a vector has. */
  lengthOf(tree: Tree): string | undefined {
    const { is, args, index = [] } = tree;
    if (is !== 'name') {
      const vector = args.find((arg) => this.isVector(arg));
      return vector && this.lengthOf(vector);
    }
    return this.of(tree)?.[index.length];
  }

  /** How far an index runs: as far as what it is an index of. */
  lengthBehind(running: string, tree: Tree): string | undefined {
    const { is, args, index = [] } = tree;
    if (is === 'name') {
      const at = index.findIndex((one) => one.name === running);
      const size = at < 0 ? undefined : this.of(tree)?.[at];
      if (size !== undefined) return size;
    }
    for (const arg of [...args, ...index]) {
      const found = this.lengthBehind(running, arg);
      if (found !== undefined) return found;
    }
    return undefined;
  }
}

/** What a sum runs over: i, i < d, i <= d - 1. */
export function runningIn({ index }: Tree): { readonly name?: string; readonly last?: Tree } {
  const [range] = index ?? [];
  if (range?.is === 'name') return { name: range.name };
  const [i, end] = range?.args ?? [];
  if (range?.is === '<') return { name: i.name, last: made('-', end, number(1)) };
  return range?.is === '<=' ? { name: i.name, last: end } : {};
}

/** p of |x|_p, a number from 1 on or a letter; nothing of another length, such as |x|_0 or |x|_*. */
export function exponentOf({ name = '2' }: Tree): Tree | undefined {
  if (/^[A-Za-z]/.test(name)) return letter(name);
  return Number(name) >= 1 ? number(Number(name)) : undefined;
}

/** What is said of a length that has none. */
export const LENGTHS = 'the length |x|, |x|_inf, or |x|_p with p >= 1';
