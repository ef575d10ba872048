/**
 * Symbolic vectors of an inner product space of any dimension, and linear forms in their inner products.
 *
 * A table, with one vector u_i for each component or worker, is its mean plus a deviation whose mean is 0. A form
 * always stands for its mean over all indices that are still free and, if the claim is about expectations, for its
 * expectation. That is valid because a form is only ever added to forms and multiplied by numbers that are not random.
 */

import { maxOf } from '../../../common/arrays.ts';
import { type Fraction, isZero, MINUS_ONE, ONE, type ProofField, reject, ZERO } from './field.ts';

/** An index that runs from 1 to `count`. With a `level`, it is drawn uniformly at random. */
export interface Index {
  readonly count: Fraction;
  readonly level?: number;
}

/** The index of a table that is stored. */
export const STORED: Index = { count: ZERO };

/** What a vector or a number is a function of. Equal names and operands mean equal values. */
export interface Origin {
  readonly name: string;
  readonly operands: readonly ProofVector[];
}

export interface Basis extends Origin {
  /** Random draws are numbered from 1. The vector does not depend on any draw with a larger number. */
  readonly level: number;
  /** Whether its expectation is 0, given all draws before its level. */
  readonly isNoise?: boolean;
  /** Whether x* plus this vector is known to lie in the feasible set. */
  readonly isFeasible?: boolean;
  /** Whether its entries are known to lie between 0 and G^2, for `surely-bounded-gradient(G)`. */
  readonly isSecondMoment?: boolean;
  /** For a deviation: the index at which it is read, and the same deviation at the index {@link STORED}. */
  readonly index?: Index;
  readonly stored?: Basis;
  /** Its squared norm, if that is known. */
  readonly square?: Form;
}

/** An unknown number: an inner product of two basis vectors, a function value, or a sum over iterations. */
export interface Atom extends Origin {
  readonly pair?: readonly [Basis, Basis];
}

type Combination<K> = ReadonlyMap<K, Fraction>;
export type ProofVector = Combination<Basis>;
export type Form = Combination<Atom>;

/** The atom with the value 1. */
export const CONSTANT: Atom = { name: '1', operands: [] };

export const NOTHING: Combination<never> = new Map<never, Fraction>();

export const single = <K>(key: K, weight = ONE): Combination<K> => new Map(isZero(weight) ? [] : [[key, weight]]);

export const levelOf = (vector: ProofVector): number =>
  Math.max(0, maxOf([...vector.keys()].map(({ level }) => level)));

export const isAveraged = ({ index }: Basis): boolean => index !== undefined && index.level === undefined;

/** Returns the indices on which a vector depends, apart from those that are drawn. */
export const freeIndices = (vector: ProofVector): Index[] => [
  ...new Set([...vector.keys()].filter(isAveraged).map(({ index }) => index!)),
];

export class Space {
  /** All basis vectors in the order of their creation, except deviations at an index of a sum. */
  readonly basis: Basis[] = [];
  private readonly atoms: Atom[] = [];
  private readonly products = new Map<Basis, Map<Basis, Atom>>();
  private readonly entries = new Map<Index, Map<Basis, Basis>>();
  private readonly draws = new Map<string, Index>();
  readonly field: ProofField;

  constructor(field: ProofField) {
    this.field = field;
  }

  /** Returns a + weight*b. */
  add<K>(a: Combination<K>, b: Combination<K>, weight = ONE): Combination<K> {
    const sum = new Map(a);
    for (const [key, coefficient] of b) {
      const total = this.field.add(sum.get(key) ?? ZERO, this.field.multiply(weight, coefficient));
      if (isZero(total)) sum.delete(key);
      else sum.set(key, total);
    }
    return sum;
  }

  subtract<K>(a: Combination<K>, b: Combination<K>): Combination<K> {
    return this.add(a, b, MINUS_ONE);
  }

  scale<K>(a: Combination<K>, weight: Fraction): Combination<K> {
    return this.add<K>(NOTHING, a, weight);
  }

  equals<K>(a: Combination<K>, b: Combination<K>): boolean {
    return a.size === b.size && [...a].every(([key, value]) => b.has(key) && this.field.equals(value, b.get(key)!));
  }

