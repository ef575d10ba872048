/** Tests how `run` chooses its test case. */
import { expect, it } from 'vitest';
import { simulateTestCase } from '../../../src/api/experiments/simulateTestCase.ts';
import type { ComposedInstance } from '../../../src/model/simulation/setup/testCase.ts';
import { library } from '../../support/library.ts';
import { inReleaseSuite, oneIn } from '../../support/tiers.ts';

const GD = 'gd/convex-last-iterate-exact';

it('runs the experiment by default, with its noise, momentum and workers', () => {
  expect(simulateTestCase('sgd/nonconvex-fixed-step').constants).toMatchObject({
    d: 8,
    // The variances of the coordinates fall geometrically from 4 to 4/3000.
    sigma2: expect.closeTo(5.869787, 6),
  });
  expect(simulateTestCase('momentum/unified-nonconvex').params.beta).toBe(0.9);
  expect(simulateTestCase('distributed/local-sgd-identical-convex').params.M).toBeGreaterThan(1);
});

it('retunes the experiment for the given horizon, and takes the swept variable like a parameter', () => {
  expect(simulateTestCase('adam/nonconvex-momentum', { steps: 50 }).params).toMatchObject({ T: 50, beta2: 1 - 1 / 50 });
  expect(
    simulateTestCase('momentum/conjugate-gradient-energy-norm', { set: { kappa: 7 }, steps: 1 }).constants.kappa,
  ).toBeCloseTo(7, 9);
});

it('uses typical parameters and noise where there is no experiment', () => {
  const { params, constants } = simulateTestCase('distributed/downpour-round-robin', { runs: 2 });
  expect(params.M).toBeGreaterThan(1);
  expect(constants.sigma2).toBeGreaterThan(0);
  expect(
    simulateTestCase('momentum/unified-convex', { scenario: 'data/logistic-regression', runs: 2 }).params.beta,
  ).toBeGreaterThan(0);
});

it('gives two methods the same problem for one scenario and seed', () => {
  const problem = (id: string, seed: number) =>
    simulateTestCase(id, { scenario: 'data/ridge-regression', seed, steps: 2 }).instance as ComposedInstance;
  expect(problem('momentum/nesterov-convex', 1)).toEqual(problem(GD, 1));
  expect(problem('gd/pl-linear', 2)).toEqual(problem(GD, 2));
  expect(problem(GD, 2)).not.toEqual(problem(GD, 1));
});

it('uses a tight instance only for the horizon that it was built for', () => {
  const { rows, params } = simulateTestCase(GD, { tight: true });
  expect(rows.at(-1)!.claims[0]!.ratio).toBeCloseTo(1, 9);
  expect(() => simulateTestCase(GD, { tight: true, steps: params.T + 1 })).toThrow(
    /no tight test case has the horizon/,
  );
});

const withClaims = Object.keys(library.theorems).filter((id) => library.theorems[id].claims.length > 0);

it.each(oneIn(36, withClaims))('has a default for %s on which a claim applies', (id) => {
  const { rows, outside } = simulateTestCase(id, { runs: 2 });
  expect(outside).toBeUndefined();
  expect(rows.some(({ claims }) => claims.some((sides) => sides !== null))).toBe(true);
});

inReleaseSuite(() => {
  it('measures the train/test gap with 1,000 examples and 10,000 iterations', () => {
    const { constants, rows } = simulateTestCase('stability/sgd-convex-uniform', {
      set: { n: 1000 },
      steps: 10_000,
      runs: 10,
    });
    expect(constants).toMatchObject({ n: 1000, T: 10_000 });
    expect(rows.at(-1)!.claims[0]!.ratio).toBeGreaterThan(0);
    expect(rows.at(-1)!.claims[0]!.ratio).toBeLessThan(1);
  });
});
