/**
 * Tests the survey's experiments on networks: their gradients, their agreement with the theorems, and that they can
 * fail.
 */
import { describe, expect, it } from 'vitest';
import { remainingError } from '../../scenarios/survey/dynamical-isometry.ts';
import { leakyTanh, trainFirstLayer } from '../../scenarios/survey/infinite-width.ts';
import { lossesOnPath } from '../../scenarios/survey/landscape.ts';
import { countForSubsetSum } from '../../scenarios/survey/lottery-tickets.ts';
import { highestLosses } from '../../scenarios/survey/mode-connectivity.ts';
import { normalizedGaps } from '../../scenarios/survey/normalization.ts';
import { perturbation } from '../../scenarios/survey/pruning.ts';
import { factorize, roundingError } from '../../scenarios/survey/quantization.ts';
import { RELU, toRows } from '../../scenarios/survey/shared/classifier.ts';
import { type Architecture, Network, outputsOf, squaredGradients } from '../../scenarios/survey/shared/network.ts';
import { survey } from '../../src/api/survey/survey.ts';
import {
  activations,
  addScaled,
  diagonal,
  dot,
  layers,
  mean,
  meanSquare,
  norm,
  type Rows,
  randomWeights,
  singularValues,
  sum,
  tabulate,
  unflatten,
} from '../../src/math.ts';
import { type CaseInput, on } from '../../src/model/definitions/caseSpec.ts';
import { comparer } from '../../src/model/simulation/compare/compare.ts';
import { prepare } from '../../src/model/simulation/run/prepareRuns.ts';
import { rowScope } from '../../src/model/simulation/run/rowScope.ts';
import { resolveDeclaredCase } from '../../src/model/simulation/setup/declaredCase.ts';
import { measuredSymbols, theoremUnderTest } from '../../src/model/simulation/setup/theoremUnderTest.ts';
import { plainKernels as kernels } from '../../src/numerics/kernels.ts';
import { seededStreams } from '../../src/numerics/random.ts';
import { floatField } from '../../src/numerics/spaces/float64.ts';
import { loadDataset } from '../../src/scenarios.ts';
import { library } from '../support/library.ts';
import { byTier } from '../support/tiers.ts';
import { experiments, OBSERVED, resultAt, withTheorem } from './networkExperimentsFixtures.ts';

const random = seededStreams(1).of('test');
const normalRows = (count: number, size: number): number[][] =>
  tabulate(count, () => tabulate(size, () => random.normal()));
const toMatrix = (rows: Rows): Float64Array[] => rows.map((row) => Float64Array.from(row));
const axes = (size: number): Float64Array[] => tabulate(size, (i) => new Float64Array(size).fill(1, i, i + 1));

describe('the network', () => {
  const weights = randomWeights([3, 4, 4, 2], random, { variance: () => 1 });
  const batch = normalRows(5, 3);
  const errors = normalRows(5, 2);
  const STEP = 1e-6;

  it('has the outputs of the library’s network', () => {
    const outputs = outputsOf(new Network(weights, RELU, kernels).forward(toMatrix(batch)));
    const { pass } = layers(weights, [activations.relu, activations.relu, activations.linear]);
    expect(toRows(outputs).flat()).toEqual(batch.flatMap((x) => pass(x).output.map((y) => expect.closeTo(y, 12))));
  });

  it.each<[string, Architecture, boolean]>([
    ['ReLU units', RELU, false],
    ['sigmoid units in every layer', { hidden: activations.sigmoid, output: activations.sigmoid }, false],
    ['batch normalization', { ...RELU, isNormalized: true }, false],
    ['dropout', { hidden: activations.tanh }, true],
  ])('has the gradients of finite differences, with %s', (_, architecture, hasDropout) => {
    const passOf = (network: Network, inputs: Rows) => {
      const signs = seededStreams(2).of('dropout');
      return network.forward(toMatrix(inputs), hasDropout ? () => 1 + signs.sign() : undefined);
    };
    const loss = (at: readonly Rows[], inputs: Rows): number =>
      dot(toRows(outputsOf(passOf(new Network(at, architecture, kernels), inputs))).flat(), errors.flat());
    const slopes = (point: readonly Rows[], value: (moved: readonly Rows[]) => number) => {
      const flat = point.flat(2);
      const moved = (i: number, step: number) => unflatten(point, flat.with(i, flat[i] + step));
      return flat.map((_, i) => expect.closeTo((value(moved(i, STEP)) - value(moved(i, -STEP))) / (2 * STEP), 5));
    };

    const network = new Network(weights, architecture, kernels);
    const pass = passOf(network, batch);
    expect(toRows(network.inputGradients(pass, errors)).flat()).toEqual(
      slopes([batch], ([inputs]) => loss(weights, inputs)),
    );
    network.descend(pass, errors, [1, 1, 1]);
    const gradient = addScaled(weights.flat(2), -1, network.layers.map(toRows).flat(2));
    expect(gradient).toEqual(slopes(weights, (at) => loss(at, batch)));
  });
});

