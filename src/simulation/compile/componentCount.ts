import { COMPARISONS, type Tree } from '../../language/syntax/tree.js';
import { CodeBlocks } from './blocks.js';
import type { Code } from './frame.js';

/** Where the number of components, workers or nodes is held. */
export const COUNT = 0;
export const countOf: Code<number> = (run) => run.indices[COUNT];

/** Indices, and whole numbers made of them. */
export abstract class Counting extends CodeBlocks {
  private readonly indices = new Map<string, Code<number>>();
  private readonly counts = new Map<string, Code<number>>();

  protected abstract condition(tree: Tree): Code<boolean>;

  /** Gives a letter a place of its own, where it is held from 0 on. */
  protected index(letter: string): number {
    const slot = this.room.indices++;
    this.indices.set(letter, (run) => run.indices[slot]);
    this.changed(letter);
    return slot;
  }

  protected runsUpTo(letter: string, last: Code<number>): void {
    this.counts.set(letter, last);
  }

  /** How far a letter runs: over all components where nothing is said. */
  protected lengthOf(letter: string): Code<number> {
    return this.counts.get(letter) ?? this.components();
  }

  private components(): Code<number> {
    this.room.isCounted = true;
    return countOf;
  }

  protected knowsIndex = (letter: string): boolean => this.indices.has(letter);

  /** Code that runs once for each value of a letter, which it may speak of. */
  protected forEach(letter: string, inside: (at: Code<number>) => void): Code {
    const outside = this.indices.get(letter);
    const last = this.lengthOf(letter);
    let slot = 0;
    const body = this.block(() => {
      slot = this.index(letter);
      inside(this.indices.get(letter)!);
    });
    if (outside) this.indices.set(letter, outside);
    else this.indices.delete(letter);
    this.changed(letter, 0);
    return (run) => {
      const count = last(run);
      for (let i = 0; i < count; i++) {
        run.indices[slot] = i;
        body(run);
      }
    };
  }

  /** Whether a value is made of indices, the number of the step, and numbers that count. */
  protected isWhole(tree: Tree): boolean {
    const { is, args, name = '', index } = tree;
    if (is === 'number') return /^\d+$/.test(name);
    if (is === 'name') return !index && (/^[kn]$/.test(name) || this.indices.has(name) || this.named.whole.has(name));
    if (is === 'if') return this.isWhole(args[0]) && this.isWhole(args[2]);
    return /^([-+*]|negative)$/.test(is) || name === 'mod' ? args.every((arg) => this.isWhole(arg)) : false;
  }

  /** The value of a whole number. Components are counted from 1 on, as in papers. */
  protected whole(tree: Tree): Code<number> {
    const { is, args, name = '' } = tree;
    if (!this.isWhole(tree)) this.refuse('a whole number', tree);
    if (is === 'number') {
      const value = Number(name);
      return () => value;
    }
    if (is === 'name') {
      const index = this.indices.get(name);
      if (index) return (run) => index(run) + 1;
      if (name === 'k') return (run) => run.k;
      return name === 'n' ? this.components() : givenCount(name);
    }
    if (is === 'if') {
      const [holds, yes, no] = [this.condition(args[1]), this.whole(args[0]), this.whole(args[2])];
      return (run) => (holds(run) ? yes : no)(run);
    }
    const [a, b] = args.map((arg) => this.whole(arg));
    switch (is) {
      case 'negative':
        return (run) => -a(run);
      case '+':
        return (run) => a(run) + b(run);
      case '-':
        return (run) => a(run) - b(run);
      case '*':
        return (run) => a(run) * b(run);
      default:
        return (run) => a(run) - b(run) * Math.floor(a(run) / b(run));
    }
  }

  /** Where an index is in a list. */
  protected place(tree: Tree): Code<number> {
    const index = tree.is === 'name' ? this.indices.get(tree.name!) : undefined;
    if (index) return index;
    const value = this.whole(tree);
    return (run) => value(run) - 1;
  }

  /** Compiles the subscript of a component or coordinate, which the problem must have. */
  protected checkedIndex(tree: Tree, of: 'components' | 'coordinates' = 'components'): Code<number> {
    const index = this.place(tree);
    return (run) => {
      const [i, count] = [index(run), run.oracle[of]];
      // In a proof the count is a symbol, and an index can only be drawn.
      if (typeof count !== 'number' || (i >= 0 && i < count)) return i;
      const hint = 'Write i = 1..n for all, i ~ 1..n for a random one, or i = mod(k, n) + 1 for each in turn.';
      return this.refuse(`a subscript from 1 to n, the number of ${of} (here ${i + 1} of ${count})`, tree, hint);
    };
  }

  /** A comparison of whole numbers, or of others as `sign` has it. */
  protected compared(tree: Tree, sign: (a: Tree, b: Tree) => Code<number>): Code<boolean> {
    const { is, args } = tree;
    const [a, b] = args;
    if (!COMPARISONS.has(is) || !Object.hasOwn(HOLDS, is)) this.refuse('a condition, such as k = 0', tree);
    const holds = HOLDS[is];
    if (!this.isWhole(a) || !this.isWhole(b)) {
      const found = sign(a, b);
      return (run) => holds(found(run));
    }
    const [left, right] = [this.whole(a), this.whole(b)];
    return (run) => holds(left(run) - right(run));
  }
}

/** A parameter that counts; the length of an epoch may be another one at each step. */
const givenCount = (name: string): Code<number> => {
  return (run) => {
    const value = run.given[name] as number | ((k: number) => number);
    return typeof value === 'function' ? value(run.k) : value;
  };
};

/** Whether a comparison holds, by the sign of what is left of the one side without the other. */
const HOLDS: Readonly<Record<string, (difference: number) => boolean>> = {
  '=': (difference) => difference === 0,
  '!=': (difference) => difference !== 0,
  '<': (difference) => difference < 0,
  '<=': (difference) => difference <= 0,
  '>': (difference) => difference > 0,
  '>=': (difference) => difference >= 0,
};
