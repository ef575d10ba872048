import { Malformed } from './formula.js';

/** The schema of a proof file as JSON; fields may be added, never renamed or dropped. */
export const PROOF_SCHEMA = 'boundlab/proof@1';

export type WrittenFormula = string;
export type ByName<T> = Readonly<Record<string, T>>;

/** A proof of one claim: docs/proofs.md says what each part means. */
export interface ProofFile {
  readonly schema: string;
  readonly theorem: string;
  /** Index of the claim among those of the theorem. */
  readonly claim: number;
  readonly says: string;
  /** Each proves the claim on a region of its own. */
  readonly parts: readonly ProofFilePart[];
  /** Where parts are cells: the intervals of symbols that they fill. */
  readonly within?: ByName<string>;
  /** In the place of `parts`: those in which method, claim and potential are texts. */
  readonly inTerms?: readonly PartInTerms[];
}

/** Terms are texts such as 'mean_i |v_i - ∇f_i(x*)|^2', each with its factor. */
export interface PartInTerms extends Pick<ProofFilePart, 'piece' | 'largest' | 'region' | 'roots' | 'letters'> {
  /** What is at least 0 in all of the region that the part speaks of, by the names that multipliers have for it. */
  readonly provided: ByName<WrittenFormula>;
  /** Facts with their constants: { 'smooth@each': ['L'] }. */
  readonly assumes: ByName<readonly WrittenFormula[]>;
  readonly lines: readonly string[];
  readonly claim: {
    /**
     * What bounded - offset is at most. 'rate': at k, rate^k start_0. 'sum': summed over the steps before k, start_0. 'one step': at k + 1,
     * start_k. 'first step': at 1, start_0.
     */
    readonly kind: string;
    readonly bounded: ByName<WrittenFormula>;
    readonly start: ByName<WrittenFormula>;
    readonly offset: WrittenFormula;
    readonly rate?: WrittenFormula;
  };
  readonly potential: ByName<WrittenFormula>;
  /** What the method keeps that is made of the rest. */
  readonly always: ByName<string>;
  readonly multipliers: Readonly<Record<'start' | 'step' | 'end', ByName<WrittenFormula>>>;
}

export interface ProofFilePart {
  /** Which part of the theorem it is about: ranges of parameters, and the argument of max(...) that the bound is, from 1; or 0. */
  readonly piece: ByName<string>;
  readonly largest: number;
  /** Symbols by where they lie: '(0, inf)', '[0, inf)', '(0, 1]'. */
  readonly region: ByName<string>;
  /** Symbols that are square roots of formulas in those before them. */
  readonly roots: ByName<WrittenFormula>;
  /** Other letters, as formulas in symbols and letters before them. */
  readonly letters: ByName<WrittenFormula>;
  /**
   * Names of t_k, sqrt(1 + 4 t_k^2) and sqrt(1 + 4 t_{k+1}^2), where the method goes by the weights t_0 = 0,
   * t_{k+1} = (1 + sqrt(1 + 4 t_k^2))/2.
   */
  readonly weights?: readonly string[];
  /** k is any whole number from here on. */
  readonly first: number;
  /**
   * Where the claim is about k = T, any whole number from here on, and the proof is another one for each: the letter T is known, steps
   * are those before T, and the end is there.
   */
  readonly horizon?: number;
  /** Functions and operators, with what is known of them. */
  readonly class: ByName<ByName<readonly WrittenFormula[]>>;
  readonly minimizer: boolean;
  /** What is known of stochastic gradients. */
  readonly noise: ByName<readonly WrittenFormula[]>;
  /** What is known of the errors of inexact gradients, where there are any. */
  readonly error?: ByName<readonly WrittenFormula[]>;
  /** The length of each step, where an oracle chooses it. */
  readonly chosen?: WrittenChoice;
  readonly claim: Claimed;
  /** What quantities are at most at the start, where the claim speaks of that: { distSquared: 'D^2' }. */
  readonly known?: ByName<WrittenFormula>;
  /** How many times the start the first potential may be. */
  readonly scale: WrittenFormula;
  /** Coefficients of products of vectors that the method knows. */
  readonly potential: ByName<WrittenFormula>;
  /** Another potential, with the multipliers that show that it is at most 0 at the start and after any step. */
  readonly invariant?: WrittenInvariant;
  /**
   * Where the potential looks ahead: the point p, whose gradient the next step takes, as coefficients of what the method keeps, and
   * of g.
   */
  readonly ahead?: ByName<WrittenFormula>;
  /** What the method keeps from step to step, each a 'point' or a 'direction'; the iterate x first. */
  readonly state: ByName<string>;
  readonly inequalities: ByName<Inequality>;
}

