/** Compares the passes over a data matrix in WebAssembly with their definitions. */

import { Decimal } from 'decimal.js';
import { describe, expect, it } from 'vitest';
import { certifyModel } from '../../../src/engines/data/constants.ts';
import { buildModel, type LossName, selectRows } from '../../../src/engines/data/model.ts';
import { ModelMatrix } from '../../../src/engines/data/modelMatrix.ts';
import { batchGradient, evaluateAt, modelObjective } from '../../../src/engines/data/objective.ts';
import { quadraticObjective } from '../../../src/engines/data/quadratic.ts';
import { datasetFromArrays } from '../../../src/engines/data/reading/arrays.ts';
import { huberLink, logistic, square } from '../../../src/model/problems/functions/links.ts';
import { plainKernels } from '../../../src/numerics/kernels.ts';
import { stream } from '../../../src/numerics/random.ts';

const RIDGE = 0.3;
const LINKS = { logistic, squared: square, huber: huberLink(0.7) };

function example(loss: LossName, rows: number, columns: number, isSparse: boolean) {
  const random = stream('passes', rows, columns);
  const draw = (length: number): number[] => Array.from({ length }, () => random.normal());
  const table = Array.from({ length: rows }, () => draw(columns).map((entry) => (entry < -0.5 ? 0 : entry)));
  const stored = table.map((row) => [...row.keys()].filter((j) => row[j] !== 0));
  let count = 0;
  const indptr = [0, ...stored.map(({ length }) => (count += length))];
  const sparse = { data: table.flat().filter(Boolean), indices: stored.flat(), indptr, columns };
  const labels = loss === 'logistic' ? table.map((_, i) => (i % 3 ? 1 : -1)) : draw(rows);
  const dataset = datasetFromArrays('data', {
    features: isSparse ? sparse : table,
    labels,
    weights: draw(rows).map(Math.abs),
  });
  const model = buildModel(dataset, { loss, ridge: RIDGE, intercept: false, huberThreshold: 0.7 });
  const signed = table.map((row, i) => row.map((entry) => (loss === 'logistic' ? labels[i] : 1) * entry));
  function meanOver(batch: readonly number[], x: Float64Array): number[] {
    const sums = [(RIDGE / 2) * plainKernels.dot(x, x), ...x.map((entry) => RIDGE * entry)];
    for (const i of batch) {
      const t = signed[i].reduce((sum, entry, j) => sum + entry * x[j], -model.offsets[i]);
      const terms = [LINKS[loss].value(t), ...signed[i].map((entry) => entry * LINKS[loss].slope(t))];
      for (const [j, term] of terms.entries()) sums[j] += (model.weights[i] * term) / batch.length;
    }
    return sums;
  }
  return { model, signed, meanOver, point: () => Float64Array.from(draw(columns)) };
}

const near = (values: readonly number[]) => values.map((value) => expect.closeTo(value, 11));

// The sizes leave every remainder of the vector instructions, the blocks and the chunks.
describe.each([
  ['logistic', 1027, 7, false],
  ['logistic', 38, 13, true],
  ['huber', 17, 2, false],
  ['huber', 1030, 5, true],
  ['squared', 64, 1, false],
] as const)('the %s loss on %i rows of %i columns, sparse: %s', (loss, rows, columns, isSparse) => {
  const { model, signed, meanOver, point } = example(loss, rows, columns, isSparse);
  const all = [...signed.keys()];
  const batch = [5, 0, 5, rows - 1, 3];

  it('has the value and the gradient of its definition, in any order of calls', () => {
    const f = modelObjective(model).float64(plainKernels);
    const gradient = new Float64Array(columns);
    const x = point();
    for (const calls of ['vg', 'vgg', 'v', 'g', 'gv', 'vv', 'vg']) {
      x.set(point());
      const [value, ...slopes] = near(meanOver(all, x));
      for (const call of calls)
        if (call === 'v') expect(f.value(x)).toEqual(value);
        else {
          f.gradient(x, gradient.fill(0));
          expect([...gradient]).toEqual(slopes);
        }
    }
  });

  it('has those of a mini-batch and of a worker', () => {
    const x = point();
    const out = new Float64Array(columns);
    batchGradient(model)(batch, 2, x, out);
    expect([...out].map((entry) => entry / 2)).toEqual(near(meanOver(batch, x).slice(1)));
    const { value, gradient } = evaluateAt(selectRows(model, batch, 1), x);
    expect([value, ...gradient]).toEqual(near(meanOver(batch, x)));
  });

  it('has the Gram matrix and the sizes of its entries', () => {
    const weights = model.weights.map((weight) => weight / rows);
    const entry = (j: number, k: number) => signed.reduce((sum, row, i) => sum + weights[i] * row[j] * row[k], 0);
    for (const [j, row] of model.matrix.columnGram(weights).lower.entries())
      expect([...row]).toEqual(near([...row.keys()].map((k) => entry(j, k))));
    expect([...model.matrix.columnSizes(weights, 2)]).toEqual(near(signed[0].map((_, j) => entry(j, j))));
    const x = point();
    const magnitudes = signed.map((row) => row.reduce((sum, a, j) => sum + Math.abs(a) * x[j], 0));
    expect([...model.matrix.products(x, 1)]).toEqual(near(magnitudes));
  });
});

