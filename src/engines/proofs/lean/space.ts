/**
 * Represents vectors and numbers as linear combinations of Lean terms, for one outcome of the random draws.
 *
 * A vector is a combination of basis terms. A number is a form: a combination of atoms, which are inner products and
 * function values. A table has one vector for each component or worker, and is written as its mean plus a deviation.
 * The checker works with expectations, in which many inner products vanish. Here each such product stays a term, and
 * has a proof that its mean is 0.
 */

import type { Fraction } from '../checker/field.ts';
import { NOTHING, type Space, single } from '../checker/space.ts';
import type { Coordinates, Sign } from './coordinates.ts';
import { applied, decline } from './script.ts';

/** The placeholder for the index in the Lean term of a table's entry. */
export const HOLE = '§';

/**
 * The Lean names of the at most two indices over which a proof averages, such as a component and a member of a batch.
 */
export const SLOTS = ["i'", "j'"];

/** A random draw as a Lean term, with a proof that it is independent of the other draws. */
export interface Draw {
  readonly text: string;
  readonly proof: string;
}

/** A term, and a proof of the sign of its mean over the draw or the index `over`. */
export interface MeanFact {
  readonly sign: Sign;
  readonly text: string;
  readonly form: Form;
  readonly over?: Draw | string;
  readonly proof: string;
}

export type Weighted = readonly [weight: Fraction, fact: MeanFact];

/** A Lean term for a vector that is not expanded further. */
export interface Basis {
  readonly text: string;
  readonly id: number;
  /** For the deviation of a table from its mean: the table, and the index at which it is read. */
  table?: Table;
  index?: string;
  /** A draw over which this vector has the mean 0, with a proof of that. */
  noise?: { readonly draw: Draw; readonly proof: string };
  /** Returns facts whose sum expresses the squared norm of this vector by other terms. */
  square?: () => readonly Weighted[];
  /** Returns a proof that this vector lies in the feasible set. */
  feasible?: () => string;
}

/** A table, by the Lean terms of its entry at the index {@link HOLE}, of its number of entries, and of its mean. */
export interface Table {
  readonly entry: string;
  readonly size: string;
  readonly mean: string;
  /** A proof that the mean of the entries is `mean`. */
  readonly centered: string;
  /** Adds what else is known about the deviation at an index, such as its squared norm. */
  readonly complete?: (deviation: Basis, index: string) => void;
}

/** A Lean term for a number that is not expanded further. An inner product has its two vectors in `pair`. */
export interface Atom {
  readonly text: string;
  readonly pair?: readonly [Basis, Basis];
  /** The fact that this number has the mean 0, if that is known. */
  vanishes?: MeanFact;
}

export type LeanVector = ReadonlyMap<Basis, Fraction>;
export type Form = ReadonlyMap<Atom, Fraction>;

/** Substitutes an index for the placeholder. */
export const filled = (text: string, index: string): string => text.replaceAll(HOLE, index);

/** The basis vectors and atoms of one inequality. Equal terms get the same object. */
export class Terms {
  readonly bases = new Map<string, Basis>();
  /** The sizes of the indices in {@link SLOTS}. */
  readonly sizes: string[] = [];
  /** The random integers, by their terms. */
  readonly randomIndices = new Map<string, Draw>();
  /** The vectors that an adversary chooses. They are taken to depend on every draw. */
  readonly choices = new Set<string>();
  readonly one: Atom = { text: '1' };
  private readonly atoms = new Map<string, Atom>();
  private readonly expansions = new Map<string, string>();
  private readonly tables = new Map<string, Table>();
  private readonly calls: { head: string; args: readonly LeanVector[]; text: string }[] = [];
  readonly space: Space;
  readonly coordinates: Coordinates;

  constructor(space: Space, coordinates: Coordinates) {
    this.space = space;
    this.coordinates = coordinates;
  }

  /** Returns the index over which the proof averages tables of a size. */
  slot(size: string): string {
    if (!this.sizes.includes(size)) this.sizes.push(size);
    return SLOTS[this.sizes.indexOf(size)] ?? decline('the proof averages over more than two indices');
  }

  basis(text: string): Basis {
    return this.bases.getOrInsertComputed(text, () => ({ text, id: this.bases.size }));
  }

  vector(text: string, details: Partial<Basis> = {}): LeanVector {
    return single(Object.assign(this.basis(text), details));
  }

  atom(text: string, pair?: readonly [Basis, Basis]): Atom {
    return this.atoms.getOrInsertComputed(text, () => ({ text, pair }));
  }

  number(text: string): Form {
    return single(this.atom(text));
  }

  lambda(entry: string, size: string): string {
    return `(fun n' : ${applied('Fin', size)} => ${filled(entry, "n'")})`;
  }

  /** Returns the deviation of a table from its mean, at the index {@link HOLE}. */
  deviation(table: Table): LeanVector {
    return single(this.entry(this.tables.getOrInsert(table.entry, table), HOLE));
  }