/** A number t > 0 that is another one at each step: only a step and its multipliers may speak of it, as "taken" or "length". */
export interface WrittenChoice {
  /**
   * 'polyak', t |g|^2 = factor (f - f*); 'search', the t that makes f(x - t d) least, with d the gradient that the method has; or
   * 'length', |g| or, where that is 0, any t.
   */
  readonly by: string;
  readonly factor: WrittenFormula;
  /** The symbol that it is made of, and how. */
  readonly place: string;
  readonly taken: WrittenFormula;
}

export interface WrittenInvariant {
  readonly potential: ByName<WrittenFormula>;
  readonly start: ByName<WrittenFormula>;
  readonly step: ByName<WrittenFormula>;
}

export type Claimed =
  | {
      readonly kind: 'from start';
      readonly bounds: string;
      /** Whether it is about the least value up to k, which potential and multipliers call "least". */
      readonly least?: boolean;
      /** What the claim adds to the quantity: multiples of squared distances of kept points from x*, by their names. */
      readonly beside?: ByName<WrittenFormula>;
      /** Whether the claim is an equality. */
      readonly equal?: boolean;
      readonly offset: WrittenFormula;
      readonly factor: WrittenFormula;
      readonly rate: WrittenFormula;
      readonly start: ByName<WrittenFormula>;
    }
  | {
      readonly kind: 'sum';
      readonly bounds: string;
      readonly each: WrittenFormula;
      readonly start: ByName<WrittenFormula>;
      /** How many steps it is about; any number where missing. */
      readonly steps?: WrittenFormula;
    }
  | {
      readonly kind: 'one step';
      readonly now: ByName<WrittenFormula>;
      readonly before: ByName<WrittenFormula>;
      readonly rest: WrittenFormula;
    };

/** The inequality of the start, of a step, or of the end. */
export interface Inequality {
  /** Every unknown vector, in the order in which they come up. */
  readonly vectors: readonly string[];
  /** For each function or operator its points by name. */
  readonly points: ByName<ByName<PointAt>>;
  /** Each noise by the point at which the gradient was sampled. */
  readonly noise: ByName<string>;
  /** Each error by the point whose gradient is off by it. */
  readonly error?: ByName<string>;
  /** What the method keeps afterwards; at the end nothing happens. */
  readonly after: ByName<ByName<WrittenFormula>>;
  readonly multipliers: ByName<WrittenFormula>;
}

export interface PointAt {
  /** The point less x*, as coefficients of vectors. */
  readonly at: ByName<WrittenFormula>;
  /** The vector that is the (sub)gradient there; '' where none is known. */
  readonly gradient: string;
}

type Reader<T> = (value: unknown, where: string) => T;

const LIMITS = { characters: 2 ** 20, entries: 200, first: 100 };

function malformed(what: string): never {
  throw new Malformed(what);
}

const text: Reader<string> = (value, where) => {
  if (typeof value !== 'string') malformed(`${where} is missing or no text`);
  return /[\p{C}\p{Zl}\p{Zp}]/u.test(value) ? malformed(`${where} has line breaks or hidden characters`) : value;
};

const count: Reader<number> = (value, where) =>
  Number.isInteger(value) && (value as number) >= 0 && (value as number) <= LIMITS.first
    ? (value as number)
    : malformed(`${where} is no whole number from 0 to ${LIMITS.first}`);

const flag: Reader<boolean> = (value, where) =>
  typeof value === 'boolean' ? value : malformed(`${where} is neither true nor false`);

const object: Reader<Readonly<Record<string, unknown>>> = (value, where) => {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    malformed(`${where} is missing or no object`);
  const { length } = Object.keys(value);
  return length <= LIMITS.entries ? (value as Record<string, unknown>) : malformed(`${where} has ${length} entries`);
};

const list =
  <T>(of: Reader<T>): Reader<readonly T[]> =>
  (value, where) => {
    if (!Array.isArray(value)) malformed(`${where} is missing or no list`);
    if (value.length > LIMITS.entries) malformed(`${where} has ${value.length} entries`);
    return value.map((item, i) => of(item, `${where}[${i}]`));
  };

/** Any names, each with the same kind of value. */
const named =
  <T>(of: Reader<T>): Reader<ByName<T>> =>
  (value, where) =>
    Object.fromEntries(
      Object.entries(object(value, where)).map(([name, item]) => [name, of(item, `${where}.${name}`)]),
    );

