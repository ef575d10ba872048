/**
 * Compares the hypotheses that a theorem is read with, and those of the prover, with predicates in plain JavaScript.
 * Each atom is tried in each context, and each pair in two. A misread hypothesis belongs here as a new atom.
 */

import { describe, expect, it } from 'vitest';
import { readStatement } from '../../../../src/engines/proofs/checker/statement.ts';
import { literal } from '../../../../src/language/ir/build.ts';
import { operation } from '../../../../src/language/ir/formula.ts';
import type { Theorem } from '../../../../src/model/definitions/theorem.ts';
import { oneIn } from '../../../support/tiers.ts';
import { type Atom, CONTEXTS, GRID, ofStatement, pairsIn, predicate, theoremsIn } from './regionsFixtures.ts';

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
  it.each(oneIn(4, Object.entries(CONTEXTS)))('keep their meaning if a is %s', (_, context) => {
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
});
