/** Tests special cases of the survey's methods that are written as code. test/survey/methods compares whole runs. */
import { Matrix } from 'ml-matrix';
import { expect, it } from 'vitest';
import type { Method } from '../../../../src/model/definitions/method.ts';
import { adjacentLeaderSgd, matcha } from '../../../../src/model/library/methods/changingLinks.ts';
import { grawa } from '../../../../src/model/library/methods/grawa.ts';
import { iterates } from '../../../../src/model/library/methods/iterates.ts';
import { lbfgs } from '../../../../src/model/library/methods/lbfgs.ts';
import { seededStreams } from '../../../../src/numerics/random.ts';
import { fieldSpace } from '../../../../src/numerics/spaces/field.ts';
import { floatField } from '../../../../src/numerics/spaces/float64.ts';

const close = (values: readonly number[]) => values.map((value) => expect.closeTo(value, 10));

/** The path 0 - 1 - 2. */
const weights = [
  [0.75, 0.25, 0],
  [0.25, 0.5, 0.25],
  [0, 0.25, 0.75],
];

/** Takes one step of size 0 from the given positions of the workers, which all have the loss x^2/2. */
function communicate(method: Method, parameters: object, positions: number[], seed = 1): number[] {
  const gradient = (x: number[], out: number[]) => out.fill(x[0]);
  const oracle = {
    weights,
    components: weights.length,
    gradient,
    sample: gradient,
    componentSample: (_: number, x: number[], out: number[]) => gradient(x, out),
    componentValue: (_: number, [x]: number[]) => x ** 2 / 2,
  };
  const context = { space: fieldSpace(1, floatField), oracle, start: [0], streams: seededStreams(seed) };
  const started: unknown = method.init(context as never, { eta: () => 0, ...parameters } as never);
  const { step, views } = started as { step(x: number[], k: number): void; views: { x_i: number[][] } };
  for (const [i, worker] of views.x_i.entries()) worker[0] = positions[i];
  step([0], 0);
  return views.x_i.flat();
}

it('GRAWA pulls toward the harmonic mean on a parabola, or toward a stationary worker', () => {
  expect(communicate(grawa, { alpha: () => 0.5, p: 2 }, [1, 3])).toEqual(close([1.25, 2.25]));
  expect(communicate(grawa, { alpha: () => 0.5, p: 2 }, [0, 3])).toEqual(close([0, 1.5]));
});

it('AL-DSGD chooses both leaders among the neighbors', () => {
  const after = (omega1: number, omega2: number) =>
    communicate(adjacentLeaderSgd, { omega1: () => omega1, omega2: () => omega2 }, [4, 8, 16]);
  expect(after(0, 0)).toEqual([5, 9, 14]);
  expect(after(1, 0)).toEqual([4, 4, 8]);
  expect(after(0, 1)).toEqual([8, 8, 8]);
});

it('MATCHA activates the two links of a path independently with probability 1/m', () => {
  const runs = Array.from({ length: 2000 }, (_, seed) =>
    String(communicate(matcha, { alpha: 0.5, m: 3 }, [0, 8, 24], seed)),
  );
  const probabilities = { '0,8,24': 4 / 9, '1,7,24': 2 / 9, '0,10,22': 2 / 9, '1,9,22': 1 / 9 };
  for (const [outcome, probability] of Object.entries(probabilities))
    expect(runs.filter((run) => run === outcome).length / runs.length).toBeCloseTo(probability, 1);
});

it.each([0, 1.6])('L-BFGS with the threshold %d agrees with the explicit matrices of its last two pairs', (eps) => {
  const value = (x: number[]) => x.reduce((sum, u, i) => sum + (i + 1) * Math.hypot(1, u), 0);
  const slope = (x: number[]) => x.map((u, i) => ((i + 1) * u) / Math.hypot(1, u));
  const over = () => ({ value, gradient: (x: number[], out: number[]) => Object.assign(out, slope(x)) });
  const problem = { start: [3, -2, 1], objective: { inArithmetic: over } };
  const run = iterates(floatField, lbfgs, { m: 2, c: 0.4, eps, L: 3 }, problem as never, 7);
  const pairs: [Matrix, Matrix][] = [];
  let x = problem.start;
  for (const iterate of run) {
    expect(iterate).toEqual(close(x));
    const newest = pairs.at(-1);
    let H = Matrix.eye(3).mul(newest ? newest[0].dot(newest[1]) / newest[1].dot(newest[1]) : 1 / 3);
    for (const [s, y] of pairs.slice(-2)) {
      const V = Matrix.eye(3).sub(y.mmul(s.transpose()).div(s.dot(y)));
      H = V.transpose()
        .mmul(H)
        .mmul(V)
        .add(s.mmul(s.transpose()).div(s.dot(y)));
    }
    const g = Matrix.columnVector(slope(x));
    const s = H.mmul(g).neg();
    const next = () => x.map((u, i) => u + s.get(i, 0));
    while (value(next()) > value(x) + 0.4 * g.dot(s)) s.div(2);
    x = next();
    const y = Matrix.columnVector(slope(x)).sub(g);
    if (s.dot(y) > eps * s.dot(s)) pairs.push([s, y]);
  }
});
