/** Definitions that regions.slow.ts and regions.release.ts share. */
import { BoundlabError } from '../../../../src/common/errors.ts';
import { evaluate, mapLeaves, symbolic } from '../../../../src/language/ir/formula.ts';
import type { Expr } from '../../../../src/language/ir/nodes.ts';
import type { Theorem } from '../../../../src/model/definitions/theorem.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

export const isNatural = (value: number): boolean => Number.isInteger(value) && value >= 1;

/** The text, its meaning, and the symbols for which it switches off the default sign. */
export type Atom = readonly [text: string, holds: (a: number, b: number) => boolean, signed: string];

export const ATOMS: readonly Atom[] = [
  ['A <= b', (a, b) => a <= b, 'b'],
  ['A < 1', (a) => a < 1, ''],
  ['b >= -1', (_, b) => b >= -1, 'b'],
  ['A > b', (a, b) => a > b, 'a'],
  ['b < 0', (_, b) => b < 0, 'b'],
  ['A != 1', (a) => a !== 1, 'a'],
  ['2*b = 1', (_, b) => 2 * b === 1, 'b'],
  ['-1 <= A <= b <= 1', (a, b) => -1 <= a && a <= b && b <= 1, 'ab'],
  ['A + b <= 1', (a, b) => a + b <= 1, ''],
  ['A - b >= 1/2', (a, b) => a - b >= 0.5, 'a'],
  ['A*b <= 1', (a, b) => a * b <= 1, ''],
  ['-A <= 1', (a) => -a <= 1, 'a'],
  ['1/(b + 3) <= 1/2', (_, b) => 1 / (b + 3) <= 0.5, 'b'],
  ['b^2 <= 1', (_, b) => b ** 2 <= 1, 'b'],
  ['(1 - A)^2 >= 1/4', (a) => (1 - a) ** 2 >= 0.25, 'a'],
  ['abs(b) <= 1', (_, b) => Math.abs(b) <= 1, 'b'],
  ['|A| < 3/2', (a) => Math.abs(a) < 1.5, 'a'],
  ['max(A, b) <= 1', (a, b) => Math.max(a, b) <= 1, ''],
  ['exp(b) <= 2', (_, b) => Math.exp(b) <= 2, 'b'],
  ['b <= -1 or b >= 1', (_, b) => b <= -1 || b >= 1, 'b'],
  ['not (A <= 0)', (a) => a > 0, 'a'],
  ['A ∈ (-1, 1]', (a) => a > -1 && a <= 1, 'a'],
  ['b ∈ ℝ', () => true, 'b'],
  ['A ∈ ℝ_{>=0}', (a) => a >= 0, 'a'],
  ['b ∈ ℝ_{++}', (_, b) => b > 0, 'b'],
  ['1 - A ∈ ℝ_+', (a) => 1 - a >= 0, ''],
  ['A ∈ ℕ', (a) => isNatural(a), 'a'],
  ['2*b ∈ ℕ', (_, b) => isNatural(2 * b), 'b'],
  ['b ∈ {0, ..., 2}', (_, b) => [0, 1, 2].includes(b), 'b'],
];

/** Pairs that switch off a default together: no positive number meets the limit, or a negative factor reverses it. */
export const SIGNED_BY_PAIRS: Readonly<Record<string, string>> = {
  'A <= b; b < 0': 'a',
  'b < 0; A*b <= 1': 'a',
  'A + b <= 1; A ∈ ℕ': 'b',
};

export function satisfiesDefaults(atoms: readonly Atom[], a: number, b: number): boolean {
  const pair = atoms.map(([text]) => text).join('; ');
  const signed = [SIGNED_BY_PAIRS[pair], ...atoms.map(([, , symbols]) => symbols)].join('');
  return (a > 0 || signed.includes('a')) && (b > 0 || signed.includes('b'));
}

export interface Context {
  readonly where: readonly string[];
  readonly fields?: object;
  /** How a is written. */
  readonly term?: string;
  readonly allows?: typeof satisfiesDefaults;
}

export const CONTEXTS: Readonly<Record<string, Context>> = {
  'declared real': { where: ['a, b ∈ ℝ'] },
  'given a range': { where: ['b ∈ ℝ'], fields: { parameters: { a: '[-2, 3/2)' } }, allows: (_, a) => a < 1.5 },
  undeclared: { where: [], allows: satisfiesDefaults },
  defined: { where: ['a = c - 1', 'b, c ∈ ℝ'] },
  'the constant of an assumption': { where: ['b ∈ ℝ'], fields: { assumes: ['smooth(a)'] } },
  'a sequence': { where: ['a_k ∈ ℝ', 'b ∈ ℝ'], term: 'a_k' },
};

export const GRID = Array.from({ length: 17 }, (_, i) => i / 4 - 2);
export const PAIRS = ATOMS.flatMap((first, i) => ATOMS.slice(i).map((second) => [...new Set([first, second])]));

/** A pairwise covering array. Only the default signs depend on a pair as a whole, so that context gets all pairs. */
export function pairsIn(context: Context): Atom[][] {
  if (context === CONTEXTS.undeclared) return PAIRS;
  const others = Object.values(CONTEXTS).filter((other) => other !== CONTEXTS.undeclared);
  return PAIRS.filter((atoms, i) => atoms.length === 1 || others[i % others.length] === context);
}

export function define({ where, fields, term = 'a' }: Context, atoms: readonly Atom[]): Theorem | undefined {
  return unlessRejected(() =>
    theorem({
      assumes: ['smooth(L)'],
      method: `x_{k+1} = x_k - ${term}*∇f(x_k) - b*∇f(x_k)`,
      claim: 'f(x_k) <= f(x_0)',
      where: [...where, ...atoms.map(([text]) => text.replaceAll('A', term))],
      ...fields,
    }),
  );
}

export function unlessRejected(read: () => Theorem): Theorem | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof BoundlabError) return undefined;
    throw error;
  }
}

export function predicate(conditions: readonly Expr[], integers: readonly string[]): Atom[1] {
  const formulas = conditions.map((condition) => mapLeaves(condition, ({ variable }) => symbolic(variable.symbol)));
  return (a, b) => {
    const values: Record<string, number> = { a, b, c: a + 1, T: 1, n: 1 };
    return (
      integers.every((name) => Number.isInteger(values[name])) &&
      formulas.every((formula) => evaluate(formula, values) !== 0)
    );
  };
}

export function ofStatement({ statement: { symbols, hypotheses } }: Theorem): Atom[1] {
  const integers = [...symbols].filter(
    ([, sort]) => sort.kind === 'integer' || (sort.kind === 'sequence' && sort.isInteger),
  );
  return predicate(
    hypotheses.map(({ holds }) => holds),
    integers.map(([name]) => name),
  );
}
export const theorems = new Map<Context, (Theorem | undefined)[]>();

export const theoremsIn = (context: Context): (Theorem | undefined)[] => {
  if (!theorems.has(context))
    theorems.set(
      context,
      pairsIn(context).map((atoms) => define(context, atoms)),
    );
  return theorems.get(context)!;
};
