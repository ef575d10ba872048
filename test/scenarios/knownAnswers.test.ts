/** Compares the constants of noise, networks, mini-batches and workers with their true values, from both sides. */
import { describe, expect, it } from 'vitest';
import { normBounds, varianceBounds } from '../../scenarios/shared/functions/noiseBounds.ts';
import { certifyModel } from '../../src/engines/data/constants.ts';
import { buildModel, type ModelOptions } from '../../src/engines/data/model.ts';
import { datasetFromArrays } from '../../src/engines/data/reading/arrays.ts';
import { certifyWorkers } from '../../src/engines/data/workers.ts';
import { BATCH_SIZE, dataProblem, population } from '../../src/engines/reproduce/problem/dataProblem.ts';
import { miniBatches } from '../../src/engines/reproduce/problem/miniBatches.ts';
import { addScaled, mean, norm, tabulate } from '../../src/math.ts';
import { diagonalQuadratic } from '../../src/model/problems/functions/diagonalQuadratic.ts';
import type { Network, Noise, Problem } from '../../src/model/problems/problem.ts';
import { enumeratePaths } from '../../src/model/simulation/enumerate.ts';
import { plainKernels } from '../../src/numerics/kernels.ts';
import { stream } from '../../src/numerics/random.ts';
import { floatField } from '../../src/numerics/spaces/float64.ts';
import { library } from '../support/library.ts';

const about = (value: number) => expect.closeTo(value, 5);

describe('noise', () => {
  const problem: Problem = { dim: 3, start: [0, 0, 0], facts: { lipschitz: [3] } };
  const build = (name: string, instance: object) =>
    library.scenarios[`noise/${name}`].build(instance, problem) as Noise;

  it.each<[string, object]>([
    ['gaussian', { sigma2: 4 }],
    ['pareto', { sigma2: 4, tail: 8 }],
    ['rademacher', { B: 2 }],
    ['spike', { sigma2: 4, m: 5 }],
    ['uniform-cube', { sigma2: 4 }],
  ])('%s attains its variance and its largest norm', (name, instance) => {
    const { facts, additive } = build(name, instance);
    const random = stream('noise', name);
    const norms = tabulate(20_000, () => {
      const error = new Float64Array(problem.dim);
      additive!.add(error, random);
      return norm([...error]);
    });
    expect(facts['bounded-variance']).toEqual([about(4)]);
    expect(additive!.variance).toEqual(problem.start.map(() => about(4 / 3)));
    expect(mean(norms.map((size) => size ** 2)) / 4).toBeCloseTo(1, 1);
    if (facts['bounded-noise']) expect(Math.max(...norms) / facts['bounded-noise'][0]).toBeCloseTo(1, 1);
  });

  it('adds to a gradient of norm 3', () => {
    expect(varianceBounds(problem, 16).G).toEqual(about(5));
    expect(normBounds(problem, 4).Gmax).toEqual(about(7));
    expect(build('rademacher', { B: Math.sqrt(12) }).extraConstants).toEqual({ Ginf: about(5) });
    expect(build('constant-bias', { bias: Math.sqrt(3) }).facts['bounded-second-moment']).toEqual([about(6)]);
  });

  it('attains a variance that grows with the gap and the gradient', () => {
    const terms = { gap: 2, gradient: 3, constant: 5, hasGap: 1, hasGradient: 1, hasConstant: 1 };
    const { facts, dependent } = build('growing-variance', terms);
    const gradient = [2, 0, 0];
    const sample = gradient.map(floatField.of);
    dependent!(floatField, sample, stream('noise'), () => floatField.of(4));
    expect(norm(addScaled(sample.map(floatField.toNumber), -1, gradient)) ** 2).toEqual(about(2 * 4 + 3 * 2 ** 2 + 5));
    expect(facts).toMatchObject({ 'variance-growth': [2, 3, 5], 'second-moment-growth': [2, about(4), 5] });
  });

  it('has a third of its variance in a mini-batch of three', () => {
    const components = [diagonalQuadratic([1]), diagonalQuadratic([7])];
    const batch = miniBatches(
      { dim: 1, start: [1], facts: {}, components },
      { facts: { 'bounded-variance': [9] } },
      { size: 3, replace: true },
    );
    const gradient = new Float64Array(1);
    let variance = 0;
    enumeratePaths(
      8,
      (streams) => batch.float64!(plainKernels)(Float64Array.of(1), gradient, streams.of('batch')),
      ({ outcomes }) => (variance += (gradient[0] - 4) ** 2 / outcomes),
    );
    expect([variance, ...batch.facts['bounded-variance']]).toEqual([about(3), about(3)]);
  });
});

