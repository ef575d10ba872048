import { didYouMean } from '../../common/suggestions.js';
import { called, letter, made, number, power } from '../syntax/astBuilders.js';
import type { Unread } from '../syntax/syntaxError.js';
import { BIG, type Tree } from '../syntax/tree.js';
import { expectEntrywise } from './ambiguity.js';
import { EntryShapes, exponentOf, LENGTHS, runningIn, type Shapes } from './entryShapes.js';
import { functions } from './functions.js';

/** How long these are: { n: 3, d: 2 }. */
export type Lengths = Readonly<Record<string, number>>;
/** What an index is where a sum is written out. */
type Places = Readonly<Record<string, number>>;

/** The name of an entry: x2, z3,1. */
export const entryName = (name: string, places: readonly number[]): string => `${name}${places.join(',')}`;

/** Writes mathematics about vectors out, entry by entry, as a formula of numbers: it has a gradient. */
export class Entries {
  private readonly shapes: EntryShapes;

  /** @param refuse  for the text that trees are parts of */
  constructor(
    shapes: Shapes,
    private readonly refuse: Unread,
  ) {
    this.shapes = new EntryShapes(shapes, new Set('d'));
  }

  /** A number: 'sum_i lambda_i*x_i^2/2', '|x - c|^2'. */
  number(tree: Tree, lengths: Lengths, at: Places = {}): Tree {
    const { is, args, name = '' } = tree;
    const [a, b] = args;
    if (/^(gradient|hessian|argmin|argmax|E|P|every|->|in|when|<=>)$/.test(is))
      this.refuse('a formula of numbers', tree);
    if (BIG.has(is)) return this.isVector(tree) ? this.refuse('a number', tree) : this.over(tree, lengths, at);
    if (is === 'name') return this.named(tree, lengths, at);
    if (is === 'inner') {
      const [u, v] = [this.all(a, lengths, at), this.all(b, lengths, at)];
      return total(u.map((one, i) => made('*', one, v[i])));
    }
    if (is === 'length' && this.isVector(a)) {
      const all = this.all(a, lengths, at);
      const sizes = all.map((one) => made('length', one));
      if (name === '1') return total(sizes);
      if (name === 'inf') return called('max', ...sizes);
      if (name) {
        const p = this.number(exponentOf(tree) ?? this.refuse(LENGTHS, tree), lengths, at);
        return power(total(sizes.map((one) => power(one, p))), made('/', number(1), p));
      }
      return called('sqrt', total(all.map((one) => power(one, 2))));
    }
    // |x|^2 has a gradient at 0, which the root has not.
    if (is === '^' && a.is === 'length' && !a.name && b.name === '2' && this.isVector(a.args[0]))
      return total(this.all(a.args[0], lengths, at).map((one) => power(one, 2)));
    if (is === 'length' && name && name !== 'inf' && !exponentOf(tree)) this.refuse(LENGTHS, tree);
    if (is === 'call' && name === 'sign') return signOf(this.number(a, lengths, at));
    if (is === 'call' && !Object.hasOwn(functions, name))
      this.refuse(
        `functions among ${Object.keys(functions).join(', ')}`,
        tree,
        didYouMean(name, Object.keys(functions)).trim(),
      );
    return { ...tree, args: args.map((arg) => this.number(arg, lengths, at)) };
  }

  /** Entry i of a vector, counted from 1. */
  entry(tree: Tree, i: number, lengths: Lengths, at: Places = {}): Tree {
    return this.number(this.marked(tree, i), lengths, at);
  }

  private isVector(tree: Tree): boolean {
    return this.shapes.isVector(tree);
  }

  // --- Letters ---------------------------------------------------------------------------------------------------------------

  /** Vectors inside an expression, each at entry i. */
  private marked(tree: Tree, i: number): Tree {
    if (!this.isVector(tree)) return tree;
    expectEntrywise(tree, (arg) => this.isVector(arg), this.refuse);
    const { is, args, index = [] } = tree;
    return is === 'name'
      ? { ...tree, index: [...index, number(i)] }
      : { ...tree, args: args.map((arg) => this.marked(arg, i)) };
  }

