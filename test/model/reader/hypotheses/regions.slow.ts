/**
 * Compares the hypotheses that a theorem is read with, and those of the prover, with predicates in plain JavaScript.
 * Each atom is tried in each context, and each pair in two. A misread hypothesis belongs here as a new atom.
 */

import { describe, expect, it } from 'vitest';
import { BoundlabError } from '../../../../src/common/errors.ts';
import { readStatement } from '../../../../src/engines/proofs/checker/statement.ts';
import { literal } from '../../../../src/language/ir/build.ts';
import { evaluate, mapLeaves, operation, symbolic } from '../../../../src/language/ir/formula.ts';
import type { Expr } from '../../../../src/language/ir/nodes.ts';
import type { Theorem } from '../../../../src/model/definitions/theorem.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { readBack } from '../../../support/roundTrip.ts';

const isNatural = (value: number): boolean => Number.isInteger(value) && value >= 1;

/** The text, its meaning, and the symbols for which it switches off the default sign. */
type Atom = readonly [text: string, holds: (a: number, b: number) => boolean, signed: string];

const ATOMS: readonly Atom[] = [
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
const SIGNED_BY_PAIRS: Readonly<Record<string, string>> = {
  'A <= b; b < 0': 'a',
  'b < 0; A*b <= 1': 'a',
  'A + b <= 1; A ∈ ℕ': 'b',
};

function satisfiesDefaults(atoms: readonly Atom[], a: number, b: number): boolean {
  const pair = atoms.map(([text]) => text).join('; ');
  const signed = [SIGNED_BY_PAIRS[pair], ...atoms.map(([, , symbols]) => symbols)].join('');
  return (a > 0 || signed.includes('a')) && (b > 0 || signed.includes('b'));
}

interface Context {
  readonly where: readonly string[];
  readonly fields?: object;
  /** How a is written. */
  readonly term?: string;
  readonly allows?: typeof satisfiesDefaults;
}

const CONTEXTS: Readonly<Record<string, Context>> = {
  'declared real': { where: ['a, b ∈ ℝ'] },
  'given a range': { where: ['b ∈ ℝ'], fields: { parameters: { a: '[-2, 3/2)' } }, allows: (_, a) => a < 1.5 },
  undeclared: { where: [], allows: satisfiesDefaults },
  defined: { where: ['a = c - 1', 'b, c ∈ ℝ'] },
  'the constant of an assumption': { where: ['b ∈ ℝ'], fields: { assumes: ['smooth(a)'] } },
  'a sequence': { where: ['a_k ∈ ℝ', 'b ∈ ℝ'], term: 'a_k' },
};

const GRID = Array.from({ length: 17 }, (_, i) => i / 4 - 2);
const PAIRS = ATOMS.flatMap((first, i) => ATOMS.slice(i).map((second) => [...new Set([first, second])]));

/** A pairwise covering array. Only the default signs depend on a pair as a whole, so that context gets all pairs. */
function pairsIn(context: Context): Atom[][] {
  if (context === CONTEXTS.undeclared) return PAIRS;
  const others = Object.values(CONTEXTS).filter((other) => other !== CONTEXTS.undeclared);
  return PAIRS.filter((atoms, i) => atoms.length === 1 || others[i % others.length] === context);
}

function define({ where, fields, term = 'a' }: Context, atoms: readonly Atom[]): Theorem | undefined {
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

function unlessRejected(read: () => Theorem): Theorem | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof BoundlabError) return undefined;
    throw error;
  }
}

function predicate(conditions: readonly Expr[], integers: readonly string[]): Atom[1] {
  const formulas = conditions.map((condition) => mapLeaves(condition, ({ variable }) => symbolic(variable.symbol)));
  return (a, b) => {
    const values: Record<string, number> = { a, b, c: a + 1, T: 1, n: 1 };
    return (
      integers.every((name) => Number.isInteger(values[name])) &&
      formulas.every((formula) => evaluate(formula, values) !== 0)
    );
  };
}

function ofStatement({ statement: { symbols, hypotheses } }: Theorem): Atom[1] {
  const integers = [...symbols].filter(
    ([, sort]) => sort.kind === 'integer' || (sort.kind === 'sequence' && sort.isInteger),
  );
  return predicate(
    hypotheses.map(({ holds }) => holds),
    integers.map(([name]) => name),
  );
}

function ofProver(defined: Theorem): Atom[1] {
  const { hypotheses, integers, sequences, choices } = readStatement(defined, defined.claims[0]);
  const limits = sequences.flatMap(({ term, lower, upper }) => [
    lower ? operation(lower.isStrict ? '<' : '<=', lower.value, term) : literal(1),
    upper ? operation(upper.isStrict ? '<' : '<=', term, upper.value) : literal(1),
  ]);
  const holds = predicate([...hypotheses, ...limits], [...integers]);
  return (a, b) => holds(a, b) && [...choices].every(([name, values]) => values.includes(name === 'a' ? a : b));
}

describe('all pairs of numerical hypotheses', () => {
  const theorems = new Map<Context, (Theorem | undefined)[]>();
  const theoremsIn = (context: Context): (Theorem | undefined)[] => {
    if (!theorems.has(context))
      theorems.set(
        context,
        pairsIn(context).map((atoms) => define(context, atoms)),
      );
    return theorems.get(context)!;
  };

  it.each(Object.entries(CONTEXTS))('keep their meaning if a is %s', (_, context) => {
    const misread = theoremsIn(context).flatMap((defined, i) => {
      if (!defined) return [];
      const atoms = pairsIn(context)[i];
      const stated = ofStatement(defined);
      const assumed = ofProver(defined);
      const isWrong = (a: number, b: number): boolean => {
        const truth = atoms.every(([, holds]) => holds(a, b)) && (context.allows?.(atoms, a, b) ?? true);
        // Of a sequence the prover uses only plain limits. It may ignore the rest, but must not add anything.
        const isProverRight = assumed(a, b) === truth || (context.term !== undefined && !truth);
        return stated(a, b) !== truth || !isProverRight;
      };
      return GRID.some((a) => GRID.some((b) => isWrong(a, b)))
        ? `${atoms.map(([text]) => text)}: ${defined.reading()[1]}`
        : [];
    });
    expect(misread).toEqual([]);
  });

  it.each(Object.entries(CONTEXTS))(
    'are read back from their reading if a is %s',
    { tags: 'release' },
    (_, context) => {
      const changed = theoremsIn(context).flatMap((defined) => {
        if (!defined) return [];
        const before = ofStatement(defined);
        // Hypotheses that contradict each other may be rejected.
        const copy = unlessRejected(() => readBack(defined));
        const after = copy ? ofStatement(copy) : () => false;
        return GRID.some((a) => GRID.some((b) => before(a, b) !== after(a, b))) ? defined.reading()[1] : [];
      });
      expect(changed).toEqual([]);
    },
  );

  it('are rejected in at most 5% of the cases', () => {
    const all = Object.values(CONTEXTS).flatMap(theoremsIn);
    expect(all.filter((defined) => !defined).length / all.length).toBeLessThanOrEqual(0.05);
  });
});
