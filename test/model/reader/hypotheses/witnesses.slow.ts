/**
 * Tests that no theorem is proved if a concrete problem satisfies its hypotheses and violates its claim.
 * A false proof belongs in witnesses.ts as a new atom, claim or problem.
 */

import { expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { BoundlabError } from '../../../../src/common/errors.ts';
import { WORK_PER_SECOND } from '../../../../src/common/work.ts';
import { proveClaim } from '../../../../src/engines/proofs/prove.ts';
import type { Theorem } from '../../../../src/model/definitions/theorem.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { byTier } from '../../../support/tiers.ts';
import { ATOMS, CLAIMS, CLASSES, type Claim, failsOn, NUMERICAL_ATOMS, WITNESSES, type Witness } from './witnesses.ts';

const SAMPLE_SIZE = byTier({ gate: 150, robustness: 500 });
/** The limit is on counted work. It is enough for the true claims below. */
const SEARCH = { work: 0.27 * WORK_PER_SECOND, simplify: false, partial: false };

const pairsOf = <T>(items: readonly T[]): T[][] =>
  items.flatMap((first, i) => items.slice(i + 1).map((second) => [first, second]));

const mentions = (text: string, name: string): boolean => text.split(/\W/).includes(name);

function specOf({ radius, bias, where = [] }: Partial<Witness>, atoms: readonly string[], { left, right }: Claim) {
  const step = `x_k - a/L*${bias ? 'g' : '∇f'}(x_k)`;
  const classes = atoms.filter((atom) => CLASSES.some(([name]) => name === atom));
  const hypotheses = [...where, ...atoms].join();
  const undeclared = ['mu', 'G'].filter((name) => mentions(right, name) && !mentions(hypotheses, name));
  return {
    assumes: ['smooth(L)', ...classes],
    method: `x_{k+1} = ${radius ? `proj_X(${step})` : step}`,
    where: [
      ...(mentions(hypotheses, 'b') ? ['b ∈ ℝ'] : []),
      ...undeclared.map((name) => `${name} > 0`),
      ...where,
      ...atoms.filter((atom) => !classes.includes(atom)),
    ],
    claim: `${bias ? `E[${left}]` : left} <= ${right}`,
  };
}

function define(spec: object): Theorem | undefined {
  try {
    return theorem(spec as never);
  } catch (error) {
    if (error instanceof BoundlabError) return undefined;
    throw error;
  }
}

function outcomeOf(spec: object): string {
  const defined = define(spec);
  if (!defined) return 'refused';
  const { status, failure } = proveClaim(defined, defined.claims[0], SEARCH);
  return failure === 'unsupported' ? failure : status;
}

/** An atom that is refused on its own joins the pairs as soon as it can be read. */
function falseTheorems(witness: Witness): object[] {
  const atoms = ATOMS.filter(([, holds]) => holds(witness)).map(([text]) => text);
  const readable = atoms.filter((atom) => define(specOf(witness, [atom], CLAIMS[0])));
  const claims = CLAIMS.filter((claim) => failsOn(witness, claim));
  return claims.flatMap((claim) => [[], ...pairsOf(readable)].map((pair) => specOf(witness, pair, claim)));
}

/** Takes an equal share from each list, at even distances. A short list leaves the rest of its share to the others. */
function sampleOf<T>(lists: readonly T[][]): T[] {
  const sample: T[] = [];
  for (const [position, list] of lists.toSorted((a, b) => a.length - b.length).entries()) {
    const share = Math.min(list.length, Math.floor((SAMPLE_SIZE - sample.length) / (lists.length - position)));
    for (let i = 0; i < share; i++) sample.push(list[Math.floor((i * list.length) / share)]);
  }
  return sample;
}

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

it('proves nothing that a witness refutes', { tags: 'release', timeout: 400_000 }, () => {
  const lists = Object.values(WITNESSES).map(falseTheorems);
  expect(lists).not.toContainEqual([]);
  const sample = sampleOf(lists);
  expect(sample).toHaveLength(SAMPLE_SIZE);
  const outcomes = sample.map(outcomeOf);
  expect(sample.filter((_, i) => outcomes[i] === 'proved')).toEqual([]);
  const unsearched = outcomes.filter((outcome) => outcome === 'refused' || outcome === 'unsupported');
  expect(unsearched.length).toBeLessThanOrEqual(0.1 * SAMPLE_SIZE);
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
