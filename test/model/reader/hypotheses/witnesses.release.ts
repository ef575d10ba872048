/** The costly cases of witnesses.slow.ts. */
import { expect, it } from 'vitest';
import { ATOMS, CLAIMS, failsOn, WITNESSES, type Witness } from './witnesses.ts';
import { define, outcomeOf, pairsOf, specOf } from './witnessesFixtures.ts';

const SAMPLE_SIZE = 500;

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

it('proves nothing that a witness refutes', { timeout: 400_000 }, () => {
  const lists = Object.values(WITNESSES).map(falseTheorems);
  expect(lists).not.toContainEqual([]);
  const sample = sampleOf(lists);
  expect(sample).toHaveLength(SAMPLE_SIZE);
  const outcomes = sample.map(outcomeOf);
  expect(sample.filter((_, i) => outcomes[i] === 'proved')).toEqual([]);
  const unsearched = outcomes.filter((outcome) => outcome === 'refused' || outcome === 'unsupported');
  expect(unsearched.length).toBeLessThanOrEqual(0.1 * SAMPLE_SIZE);
});
