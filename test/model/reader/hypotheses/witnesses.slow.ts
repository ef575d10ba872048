/**
 * Tests that no theorem is proved if a concrete problem satisfies its hypotheses and violates its claim.
 * A false proof belongs in witnesses.ts as a new atom, claim or problem.
 */

import { expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { ATOMS, CLAIMS, NUMERICAL_ATOMS, WITNESSES } from './witnesses.ts';
import { define, mentions, outcomeOf, pairsOf, specOf } from './witnessesFixtures.ts';

it.each(CLAIMS)('proves $left <= $right where it is true', (claim) => {
  expect(outcomeOf(specOf({ where: ['a = 1'] }, [...claim.trueIf, 'a*b <= 1'], claim))).toBe('proved');
});

it('refuses the atoms about the iterates, and reads most of the others', () => {
  const refused = ATOMS.filter(([text]) =>
    Object.values(WITNESSES).every((witness) => !define(specOf(witness, [text], CLAIMS[0]))),
  );
  const ofRun = ATOMS.filter(([text]) => mentions(text, 'x_k'));
  expect(refused).toEqual(expect.arrayContaining(ofRun));
  expect(refused.length - ofRun.length).toBeLessThanOrEqual((ATOMS.length - ofRun.length) / 3);
});

it('reports only counterexamples that satisfy the numerical hypotheses', () => {
  const pairs = pairsOf(NUMERICAL_ATOMS).filter((pair) =>
    [WITNESSES['long step'], WITNESSES['negative step']].some((witness) => pair.every(([, holds]) => holds(witness))),
  );
  expect(pairs.length).toBeGreaterThanOrEqual(20);
  for (const pair of pairs) {
    const texts = pair.map(([text]) => text);
    const { counterexample } = check(define(specOf({ where: ['a ∈ ℝ'] }, texts, CLAIMS[0]))!, { quick: true });
    expect(counterexample, texts.join()).toBeDefined();
    const { a, b } = counterexample!.params;
    expect(pair.filter(([, holds]) => !holds({ a: Number(a), b: Number(b) }))).toEqual([]);
  }
});
