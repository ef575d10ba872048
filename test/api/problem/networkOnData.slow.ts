/** Tests the network on a user's data. network_reference.py computes the reference values with NumPy. */

import { expect, it } from 'vitest';
import { simulateTestCase } from '../../../src/api/experiments/simulateTestCase.ts';
import { buildPart } from '../../../src/engines/reproduce/problem/parts.ts';
import { type DataProblemOptions, loadTheorem, type Noise, Problem, reproduce, run } from '../../../src/index.ts';
import type { ProblemWithFacts } from '../../../src/internal.ts';
import { plainKernels } from '../../../src/numerics/kernels.ts';
import { expectClose } from '../../support/expectClose.ts';
import reference from '../networkReference.json' with { type: 'json' };

const NETWORK = { loss: 'logistic', model: 'mlp' } as const;
const input = {
  features: [
    [1, 0],
    [0, 2],
    [1, 1],
    [-3, 1],
  ],
  labels: [0, 1, 1, 0],
};
const small = (options: Partial<DataProblemOptions> = {}) =>
  Problem.fromData(input.features, input.labels, { ...NETWORK, ...options });

it('agrees with NumPy on the gradient and on a run of gradient descent', () => {
  const on = Problem.fromData('docs/data/breast-cancer.csv', { ...NETWORK, standardize: true, width: 2 });
  expect(on.start).toEqual(reference.start);
  const gradient = on.gradient(on.start);
  for (const [j, entry] of reference.gradient.entries()) expectClose(gradient[j], entry, { scale: 1 });
  const { rows } = run(loadTheorem('gd/nonconvex-min-gradient').at({ eta: '1/L' }), { on, steps: 20, measure: 'loss' });
  for (const [k, loss] of reference.losses.entries()) expectClose(rows[k].value!, loss, { scale: 1 });
});

it('repeats a cell with a width, and says how the rows were scaled', () => {
  const data = { input, loss: 'logistic' } as const;
  const { setting, rows } = reproduce('sgd:non-convex', { data, model: 'mlp', set: { width: 16, T: 400 } });
  expect(setting.join(' ')).toMatch(/rows scaled to length 1, width = 16.*certified L = 5\b/);
  expect(rows.at(-1)!.bound).toBeGreaterThan(rows.at(-1)!.value!);
});

it('draws other initial weights for another seed', () => {
  expect(small({ seed: 2 }).start).not.toEqual(small().start);
});

it.each([
  [undefined, 1],
  [[0, 0, 0, 1], 1.5],
])('multiplies the constants by the largest weight in the split %j', (split, weight) => {
  const { constants, parts, start, value } = small({ split, noise: { batch: 8 } });
  const { Ginf } = buildPart<Noise>(parts, 'noise')!.extraConstants!;
  const expected = { L: 6, Lmax: 6 * weight, zeta2: 16 * weight ** 2, sigma2: 2 * weight ** 2 };
  for (const [name, constant] of Object.entries(expected)) expectClose(constants[name], constant, { scale: constant });
  expectClose(Ginf, 2 * weight, { scale: 1 });
  const { components } = buildPart<ProblemWithFacts>(parts, 'objective')!;
  const losses = components!.map((component) => component.float64(plainKernels).value(Float64Array.from(start)));
  expectClose(losses.reduce((a, b) => a + b) / losses.length, value(start), { scale: 1 });
});

it.each<[Partial<DataProblemOptions>, RegExp]>([
  [{ loss: 'squared' }, /needs the logistic loss/],
  [{ ridge: 0.1 }, /do not cover/],
  [{ l1: 0.1 }, /do not cover/],
  [{ weights: [1, 2, 3, 4] }, /do not cover/],
  [{ width: 1.5 }, /integer/],
  [{ width: 1e9 }, /stored entries/],
  [{ model: undefined, width: 4 }, /for a neural network/],
  [{ model: undefined, seed: 0 }, /for a neural network/],
])('refuses %j', (options, message) => {
  expect(() => small(options)).toThrow(message);
});

it('skips the distance to a missing minimizer, which only the convex claim needs', () => {
  const network = { rows: [[1]], c: 1, outer: [1], inner: [[1]] };
  const instance = { objective: { scenario: 'non-convex/tanh-network', instance: network } };
  const { rows } = simulateTestCase('second-order/bfgs-wolfe', { instance, set: { c1: 0.4, c2: 0.5, M: 2, T: 1 } });
  expect(rows[1].claims.slice(0, 3).map(Boolean)).toEqual([false, false, true]);
});

it.each(['dist', '|x - x*|^3', 'max_{j<=k} |x_j - x*|'])('refuses to measure %s', (measure) => {
  for (const curve of ['x+ = x - ∇f(x)/L', 'bfgs:non-convex'])
    expect(() => run(curve, { on: small(), steps: 2, measure })).toThrow(/minimizer/);
});

it.each(['bfgs', 'l-bfgs', 'conjugate-gradient'])('bounds %s without a minimizer', (row) => {
  const { bound, value } = reproduce(`${row}:non-convex`, { on: small(), set: { T: 20 } }).rows.at(-1)!;
  expect(bound).toBeGreaterThan(value!);
});

it.each(['bfgs', 'l-bfgs', 'conjugate-gradient'])('runs %s under the claim of its cell', (row) => {
  const [curve] = run(`${row}:non-convex`, { on: small(), steps: 5 }).curves;
  expect(curve).toMatchObject({ status: 'within bound', claim: expect.stringMatching(/^min_/) });
});

it('keeps the claim of a cell for another method', () => {
  const variant = loadTheorem('conjugate-gradient:non-convex').withMethod('x+ = x - ∇f(x)/M');
  expect(run(variant, { on: small(), steps: 5 }).curves[0].claim).toMatch(/^min_/);
});

it('gives two cells of one theorem their own bounds on the same measure', () => {
  const { curves } = run(['bfgs:convex', 'bfgs:pl'], { on: small({ model: undefined, ridge: 0.1 }), steps: 3 });
  expect(curves.map(({ claim }) => claim)).toEqual([expect.stringContaining('R^2'), expect.stringContaining('mu')]);
});