it('computes the logistic loss and its derivatives to a few units in the last place, as the certificates assume', () => {
  const { loss } = example('logistic', 4, 1, false).model;
  const Exact = Decimal.clone({ precision: 30 });
  const random = stream('logistic loss');
  const points = Array.from({ length: 300 }, (_, i) => (2 * random.uniform() - 1) * [1e-3, 1, 3, 30, 700][i % 5]);
  for (const t of [0, 0.8813, 0.8814, ...points]) {
    const e = new Exact(t.toPrecision(40)).neg().exp();
    const exact = [e.lt(1e-10) ? e.sub(e.mul(e).div(2)) : e.add(1).ln(), e.div(e.add(1)).neg(), e.div(e.add(1).pow(2))];
    for (const [order, value] of [loss.value(t), loss.slope(t), loss.curvature(t)].entries())
      expect(exact[order].div(value.toPrecision(30)).sub(1).abs().toNumber()).toBeLessThan(4 * Number.EPSILON);
  }
  const extremes = [-1e300, -800, 800, 1e300, Number.NaN];
  expect(extremes.map(loss.value)).toEqual([1e300, 800, 0, 0, Number.NaN]);
  expect(extremes.map((t) => -loss.slope(t))).toEqual([1, 1, 0, 0, Number.NaN]);
});

it('evaluates least squares from the Gram matrix, unless that is badly conditioned', () => {
  const { model, signed, meanOver, point } = example('squared', 200, 6, false);
  const f = quadraticObjective(certifyModel(model, () => {}))!.float64(plainKernels);
  const x = point();
  const gradient = new Float64Array(6);
  f.gradient(x, gradient);
  expect([f.value(x), ...gradient]).toEqual(near(meanOver([...signed.keys()], x)));
  const features = signed.map(([a, b]) => [a, 1e-4 * b]);
  const scaled = buildModel(datasetFromArrays('data', { features, labels: model.offsets }), { loss: 'squared' });
  expect(quadraticObjective(certifyModel(scaled, () => {}))).toBeUndefined();
});

it('reads each row of a large dense matrix once, although in another order', () => {
  const rows = 32_771;
  const columns = 65;
  const matrix = ModelMatrix.create({ rows, columns }, ({ values }) => {
    for (let i = 0; i < rows; i++) values[i * columns + (i % columns)] = i;
  });
  // All numbers are integers or halves, so every order gives the same sum.
  const weights = Float64Array.from({ length: rows }, (_, i) => i % 3);
  const terms = { loss: { name: 'squared', threshold: 0 }, weights, offsets: weights } as const;
  const x = new Float64Array(columns).fill(1);
  const expected = new Float64Array(columns);
  for (const [i, weight] of weights.entries()) expected[i % columns] += weight * (i - weight) * i;
  const out = new Float64Array(columns);
  expect(matrix.sumLosses(terms, x)).toBe(weights.reduce((sum, weight, i) => sum + (weight * (i - weight) ** 2) / 2));
  matrix.sumLosses(terms, x, { out, factor: 1, ridge: 0, isAlone: true });
  expect(out).toEqual(expected);
});