  private named(tree: Tree, lengths: Lengths, at: Places): Tree {
    const { name = '', mark, index = [] } = tree;
    const places = index.map((one) => this.place(one, lengths, at));
    const shape = this.shapes.of(tree);
    if (places.length > (shape?.length ?? 0)) this.refuse(`fewer subscripts of ${name}`, tree);
    const outside = places.find((i, axis) => !(Number.isInteger(i) && i >= 1 && i <= lengths[shape![axis]]));
    if (outside !== undefined)
      this.refuse(
        `an index from 1 to d, not ${outside}`,
        tree,
        'Give the sum its limits, as in sum_{i=1}^{d-1} x_{i+1}.',
      );
    if (!shape)
      return Object.hasOwn(at, name) ? number(at[name]) : Object.hasOwn(lengths, name) ? number(lengths[name]) : tree;
    if (shape.length > places.length) return this.refuse('a number', tree, `Write ${name}_i, or |${name}|.`);
    return places.length > 0 || mark ? letter(entryName(`${name}${mark ?? ''}`, places)) : tree;
  }

  /** All entries of a vector. */
  private all(tree: Tree, lengths: Lengths, at: Places): Tree[] {
    return Array.from({ length: this.lengthOf(tree, lengths) }, (_, i) => this.entry(tree, i + 1, lengths, at));
  }

  private lengthOf(tree: Tree, lengths: Lengths): number {
    const size = this.shapes.lengthOf(tree);
    return size === undefined ? this.refuse('a vector', tree) : (lengths[size] ?? Number(size));
  }

  // --- Sums ------------------------------------------------------------------------------------------------------------------

  private over(tree: Tree, lengths: Lengths, at: Places): Tree {
    const { is, args } = tree;
    const { name, last } = runningIn(tree);
    if (!name) return this.refuse('what it runs over, as in sum_i x_i^2', tree);
    const size = this.shapes.lengthBehind(name, args[0]);
    if (!last && size === undefined) return this.refuse(`something that has an entry for each ${name}`, tree);
    const to = last ? this.place(last, lengths, at) : (lengths[size!] ?? Number(size));
    const all = Array.from({ length: Math.max(0, to) }, (_, j) =>
      this.number(args[0], lengths, { ...at, [name]: j + 1 }),
    );
    if (all.length === 0 && is !== 'sum' && is !== 'prod') this.refuse(`at least one term in the ${is}`, tree);
    if (is === 'min' || is === 'max') return called(is, ...all);
    if (all.length === 0) return number(is === 'prod' ? 1 : 0);
    const joined = is === 'prod' ? all.reduce((a, b) => made('*', a, b)) : total(all);
    return is === 'mean' ? made('/', joined, number(all.length)) : joined;
  }

  /** The number that an index is: i, i + 1, d - 1. */
  private place(tree: Tree, lengths: Lengths, at: Places): number {
    const { is, args, name = '' } = tree;
    if (is === 'number') return Number(name);
    if (is === 'name') {
      const known = at[name] ?? lengths[name];
      if (known !== undefined) return known;
    }
    const [a, b] = args;
    if (is === '+') return this.place(a, lengths, at) + this.place(b, lengths, at);
    if (is === '-') return this.place(a, lengths, at) - this.place(b, lengths, at);
    return this.refuse('an index such as i, i + 1 or d', tree, 'The number of coordinates is d: write sum_{i=1}^d.');
  }
}

/** A sum in halves: long ones are neither deep nor badly rounded. */
function total(all: readonly Tree[]): Tree {
  if (all.length === 1) return all[0];
  const middle = Math.ceil(all.length / 2);
  return made('+', total(all.slice(0, middle)), total(all.slice(middle)));
}

/** -1, 0 or 1 */
const signOf = (x: Tree): Tree =>
  made('if', number(1), made('>', x, number(0)), made('if', number(-1), made('<', x, number(0)), number(0)));