  /** Returns a term as a vector, or as the mean of a table plus its deviation if it has a {@link HOLE}. */
  unknown(entry: string, size?: string, ofMean: Partial<Basis> = {}, complete?: Table['complete']): LeanVector {
    if (!entry.includes(HOLE)) return this.vector(entry, ofMean);
    const mean = `vectorMean ${this.lambda(entry, size!)}`;
    return this.space.add(
      this.vector(mean, ofMean),
      this.deviation({ entry, size: size!, mean, centered: 'rfl', complete }),
    );
  }

  /** Returns a proof that a deviation has the mean 0. */
  centered({ entry, size, centered }: Table): string {
    return `(Unbiased.of_mean (u := ${this.lambda(entry, size)}) (${centered})).noise`;
  }

  entry(table: Table, index: string): Basis {
    const basis = this.basis(`(${filled(table.entry, index)} - ${table.mean})`);
    if (basis.table) return basis;
    const draw = this.randomIndices.get(index);
    Object.assign(basis, { table, index, noise: draw && { draw, proof: this.centered(table) } });
    if (SLOTS.includes(index)) table.complete?.(basis, index);
    return basis;
  }

  /** Renames an index. Without a new index, takes the mean over the old one. */
  reindex(vector: LeanVector, from: string, to?: string): LeanVector {
    return [...vector].reduce<LeanVector>((sum, [basis, weight]) => {
      if (basis.index !== from) return this.space.add(sum, single(basis, weight));
      return to ? this.space.add(sum, single(this.entry(basis.table!, to), weight)) : sum;
    }, NOTHING);
  }

  /** Returns a deviation that occurs in a vector with a free index, as opposed to a random one. */
  free(vector: LeanVector): Basis | undefined {
    return [...vector.keys()].find(({ index }) => index && !this.randomIndices.has(index));
  }

  product(u: Basis, v: Basis): Atom {
    return u.id <= v.id ? this.atom(`⟪${u.text}, ${v.text}⟫`, [u, v]) : this.product(v, u);
  }

  inner(a: LeanVector, b: LeanVector): Form {
    return [...a].reduce<Form>(
      (sum, [u, weight]) =>
        this.space.add(sum, new Map([...b].map(([v, other]) => [this.product(u, v), other])), weight),
      NOTHING,
    );
  }

  square(vector: LeanVector): Form {
    return this.inner(vector, vector);
  }

  /** Returns the form of a mean over an index. It is the form of the summand, plus a difference whose mean is 0. */
  mean(text: string, size: string, term: (index: string) => { text: string; form: Form }, proof = 'rfl'): Form {
    const over = this.slot(size);
    const entry = term(over);
    const difference = this.atom(`${text} - (${entry.text})`);
    difference.vanishes ??= {
      sign: 'zero',
      text: difference.text,
      form: single(difference),
      over,
      proof: `Chance.value _ (${proof})`,
    };
    return this.space.add(entry.form, single(difference));
  }

  print(combination: LeanVector | Form, zero = '(0 : E)'): string {
    const terms = [...(combination as ReadonlyMap<{ text: string; id?: number }, Fraction>)].toSorted(
      ([a], [b]) => (a.id ?? 0) - (b.id ?? 0),
    );
    const texts = terms.map(([{ text }, weight]) => {
      const factor = this.coordinates.text(weight);
      return factor === '(1 : R)' ? text : `${factor} * (${text})`;
    });
    return texts.join(' + ') || zero;
  }

  /** Prints a function of a vector, and uses a given short term for the vector in place of its expansion. */
  abbreviate(head: string, { text, vector }: { text: string; vector: LeanVector }): string {
    const call = applied(head, text);
    this.calls.push({ head, args: [vector], text: call });
    this.expansions.set(call, this.print(vector));
    return this.apply(head, vector);
  }

  /** Tests whether a term mentions a draw, or a choice that may depend on it. */
  dependsOn(text: string, draw: Draw): boolean {
    return this.mentions(text, draw.text) || this.dependsOnChoice(text);
  }

  dependsOnChoice(text: string): boolean {
    return [...this.choices].some((choice) => this.mentions(text, choice));
  }

  /** Tests whether a term contains another one, also inside abbreviations. */
  private mentions(text: string, part: string): boolean {
    return (
      text.includes(part) ||
      [...this.expansions].some(([call, expansion]) => text.includes(call) && this.mentions(expansion, part))
    );
  }

  /** Prints a function of vectors. Equal arguments always give the same term. */
  apply(head: string, ...args: readonly LeanVector[]): string {
    const earlier = this.calls.find(
      (call) => call.head === head && call.args.every((arg, i) => this.space.equals(arg, args[i])),
    );
    if (earlier) return earlier.text;
    const text = applied(head, ...args.map((arg) => this.print(arg)));
    this.calls.push({ head, args, text });
    return text;
  }
}
