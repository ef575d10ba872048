/** Compares the measures of generalization with an enumeration that shares no code with them. */
import { expect, it } from 'vitest';
import { cosines } from '../../../../scenarios/index.ts';
import { on } from '../../../../src/model/definitions/caseSpec.ts';
import { enumeratePaths } from '../../../../src/model/simulation/enumerate.ts';
import { prepare } from '../../../../src/model/simulation/run/prepareRuns.ts';
import { resolveDeclaredCase } from '../../../../src/model/simulation/setup/declaredCase.ts';
import { seededStreams } from '../../../../src/numerics/random.ts';
import { stated } from '../../../support/stated.ts';

const FREQUENCIES = [0.7, -1.9, 1.2];
const START = 0.9;
const loss = (z: number, x: number): number => 1 - Math.cos(z * x);
const mean = <T>(all: readonly T[], of: (item: T) => number): number =>
  all.reduce((sum, item) => sum + of(item), 0) / all.length;
const tuples = (values: readonly number[], length: number): number[][] =>
  length === 0 ? [[]] : tuples(values, length - 1).flatMap((rest) => values.map((value) => [...rest, value]));

function adaGrad(set: readonly number[], order: readonly number[]): number {
  let x = START;
  let squares = 0;
  for (const position of order) {
    const gradient = set[position] * Math.sin(set[position] * x);
    squares += gradient * gradient;
    x -= gradient / Math.sqrt(1 + squares);
  }
  return x;
}

const POSITIONS = [0, 1];
const ORDERS = tuples(POSITIONS, 3);
const overSets = (of: (x: number, set: number[], order: number[]) => number): number =>
  mean(tuples(FREQUENCIES, 2), (set) => mean(ORDERS, (order) => of(adaGrad(set, order), set, order)));
const overPair = (of: (x: number) => number): number =>
  mean(ORDERS, (order) => Math.abs(of(adaGrad([0.7, -1.9], order)) - of(adaGrad([1.2, -1.9], order))));
const risk = (x: number, set = FREQUENCIES): number => mean(set, (z) => loss(z, x));
const redrawn = (x: number, set: number[], order: number[]): number =>
  mean(POSITIONS, (position) => mean(FREQUENCIES, (z) => Math.abs(x - adaGrad(set.with(position, z), order))));

it.each([
  ['genGap', 1, overSets((x, set) => risk(x) - risk(x, set))],
  ['genGap', 2, overSets((x, set) => (risk(x) - risk(x, set)) ** 2)],
  ['testLoss', 1, overSets((x) => risk(x))],
  ['excessRisk', 1, overSets((x) => risk(x) - risk(0))],
  ['onAverageStability', 1, overSets(redrawn)],
  ['argStability', 1, overPair((x) => x)],
  ['stability', 1, overPair((x) => loss(0.7, x))],
])('computes the exact mean of %s to the power %d', (symbol, power, expected) => {
  const underTest = stated({
    assumes: ['smooth(L)@each'],
    method: ['v+ = v + g(x)^2', 'x+ = x - g(x)/sqrt(1 + v+)'],
    claim: `E[${power === 1 ? symbol : `${symbol}^${power}`}] <= 1`,
  });
  const population = cosines({ rows: FREQUENCIES.map((z) => [z]), minimizer: [0], start: [START] });
  const declared = underTest.theorem.readCase(on(population, { n: 2, T: 3 }), 'test');
  const prepared = prepare(underTest, resolveDeclaredCase(underTest, declared), 'float64');
  let value = 0;
  let total = 0;
  enumeratePaths(
    1000,
    (streams) => (value = Number(prepared.run(streams).rows.at(-1)![symbol])),
    ({ outcomes }) => (total += value ** power / outcomes),
  );
  expect(total).toBeCloseTo(expected, 13);

  // Streams without a history select the estimators of sampled runs, which must have the same mean.
  let sampledTotal = 0;
  enumeratePaths(
    1000,
    (streams) => (value = Number(prepared.run({ of: streams.of.bind(streams) }).rows.at(-1)![symbol])),
    ({ outcomes }) => (sampledTotal += value ** power / outcomes),
  );
  expect(sampledTotal).toBeCloseTo(expected, 13);
});

it('moves with the full gradient of one row of data, which is stored as a multiple of that row', () => {
  const distance = (method: string): number => {
    const underTest = stated({ assumes: ['convex@each', 'smooth(L)@each'], method, claim: 'argStability <= 1' });
    const data = { dataset: 'wages', samples: 150, start: [0.4, 2, -2], startFraction: 0.05 };
    const instance = { objective: { scenario: 'data/logistic-regression', instance: data } };
    const testCase = { instance, parameters: { T: 2, n: 1, replacedPosition: 1 } };
    return Number(prepare(underTest, testCase, 'float64').run(seededStreams(1)).rows.at(-1)!.argStability);
  };
  const ofComponents = distance('x+ = x - mean_i ∇f_i(x)/L');
  expect(ofComponents).toBeGreaterThan(0);
  expect(distance('x+ = x - ∇f(x)/L')).toBeCloseTo(ofComponents, 13);
});