  /** Finds the entry of a list that has a given origin. */
  find<T extends Origin>(list: readonly T[], name: string, operands: readonly ProofVector[]): T | undefined {
    return list.find((basis) => basis.name === name && basis.operands.every((u, i) => this.equals(u, operands[i])));
  }

  /** Returns the unknown vector with a given origin. By default it depends on the draws that its operands depend on. */
  vector(name: string, operands: readonly ProofVector[] = [], details: Partial<Basis> = {}): ProofVector {
    const existing = this.find(this.basis, name, operands);
    const level = Math.max(0, maxOf(operands.map(levelOf)));
    return single(existing ?? this.basis[this.basis.push({ name, operands, level, ...details }) - 1]);
  }

  /** Returns an unknown table whose mean is 0. */
  deviation(name: string, operands: readonly ProofVector[] = [], details: Partial<Basis> = {}): ProofVector {
    return this.vector(`deviation of ${name}`, operands, { ...details, index: STORED });
  }

  /** Returns the unknown number with a given origin. */
  number(name: string, operands: readonly ProofVector[] = []): Form {
    return single(this.find(this.atoms, name, operands) ?? this.atoms[this.atoms.push({ name, operands }) - 1]);
  }

  /**
   * Returns the norm of a vector as an unknown number. The triangle inequality holds in every run and is linear in such
   * numbers, so it holds for their expectations. No rule relates the number to the squared norm, so a mean norm is
   * never taken for a root mean square.
   */
  norm(vector: ProofVector): Form {
    if (freeIndices(vector).length > 0) reject('the norm of a table is not modeled');
    return vector.size === 0 ? NOTHING : this.number('norm', [vector]);
  }

  /** Returns the random draw with a given name. Different draws are independent. */
  draw(name: string, count = ONE): Required<Index> {
    return this.draws.getOrInsertComputed(name, () => ({ count, level: this.draws.size + 1 })) as Required<Index>;
  }

  /** Renames an index. Without a new index, takes the mean over the old one. */
  reindex(vector: ProofVector, from: Index, to?: Index): ProofVector {
    let result: ProofVector = NOTHING;
    for (const [basis, weight] of vector)
      if (basis.index !== from) result = this.add(result, single(basis, weight));
      else if (to) result = this.add(result, single(this.entry(basis.stored ?? basis, to), weight));
    return result;
  }

  private entry(stored: Basis, index: Index): Basis {
    if (index === STORED) return stored;
    const { level } = index;
    if (level !== undefined && stored.level >= level) reject('a table is read at a random index that it depends on');
    const entries = this.entries.get(index) ?? new Map<Basis, Basis>();
    if (!entries.has(stored)) {
      const random = level === undefined ? {} : { level, isNoise: true };
      const entry = {
        name: `entry ${level}`,
        operands: [single(stored)],
        level: stored.level,
        index,
        stored,
        ...random,
      };
      this.entries.set(index, entries.set(stored, entry));
      if (level !== undefined) this.basis.push(entry);
    }
    return entries.get(stored)!;
  }

  inner(a: ProofVector, b: ProofVector): Form {
    const sum = new Map<Atom, Fraction>();
    for (const [u, x] of a)
      for (const [v, y] of b)
        for (const [atom, weight] of this.product(u, v)) {
          const term = this.field.multiply(this.field.multiply(x, y), weight);
          sum.set(atom, this.field.add(sum.get(atom) ?? ZERO, term));
        }
    return new Map([...sum].filter(([, weight]) => !isZero(weight)));
  }

  product(first: Basis, second: Basis): Form {
    const hasSameIndex = first.index === second.index;
    // The mean of a deviation over its own index is 0.
    if (!hasSameIndex && (isAveraged(first) || isAveraged(second))) return NOTHING;
    const u = hasSameIndex ? (first.stored ?? first) : first;
    const v = hasSameIndex ? (second.stored ?? second) : second;
    if ((u.isNoise && u.level > v.level) || (v.isNoise && v.level > u.level)) return NOTHING;
    if (u === v && u.square) return u.square;
    if (!this.products.get(u)?.has(v)) {
      const atom: Atom = { name: 'product', operands: [single(u), single(v)], pair: [u, v] };
      this.products.getOrInsertComputed(u, () => new Map()).set(v, atom);
      this.products.getOrInsertComputed(v, () => new Map()).set(u, atom);
    }
    return single(this.products.get(u)!.get(v)!);
  }
}
