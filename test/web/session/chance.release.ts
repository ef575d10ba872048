/** The costly cases of chance.slow.ts. */
import { expect, it } from 'vitest';
import { library } from '../../../src/api/handbook.ts';
import { listPositions } from '../../../src/api/survey/rows.ts';
import { readingOf } from '../../../src/web/app/theorem/reading.ts';
import { byTier, oneIn } from '../../support/tiers.ts';
import { answer } from './opened.ts';

/** Its mean is exactly its bound at every iteration. */
const REDDI = 'adam/reddi-stochastic-counterexample';
const RUNS = 100;

const wordsOf = (id: string, seeds: readonly number[]): string[] =>
  seeds.map((seed) => readingOf(answer(id, { seed, runs: RUNS })).word);

const seeds = Array.from({ length: byTier({ gate: 30, robustness: 200 }) }, (_, i) => i + 1);

it('says that a mean is above its bound by chance', () => {
  const words = wordsOf(REDDI, seeds);
  expect(words).toContain('Within sampling error');
  expect(words).not.toContain('Violated');
});

const tight = [...new Set(listPositions().map(({ id }) => id))].filter((id) => {
  const { claims, tight } = library.theorems[id];
  return tight.length > 0 && claims[0].quantifier.kind === 'in-expectation' && claims[0].expected !== 'violated';
});

it.each(oneIn(20, tight))('calls no sample of %s violated', (id) => {
  const { series, reading } = answer(id, { runs: RUNS, isBrief: true });
  // Only a sampled mean near its bound can cross it.
  const isAtRisk = series.measured.statistic === 'mean' && reading.worst!.ratio > 0.8;
  expect(wordsOf(id, isAtRisk ? seeds : [1])).not.toContain('Violated');
});
