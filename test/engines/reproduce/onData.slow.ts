/** Tests the models on real data: their gradients, their constants, and what is concluded from them. */
import { describe, expect, it } from 'vitest';
import { loadFashionMnist } from '../../../src/api/node/fashionMnist.ts';
import { on } from '../../../src/define.ts';
import { logisticRegression, tanhNetwork } from '../../../src/engines/reproduce/problem/classifiers.ts';
import { dataProblem } from '../../../src/engines/reproduce/problem/dataProblem.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { testAssumption } from '../../../src/model/simulation/cases/validateScenario.ts';
import { plainKernels } from '../../../src/numerics/kernels.ts';
import { stream } from '../../../src/numerics/random.ts';
import { explainReproduction } from '../../../src/output/format/reproduction.ts';
import { coordinateSigns, spectralDented } from '../../../src/scenarios.ts';
import { library } from '../../support/library.ts';
import { measureRate } from './measureRate.ts';

const data = loadFashionMnist();
const few = { ...data, rows: data.rows.slice(0, 100) };
const { dot } = plainKernels;

it('loads 1,000 images of each class, in rows with a mean squared norm of 1', () => {
  const counts = Array.from({ length: 10 }, (_, c) => Array.from(data.labels).filter((label) => label === c).length);
  expect(counts).toEqual(new Array(10).fill(1000));
  expect(data.rows[0]).toHaveLength(197);
  expect(data.rows.reduce((sum, row) => sum + dot(row, row), 0) / data.rows.length).toBeCloseTo(1, 9);
});

it.each([
  ['logistic regression', logisticRegression(data), 1970],
  ['network', tanhNetwork(data, 48, stream('weights')), 9946],
] as const)('has a gradient of the %s that agrees with central differences', (_, model, weights) => {
  expect(model.start).toHaveLength(weights);
  const random = stream('point');
  const loss = model.compile(plainKernels);
  const x = Float64Array.from(model.start, (xi) => xi + random.normal());
  const gradient = new Float64Array(weights);
  loss(x, [3, 1, 4], gradient);
  for (let testCase = 0; testCase < 5; testCase++) {
    const direction = x.map(() => random.normal());
    const at = (step: number): number =>
      loss(
        x.map((xi, i) => xi + step * direction[i]),
        [3, 1, 4],
      );
    expect(dot(gradient, direction)).toBeCloseTo((at(1e-6) - at(-1e-6)) / 2e-6, 5);
  }
});

describe('logistic regression', () => {
  const { objective, noise } = dataProblem(few, 'logistic');

  it('survives the audits of its certified constants', () => {
    for (const [fact, constants] of Object.entries(objective.facts))
      expect(
        testAssumption(library.assumptions[fact], { problem: objective }, constants, stream(fact), ''),
        fact,
      ).toBeUndefined();
  });

  it('has minibatch gradients that are unbiased and within their bounds', () => {
    const sample = noise.float64!(plainKernels);
    const random = stream('batches');
    const draws = 1000;
    const x = new Float64Array(objective.dim);
    const full = new Float64Array(objective.dim);
    const batch = new Float64Array(objective.dim);
    const sum = new Float64Array(objective.dim);
    objective.objective!.float64(plainKernels).gradient(x, full);
    let variance = 0;
    for (let i = 0; i < draws; i++) {
      sample(x, batch, random);
      expect(Math.sqrt(dot(batch, batch))).toBeLessThan(noise.facts['surely-bounded-gradient'][0]);
      plainKernels.addScaled(batch, -1, full);
      plainKernels.addScaled(sum, 1, batch);
      variance += dot(batch, batch) / draws;
    }
    expect(variance).toBeLessThan(noise.facts['bounded-variance'][0]);
    // The squared norm of a sum of centered terms has the expectation draws*variance.
    expect(dot(sum, sum)).toBeLessThan(3 * draws * variance);
  });

  it('has a minimizer with a ridge term, and stays convex and Lipschitz', () => {
    const ridge = dataProblem(few, 'logistic', true).objective;
    expect(Object.keys(ridge.facts)).toEqual(expect.arrayContaining(['convex', 'lipschitz', 'minimizer']));
    for (const [fact, constants] of Object.entries(ridge.facts))
      expect(
        testAssumption(library.assumptions[fact], { problem: ridge }, constants, stream(fact), ''),
        fact,
      ).toBeUndefined();
    const gradient = new Float64Array(ridge.dim);
    ridge.objective!.float64(plainKernels).gradient(new Float64Array(ridge.dim).fill(1e6), gradient);
    expect(Math.sqrt(dot(gradient, gradient))).toBeLessThan(ridge.facts.lipschitz[0]);
  });
});

it('labels estimated constants, and reports no violation from them', () => {
  const falseBound = theorem({
    assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'],
    // Few iterations draw a minibatch, which keeps the test fast.
    method: 'x+ = x - g(x)/L if k < 5 else x',
    claim: 'E[gap] <= Delta/1000',
    experiment: {
      on: on(spectralDented({ d: 10, spread: 4, start: 1 }), coordinateSigns({ size: 1 })),
      sweep: { k: [10, 1e4] },
    },
  });
  const result = measureRate(falseBound, { data: 'fashion-mnist', model: 'mlp' });
  expect(result.points.every(({ measured, bound }) => measured! > bound!)).toBe(true);
  expect(result).toMatchObject({ status: 'measured', data: { constants: 'estimated' } });
  expect(explainReproduction(result)).toMatch(/is not a\s+violation[\s\S]*ESTIMATED/);
});
