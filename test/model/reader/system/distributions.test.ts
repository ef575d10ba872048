/** Compares the moments of each distribution with their closed forms. */

import { describe, expect, it } from 'vitest';
import { FormulaError } from '../../../../src/common/errors.ts';
import { compile } from '../../../../src/language/ir/formula.ts';
import { preciseField } from '../../../../src/model/simulation/arithmetics.ts';
import { comparisonRecords } from '../../../../src/model/simulation/compare/comparisonRecords.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { prepare } from '../../../../src/model/simulation/run/prepareRuns.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { seededStreams } from '../../../../src/numerics/random.ts';
import { formulasIn, tableRows } from '../../../docs/pages.ts';
import { roundTripChanges } from '../../../support/roundTrip.ts';
import { stated } from '../../../support/stated.ts';

const parameters = { n: '4..4', b: '2..2', p: '[0, 1]' };
const testCase = (p = 0.3) => ({ instance: { own: { n: 4, b: 2 } }, parameters: { p } });
const about = (draw: string, of: string) =>
  stated({ parameters, where: ['q_{j<=n} = j/10', draw], claim: `E[${of}] <= 100` });

describe('an expectation over a finite distribution', () => {
  it.each([
    ['c ~ bernoulli(p)', 'c', 'p'],
    ['c ~ Ber(1)', 'c', '1'],
    ['c ~ {-1, +1, 3}', 'c', '1'],
    ['c ~ q', 'c', '3'],
    ['c ~ categorical([p, 1 - p])', 'c', '2 - p'],
    ['S ~ subset(n, b)', 'S_1*S_2', '35/6'],
    ['S ~ subset(n, b)', 'S_2 - S_1', '5/3'],
    ['S ~ permutation(n)', 'S_1*S_2', '35/6'],
    ['S ~ {1, ..., n}^b', 'S_1*S_2', '25/4'],
    ['z_1, z_2, ..., z_n ~ bernoulli(p)', '(sum_j z_j)^2', '4*p + 12*p^2'],
  ])('is exact for %s and %s, also in high precision', (draw, of, mean) => {
    const underTest = stated({ parameters, where: ['q_{j<=n} = j/10', draw], claim: `E[${of}] = ${mean}` });
    const runner = new TestRunner(underTest, 1, effortOf({}));
    const entry = { testCase: testCase(), scenario: 'own instance', origin: 'case' } as const;
    const options = { run: 0, mode: 'expectation', precision: 'precise' } as const;
    const [{ comparison }] = comparisonRecords(runner, underTest.theorem.claims[0], entry, options);
    const { toNumber, sub, literal } = preciseField;
    expect(Math.abs(toNumber(sub(literal(comparison.leftText), literal(comparison.rightText))))).toBeLessThan(1e-50);
  });
});

describe('a sample mean', () => {
  const RUNS = 20_000;
  it.each([
    ['u ~ N(1, 4)', 'u^2', 5],
    ['u ~ U[-1, 3]', 'u^2', 7 / 3],
    ['u ~ uniform(2, 3)', 'u', 2.5],
    ['u ~ exponential(2)', 'u', 0.5],
    ['u ~ sphere^n', 'u_1^2', 0.25],
    ['u ~ normal(q, 1/100)', 'u_3', 0.3],
    ['c ~ q', 'c', 3],
  ])('is near the mean for %s', (draw, of, mean) => {
    const underTest = about(draw, of);
    const { A, run } = prepare(underTest, testCase(), 'float64');
    const left = compile(underTest.theorem.claims[0].left, A);
    let total = 0;
    for (let i = 0; i < RUNS; i++) total += A.toNumber(left(run(seededStreams(i)).rows[0] as never));
    expect(total / RUNS / mean).toBeCloseTo(1, 1);
  });
});

it.each(tableRows('docs/reference/formulas.md')('Draw').flatMap(([draws]) => formulasIn(draws)))(
  'prints %s so that it reads back',
  (draw) => expect(roundTripChanges(about(draw, '1').theorem)).toEqual([]),
);

it.each([
  ['c ~ bernoulli', /takes 1 parameter/],
  ['c ~ poisson(2)', /not a distribution/],
  ['c ~ categorical(p)', /must be a vector/],
  ['z_2, ..., z_n ~ signs', /what the dots stand for/],
  ['c ~ normal(0, I)', /size of this vector/],
])('rejects %s', (draw, message) => expect(() => about(draw, '1')).toThrow(message));

it.each(['c ~ bernoulli(4*p)', 'c ~ categorical([p, p])'])('rejects the probabilities of %s', (draw) => {
  expect(() => prepare(about(draw, 'c'), testCase(), 'float64').run(seededStreams(1))).toThrow(FormulaError);
});