// The spectra of these graphs are in Brouwer and Haemers, Spectra of Graphs (2012), Section 1.4.
it.each<[string, object, number]>([
  ['ring', { nodes: 6, self: 0.5 }, 0.75],
  ['ring', { nodes: 4, self: 0.1 }, 0.8],
  ['path', { nodes: 5, laziness: 0 }, (1 + 2 * Math.cos(Math.PI / 5)) / 3],
  ['star', { nodes: 5, laziness: 0.5 }, 0.9],
  ['complete', { nodes: 4, self: 0.25 }, 0],
])('gives the network %s %j the mixing rate %d', (name, instance, rho) => {
  expect((library.scenarios[`networks/${name}`].build(instance) as Network).facts.mixing).toEqual([about(rho)]);
});

describe('a linear model with one feature', () => {
  function modelOf(column: number[], labels: number[], loss: ModelOptions['loss']) {
    const features = column.map((value) => [value]);
    return buildModel(datasetFromArrays('data', { features, labels }), { loss, ridge: 0, intercept: false });
  }

  it('has the constants of the logistic loss', () => {
    const { constants } = certifyModel(modelOf([1, 3], [0, 1], 'logistic'), () => {});
    expect(constants).toMatchObject({ L: about(5 / 4), mu: 0, rowL: about(9 / 4), variance: about(5), rowG: about(3) });
  });

  it('has the constants of two workers with the logistic loss', () => {
    expect(certifyWorkers([modelOf([1, 3], [0, 1], 'logistic'), modelOf([1, 7], [0, 1], 'logistic')])).toMatchObject({
      facts: { 'smooth@each': [about(25 / 4)], 'lipschitz@each': [about(5)], dissimilarity: [about(15)] },
      variance: about(25),
      rowG: about(7),
    });
  });

  it('has the constants of two workers with the squared loss', () => {
    // The gradients at x* = 0 are -4 and 4, and the losses are 4 and 2.5.
    const models = [modelOf([2, 2], [0, 4], 'squared'), modelOf([4, 4], [1, -3], 'squared')];
    expect(certifyWorkers(models, { minimizer: [0], minimum: 3.25, gap: 0 }).facts).toMatchObject({
      'smooth@each': [about(16)],
      'strongly-convex@each': [about(4)],
      'variance-at-minimizer': [about(16)],
      'component-minima': [about(2)],
    });
  });
});

it('has the constants of multinomial logistic regression (Böhning 1992)', () => {
  // The second moment of the rows is diag(4.5, 8).
  const data = { title: 'two rows', rows: [Float64Array.of(3, 0), Float64Array.of(0, 4)], labels: [0, 1], classes: 2 };
  const { objective, noise } = dataProblem(data, 'logistic');
  const largestGradient = [about(4 * Math.SQRT2)];
  expect(objective.facts).toMatchObject({ smooth: [about(4)], lipschitz: [about(5)] });
  expect(noise.facts).toMatchObject({
    'bounded-variance': [about(25 / BATCH_SIZE)],
    'surely-bounded-gradient': largestGradient,
  });
  expect(population(data, 'logistic').scenario.build({}).facts).toMatchObject({
    'smooth@each': [about(8)],
    'lipschitz@each': largestGradient,
  });
});