/** Evaluates both sides of a theorem's first claim on a test case. */
function sidesOf(id: string, input: CaseInput, seed = 1): { left: number; right: number } {
  const underTest = theoremUnderTest(id, library.theorems[id], library);
  const testCase = resolveDeclaredCase(underTest, underTest.theorem.readCase(input, id));
  const { scope, rows } = prepare(underTest, testCase, 'float64').run(seededStreams(seed));
  const claim = comparer(underTest.theorem.claims[0], floatField, id, { measured: measuredSymbols(underTest) });
  const values = rowScope(scope, rows.at(-1)!, floatField);
  return { left: floatField.toNumber(claim.left(values)), right: floatField.toNumber(claim.right(values)) };
}

const withInstance = (own: object, values = {}): CaseInput => ({ scenarios: [], data: own, values });

describe('the code of an experiment has the theorem’s values on a small case:', () => {
  it('vanishing gradients', () => {
    const W = tabulate(3, () => normalRows(2, 2));
    const [x] = normalRows(1, 2);
    const network = new Network(W, { hidden: activations.sigmoid, output: activations.sigmoid }, kernels);
    const jacobian = toRows(network.inputGradients(network.forward(toMatrix([x, x])), axes(2)));
    const { left } = sidesOf('networks/sigmoid-vanishing-gradient', on({ x, W, b: tabulate(3, () => [0, 0]) }));
    expect(singularValues(jacobian)[0]).toBeCloseTo(left, 12);
    const [squares] = squaredGradients(network, toMatrix([x, x]), axes(2), [3]);
    expect(squares).toEqual(jacobian.map((row) => expect.closeTo(dot(row, row), 12)));
  });

  it('initialization, in the mean over all signs', () => {
    const x = [0.6, -0.8];
    const sigma = 1.7;
    const squares = tabulate(2 ** 8, (bits) => {
      const sign = (bit: number): number => 1 - 2 * ((bits >> bit) & 1);
      const row = (first: number): number[] => [sign(first), sign(first + 1)].map((s) => (s * sigma) / Math.SQRT2);
      // One unit in the last layer, whose preactivation is 0 only if all hidden units are off.
      const network = new Network(
        [[row(0), row(2)], [[sign(4) * 0.6 * sigma, sign(5) * 0.8 * sigma]]],
        { ...RELU, output: activations.relu },
        kernels,
      );
      return squaredGradients(network, toMatrix([x]), toMatrix([[sign(6)]]), [2])[0][0];
    });
    const a = tabulate(3, () => tabulate(3, () => [1, 1, 1]));
    const { right } = sidesOf(
      'networks/init-relu-backward-variance',
      on({ N: 2, w: [2, 2, 1, 1], x: [...x, 0], a, sigma }),
    );
    expect(mean(squares)).toBeCloseTo(right, 12);
  });

  it('training at any width', () => {
    const X = [
      [1, 0],
      [0, 1],
    ];
    const W0 = normalRows(2, 2);
    const v = [0.6, -0.8];
    const network = new Network([W0, [v]], { hidden: leakyTanh(0.75) }, kernels);
    const outputs = outputsOf(network.forward(toMatrix(X)));
    // The inputs are orthonormal and the residuals are small, so the theorem's step size is h/2.
    const y = outputs.map(([output]) => output + 0.5);
    const [residual] = trainFirstLayer(network, { inputs: toMatrix(X), labels: y, eta: 0.5 }, [3]);
    const { left } = sidesOf('networks/two-layer-any-width', on({ X, y, W0, u: v, gamma: 0.75, h: 1, k: 3 }));
    expect(residual).toBeCloseTo(left, 12);
  });

  it('orthogonal initialization', () => {
    // Each layer is the identity, so the initial output is 1. In the theorem it is Z/sqrt(1 + Z^2/m).
    const identity = diagonal([1, 1, 1, 1]);
    const error = remainingError([identity, identity, identity], { error: 0.1, h: 0.5, steps: 2 }, kernels);
    const testCase = on({ Y: [[1.1]], Z: [[2 / Math.sqrt(3)]], N: 3, m: 4, h: 0.5, k: 2 });
    expect(error).toBeCloseTo(sidesOf('networks/init-orthogonal-convergence-rate', testCase).left, 12);
  });

  it('batch normalization', () => {
    const lambda = [1, 0.3];
    const problem = { S: diagonal(lambda), u: [1, 0.5], start: [2, -1] };
    const [gap] = normalizedGaps(problem, (scale, size) => scale / (2 * size), [3]);
    const testCase = on({ lambda, u: problem.u, w0: problem.start, k: 3 });
    expect(gap).toBeCloseTo(sidesOf('networks/batch-normalization-least-squares', testCase).left, 12);
  });

  it('local minima', () => {
    const X = normalRows(3, 2);
    const W = normalRows(5, 2);
    const [y] = normalRows(1, 3);
    const [a] = normalRows(1, 5);
    const features = toRows(
      new Network([W, [a]], { hidden: activations.tanh }, kernels).forward(toMatrix(X))[0].outputs,
    );
    const [initial, loss] = lossesOnPath(features, y, a, [0, 0.3]);
    const { left, right } = sidesOf('landscape/wide-network-no-bad-valley', on({ X, W, y, a, s: 0.3 }));
    expect([loss, 0.7 ** 2 * initial]).toEqual([expect.closeTo(left, 9), expect.closeTo(right, 9)]);
  });

  it('mode connectivity', () => {
    const weights = tabulate(2, () => tabulate(48, () => 2 * random.uniform() - 1));
    const { rows, targets } = loadDataset('iris', 'regression', 5, 3);
    const [A, B] = weights.map((all) => unflatten([normalRows(4, 3), normalRows(1, 4)], all));
    const { path, halves } = highestLosses(A, B, (net) =>
      meanSquare(outputsOf(new Network(net, RELU, kernels).forward(toMatrix(rows))).map(([y], i) => y - targets[i])),
    );
    const instance = withInstance({ data: 'iris', n: 5, depth: 1, half: 2, weights });
    const { left, right } = sidesOf('landscape/dropout-stable-mode-connectivity', instance);
    expect([path, halves]).toEqual([expect.closeTo(left, 9), expect.closeTo(right, 9)]);
  });

  it('pruning', () => {
    const W = tabulate(2, () => normalRows(3, 3));
    const U = tabulate(2, () => normalRows(3, 3));
    const [x] = normalRows(1, 3);
    const changed = W.map((layer, l) => layer.map((row, j) => addScaled(row, 1, U[l][j])));
    const { change, quantities } = perturbation(
      new Network(W, RELU, kernels),
      new Network(changed, RELU, kernels),
      toMatrix([x]),
    );
    const [length, withErrors, plain] = Object.values(quantities);
    const { left, right } = sidesOf('model-compression/pruning-network-perturbation-bound', on({ x, W, U }));
    expect([change, length, length * (withErrors - plain)]).toEqual(
      [left, norm(x), right].map((v) => expect.closeTo(v, 9)),
    );
  });

  it('lottery tickets, for the hardest target', () => {
    const given = [0.31, -0.52, 0.11, -0.17, 0.43, 0.9];
    const eps = 0.07;
    const counts = tabulate(1001, (i) => {
      const numbers = given.values();
      return countForSubsetSum(i / 1000 - 0.5, eps, () => numbers.next().value!);
    });
    const { left } = sidesOf(
      'model-compression/lottery-ticket-subset-sum',
      withInstance({ given }, { eps, delta: 0.1 }),
    );
    expect(Math.max(...counts)).toBe(left);
  });

  it('quantization', () => {
    const A = normalRows(4, 4);
    const w = [0.4, -1.45, 2.3, 0.55];
    const c = [0.1, 2, 0.5, 3];
    const factor = A.map((row, i) => row.map((entry, j) => (i < j ? entry : Number(i === j))));
    const H = toMatrix(factor.map((u) => factor.map((v) => sum(c.map((d, j) => u[j] * d * v[j])))));
    const { columns, diagonal } = factorize(H, kernels);
    const { left, right } = sidesOf('model-compression/quantization-ldl-rounding', on({ w, N: 2, c, A }));
    expect(roundingError(Float64Array.from(w), H, kernels, columns)).toBeCloseTo(left, 9);
    expect(sum(diagonal) / 4).toBeCloseTo(right, 9);
  });
});

describe('an experiment on networks', () => {
  it('tests a theorem in some cases', () => expect(withTheorem).not.toEqual([]));

  it.each(
    experiments.flatMap((experiment) =>
      byTier({ gate: [1], robustness: [1, 2, 3] }).map((seed) => ({ ...experiment, seed })),
    ),
  )('passes: $headline, at seed $seed', ({ seed, ...experiment }) =>
    expect(resultAt(experiment, seed).status).toBe(OBSERVED.test(experiment.headline) ? 'measured' : 'separated'),
  );

  it('rejects a width that cannot be divided', () => {
    expect(() => survey(['pruning'], { width: 10 })).toThrow(/multiple of 8/);
  });
});