/** These names and no others. */
const fields =
  <T>(readers: { readonly [K in keyof T]: Reader<T[K]> }): Reader<T> =>
  (value, where) => {
    const all = object(value, where);
    const other = Object.keys(all).find((name) => !Object.hasOwn(readers, name));
    if (other !== undefined) malformed(`${where} has the unknown field ${JSON.stringify(other)}`);
    const read = Object.entries<Reader<unknown>>(readers).map(([name, of]) => [
      name,
      of(all[name], `${where}.${name}`),
    ]);
    return Object.fromEntries(read) as T;
  };

/** What may be missing. */
const optional =
  <T>(of: Reader<T>): Reader<T | undefined> =>
  (value, where) =>
    value === undefined ? undefined : of(value, where);

const claimed: Reader<Claimed> = (value, where) => {
  const { kind } = object(value, where);
  const known = { kind: text, start: named(text), bounds: text };
  if (kind === 'from start')
    return fields({
      ...known,
      least: optional(flag),
      equal: optional(flag),
      beside: optional(named(text)),
      offset: text,
      factor: text,
      rate: text,
    })(value, where) as Claimed;
  if (kind === 'sum') return fields({ ...known, each: text, steps: optional(text) })(value, where) as Claimed;
  if (kind === 'one step')
    return fields({ kind: text, now: named(text), before: named(text), rest: text })(value, where) as Claimed;
  return malformed(`${where}.kind is neither "from start" nor "sum" nor "one step"`);
};

const file = fields<ProofFile>({
  schema: text,
  theorem: text,
  claim: count,
  says: text,
  parts: list(
    fields<ProofFilePart>({
      piece: named(text),
      largest: count,
      region: named(text),
      roots: named(text),
      letters: named(text),
      weights: optional(list(text)),
      first: count,
      horizon: optional(count),
      class: named(named(list(text))),
      minimizer: flag,
      noise: named(list(text)),
      error: optional(named(list(text))),
      chosen: optional(fields<WrittenChoice>({ by: text, factor: text, place: text, taken: text })),
      claim: claimed,
      known: optional(named(text)),
      scale: text,
      potential: named(text),
      invariant: optional(fields<WrittenInvariant>({ potential: named(text), start: named(text), step: named(text) })),
      ahead: optional(named(text)),
      state: named(text),
      inequalities: named(
        fields<Inequality>({
          vectors: list(text),
          points: named(named(fields<PointAt>({ at: named(text), gradient: text }))),
          noise: named(text),
          error: optional(named(text)),
          after: named(named(text)),
          multipliers: named(text),
        }),
      ),
    }),
  ),
  within: optional(named(text)),
  inTerms: optional(
    list(
      fields<PartInTerms>({
        piece: named(text),
        largest: count,
        region: named(text),
        roots: named(text),
        letters: named(text),
        provided: named(text),
        assumes: named(list(text)),
        lines: list(text),
        claim: fields<PartInTerms['claim']>({
          kind: text,
          bounded: named(text),
          start: named(text),
          offset: text,
          rate: optional(text),
        }),
        potential: named(text),
        always: named(text),
        multipliers: fields({ start: named(text), step: named(text), end: named(text) }),
      }),
    ),
  ),
});

/**
 * Reads a proof file. What is there twice, unknown or of another kind is refused.
 *
 * @throws Malformed  naming the field
 */
export function readProofFile(content: string): ProofFile {
  if (content.length > LIMITS.characters) malformed(`it has more than ${LIMITS.characters} characters`);
  let data: unknown;
  try {
    data = JSON.parse(content);
  } catch (error) {
    malformed(`it is no JSON (${(error as Error).message.replace(/\s+/g, ' ')})`);
  }
  if (object(data, 'the file').schema !== PROOF_SCHEMA) malformed(`its schema is not ${PROOF_SCHEMA}`);
  const read = file(data, 'the file');
  // A parser keeps one of two fields of the same name: then the text says more than was read.
  const found = content.replace(/"(?:[^"\\]|\\.)*"|\s+/g, (token) => (token.startsWith('"') ? token : ''));
  const expected = JSON.stringify(data);
  if (found === expected) return read;
  let same = 0;
  while (found[same] === expected[same]) same++;
  return malformed(
    `something is there twice, or written in another way than usual, near ${JSON.stringify(found.slice(Math.max(0, same - 20), same + 20))}`,
  );
}
