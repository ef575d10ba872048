/**
 * Compares the standard figures with plain code that shares nothing with the library, and tests the options behind
 * them.
 */
import { describe, expect, it } from 'vitest';
import {
  type Loss,
  loadMethod,
  loadTheorem,
  method,
  Problem,
  type Results,
  reproduce,
  run,
} from '../../../src/index.ts';

type Vector = number[];

const n = 60;
const X = Array.from({ length: n }, (_, i) => [Math.sin(i), Math.cos(3 * i) / 2, Math.sin(5 * i + 1) / 8]);
const targets = X.map(([a, b], i) => 2 * a - b + Math.sin(7 * i) / 4);
/** 30 rows of each class. */
const median = targets.toSorted((a, b) => a - b)[n / 2];
const classes = targets.map((value) => (value >= median ? 1 : -1));
const all = [...X.keys()];
const zero = [0, 0, 0];
const ridge = 0.1;

const dot = (u: Vector, v: Vector): number => u.reduce((sum, entry, j) => sum + entry * v[j], 0);
const add = (u: Vector, factor: number, v: Vector): Vector => u.map((entry, j) => entry + factor * v[j]);
const mean = (values: number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
const meanOf = (vectors: Vector[]): Vector => zero.map((_, j) => mean(vectors.map((vector) => vector[j])));

const logistic = (w: Vector, rows: readonly number[] = all): number =>
  mean(rows.map((i) => Math.log1p(Math.exp(-classes[i] * dot(X[i], w))))) + (ridge / 2) * dot(w, w);
const logisticGradient = (w: Vector, rows: readonly number[] = all): Vector =>
  add(meanOf(rows.map((i) => add(zero, -classes[i] / (1 + Math.exp(classes[i] * dot(X[i], w))), X[i]))), ridge, w);
const logisticLoss: Loss = (w, rows) => [logistic([...w], rows), logisticGradient([...w], rows)];

function iterate<T>(start: T, count: number, step: (state: T, k: number) => T): T[] {
  const states = [start];
  for (let k = 0; k < count; k++) states.push(step(states[k], k));
  return states;
}

const logisticMinimum = logistic(iterate(zero, 500, (w) => add(w, -2, logisticGradient(w))).at(-1)!);
const classification = { loss: 'logistic', ridge, intercept: false } as const;

const column = ({ rows }: Results, name: string, curve = rows[0].curve) =>
  rows.filter((row) => row.curve === curve).map((row) => row[name] as number);
const statuses = ({ curves }: Results) => curves.map(({ status }) => status);
const closeTo = (values: number[]) => values.map((value) => expect.closeTo(value, 11));

describe('SVRG against SGD per pass', () => {
  const eta = 0.2;
  const m = 120;
  const runs = 400;
  const on = Problem.fromData(X, classes, { ...classification, noise: { batch: 1 } });
  const curves = {
    SVRG: loadTheorem('variance-reduction/svrg').at({ eta, m }),
    SGD: loadTheorem('sgd/needell-ward-srebro').at({ eta }),
  };
  const results = run(curves, { on, passes: 9, runs, measure: 'gap' });
  let state = 1;
  const below = (count: number): number => Math.floor(((state = (state * 48271) % 2147483647) / 2147483647) * count);

  /** Both are means of 400 runs, so they differ by less than 4 standard errors of their difference. */
  function expectSameMean(curve: string, T: number, step: (w: Vector) => Vector): void {
    const { value, low, high } = results.rows.find((row) => row.curve === curve && row.iterations === T)!;
    const plain = mean(Array.from({ length: runs }, () => logistic(iterate(zero, T, step)[T]) - logisticMinimum));
    expect(Math.abs(plain - value!)).toBeLessThan(4 * Math.SQRT2 * ((high! - low!) / 4));
    expect(high! / low!).toBeLessThan(2);
  }

  it('has the gaps of plain SGD', () => {
    expect(column(results, 'x', 'SGD')).toEqual(column(results, 'iterations', 'SGD').map((k) => k / n));
    expect(column(results, 'x', 'SGD').at(-1)).toBe(9);
    expectSameMean('SGD', 9 * n, (w) => add(w, -eta, logisticGradient(w, [below(n)])));
  });

  it('has the gaps and the cost of plain SVRG', () => {
    const epoch = (snapshot: Vector): Vector => {
      const full = logisticGradient(snapshot);
      const step = (w: Vector, _: number, i = [below(n)]): Vector =>
        add(w, -eta, add(add(full, 1, logisticGradient(w, i)), -1, logisticGradient(snapshot, i)));
      return iterate(snapshot, below(m), step).at(-1)!;
    };
    expectSameMean('SVRG', 1, epoch);
    // An epoch has one full gradient, and two gradients in each of (m - 1)/2 steps on average.
    const { iterations, passes } = results.rows.findLast((row) => row.curve === 'SVRG')!;
    expect(passes! / iterations!).toBeCloseTo(1 + (m - 1) / n, 0);
  });

  it.each([1, 2, 3, 4])('keeps a random cost near the budget, with seed %i', (seed) => {
    expect(run(curves.SVRG, { on, passes: 20, runs: 1, seed }).rows.at(-1)?.passes).toBeLessThanOrEqual(22);
  });

  it('draws both bounds, and says which was converted', () => {
    expect(statuses(results)).toEqual(['within bound', 'within bound']);
    expect(results.curves[1].note).toContain('converted');
    expect(results.xLabel).toBe('passes over the data');
  });
});

describe('FISTA against ISTA on a lasso', () => {
  const l1 = 0.02;
  const on = Problem.fromData(X, targets, { loss: 'squared', intercept: false, l1 });
  const { L } = on.constants;
  const objective = (w: Vector): number =>
    mean(all.map((i) => (dot(X[i], w) - targets[i]) ** 2 / 2)) + l1 * w.reduce((sum, wj) => sum + Math.abs(wj), 0);
  const shrink = (w: ArrayLike<number>, step: number): Vector =>
    Array.from(w, (wj) => Math.sign(wj) * Math.max(0, Math.abs(wj) - step * l1));
  const ista = (w: Vector): Vector =>
    shrink(add(w, -1 / L, meanOf(all.map((i) => add(zero, dot(X[i], w) - targets[i], X[i])))), 1 / L);
  const solution = iterate(zero, 3000, ista).at(-1)!;
  const gap = (w: Vector): number => objective(w) - objective(solution);
  const curves = { FISTA: 'composite/fista', ISTA: 'composite/proximal-gradient-convex' };
  const results = run(curves, { on, steps: 12 });

  it('has the gaps of plain code, and the bounds 2 L D^2/(k + 1)^2 and L D^2/(4 k)', () => {
    const fista = iterate({ x: zero, y: zero, t: 1 }, 12, ({ x, y, t }) => {
      const next = ista(y);
      const weight = (1 + Math.sqrt(1 + 4 * t * t)) / 2;
      return { x: next, y: add(next, (t - 1) / weight, add(next, -1, x)), t: weight };
    });
    expect(column(results, 'value', 'FISTA')).toEqual(closeTo(fista.map(({ x }) => gap(x))));
    expect(column(results, 'value', 'ISTA')).toEqual(closeTo(iterate(zero, 12, ista).map(gap)));
    const scale = L * dot(solution, solution);
    expect(column(results, 'bound', 'FISTA')[12] / ((2 * scale) / 13 ** 2)).toBeCloseTo(1, 5);
    expect(column(results, 'bound', 'ISTA')[12] / (scale / 48)).toBeCloseTo(1, 5);
  });

  it('ends at the accuracy of the computed optimum', () => {
    expect(Math.abs(on.minimum! - objective(solution))).toBeLessThan(on.accuracy!);
    const long = run('fista', { on, steps: 2000 });
    expect(Math.min(...column(long, 'value'))).toBeGreaterThanOrEqual(on.accuracy!);
    expect(long.curves[0].note).toContain('ends at the accuracy');
  });

  it('gives the same curve with the proximal map of the user', () => {
    const penalty = (w: Float64Array): number => l1 * w.reduce((sum, wj) => sum + Math.abs(wj), 0);
    const own = Problem.fromData(X, targets, { loss: 'squared', intercept: false, prox: shrink, penalty });
    expect(column(run(curves, { on: own, steps: 12 }), 'value')).toEqual(closeTo(column(results, 'value')));
  });

  it('never reports a violation from an estimated optimum', () => {
    const slow = loadTheorem(curves.ISTA).withMethod('x+ = prox(eta/999*h, x - eta/999*∇f(x))');
    const [curve] = run(slow, { on, steps: 50 }).curves;
    expect(curve).toMatchObject({ status: 'inconclusive', note: expect.stringContaining('only estimated') });
  });

  it('takes the identity as the proximal step without a penalty', () => {
    const smooth = Problem.fromData(X, targets, { loss: 'squared' });
    const both = run({ GD: 'gradientDescent', ISTA: curves.ISTA }, { on: smooth, steps: 5 });
    expect(column(both, 'value', 'ISTA')).toEqual(closeTo(column(both, 'value', 'GD')));
    expect(statuses(both)).toEqual(['measured', 'within bound']);
  });

  it('says that gradient descent ignores the penalty', () => {
    expect(run('gradientDescent', { on, steps: 5 }).curves[0].note).toContain('ignores the penalty');
  });
});

describe('FedAvg on data split by label', () => {
  const on = Problem.fromData(X, classes, { ...classification, workers: 2, split: 'label' });
  const shards = [-1, 1].map((label) => all.filter((i) => classes[i] === label));
  const local = (w: Vector, rows: number[], eta: number, H: number): Vector[] =>
    iterate(w, H, (y) => add(y, -eta, logisticGradient(y, rows)));

  it('has the gaps of plain FedAvg after each round', () => {
    const results = run(loadMethod('fedAvg').at({ eta: 0.5, H: [1, 5] }), { on, rounds: 8 });
    for (const H of [1, 5]) {
      const plain = iterate(zero, 8, (w) => meanOf(shards.map((rows) => local(w, rows, 0.5, H)[H])));
      expect(column(results, 'value', `H = ${H}`)).toEqual(closeTo(plain.map((w) => logistic(w) - logisticMinimum)));
      expect(column(results, 'passes', `H = ${H}`)).toEqual(plain.map((_, round) => round * H));
    }
  });

  it('counts the rounds of a theorem whose iterations are local steps', () => {
    const eta = 0.05;
    const H = 5;
    const results = run(loadTheorem('distributed/local-gd-heterogeneous-convex').at({ eta, H }), { on, rounds: 8 });
    const averages: Vector[] = [];
    iterate(zero, 8, (w) => {
      const paths = shards.map((rows) => local(w, rows, eta, H));
      averages.push(...paths[0].slice(0, H).map((_, t) => meanOf(paths.map((path) => path[t]))));
      return meanOf(paths.map((path) => path[H]));
    });
    expect(results.rows.at(-1)).toMatchObject({ x: 8, iterations: 40, passes: 40 });
    expect(results.rows.at(-1)?.value).toBeCloseTo(logistic(meanOf(averages)) - logisticMinimum, 11);
    expect(statuses(results)).toEqual(['within bound']);
  });

  it('runs the equations of the paper without a theorem', () => {
    const equations = [
      'y_{i,r,0} = x_r',
      'y_{i,r,j+1} = y_{i,r,j} - eta*∇f_i(y_{i,r,j})',
      'x_{r+1} = 1/n*sum_{i=1}^{n} y_{i,r,H}',
    ];
    const values = { eta: 0.5, H: 3 };
    const results = run(
      { system: method(equations).at(values), builtin: loadMethod('fedAvg').at(values) },
      { on, rounds: 4 },
    );
    for (const name of ['value', 'x', 'passes'])
      expect(column(results, name)).toEqual(closeTo(column(results, name, 'builtin')));
    expect(() => run(method(equations).at({ ...values, m: 1 }), { on })).toThrow('no parameter "m"');
    expect(() => run(method(equations).at({ eta: 1 }), { on })).toThrow('H has no value');
  });

  it('gives a graph by name the curve of its matrix', () => {
    const ring = [0, 1, 2, 3].map((i) => [0, 1, 2, 3].map((j) => ((i - j + 4) % 4 === 2 ? 0 : 1 / 3)));
    const runOn = (network: 'ring' | typeof ring) =>
      run('gradientTracking', {
        on: Problem.fromData(X, classes, { ...classification, workers: 4, network }),
        rounds: 9,
      });
    const named = runOn('ring');
    const given = runOn(ring);
    expect(column(named, 'value')).toEqual(closeTo(column(given, 'value')));
  });
});

describe('a method without a theorem', () => {
  const on = Problem.fromData(X, classes, classification);

  it('counts a gradient once if the next iteration asks for it again', () => {
    const ring = Problem.fromData(X, classes, { ...classification, workers: 4, network: 'ring' });
    expect(run('gradientTracking', { on: ring, steps: 9 }).rows.at(-1)?.passes).toBe(10);
    expect(run('lbfgs', { on, steps: 3 }).rows.at(-1)?.passes).toBe(4);
  });

  it('converges quadratically with the Hessian of the data', () => {
    const norms = column(run('newton', { on, steps: 3, measure: '|∇f(x)|' }), 'value');
    for (const k of [1, 2, 3]) expect(norms[k]).toBeLessThan(norms[k - 1] ** 2);
  });

  it('calls a run diverged', () => {
    const results = run(method('x+ = x - eta*∇f(x)').at({ eta: ['1/L', 25] }), { on, steps: 100 });
    expect(statuses(results)).toEqual(['measured', 'diverged']);
  });

  it('gives g(x) in a rule the noise of the problem', () => {
    const noisy = Problem.fromData(X, classes, { ...classification, noise: { batch: 2 } });
    const curves = { rule: 'x+ = x - g(x)', builtin: loadMethod('stochasticGradientDescent').at({ eta: 1 }) };
    const results = run(curves, { on: noisy, steps: 5 });
    for (const name of ['high', 'gradients']) expect(column(results, name)).toEqual(column(results, name, 'builtin'));
  });

  it('keeps the drawn component of a system apart from the mini-batches', () => {
    const noisy = Problem.fromData(X, classes, { ...classification, noise: { batch: 8 } });
    const delayed = method(['i_k ~ 1..n', 'x_{k+1} = x_k - ∇f_{i_k}(x_{k - tau})']).at({ tau: 2 });
    for (const problem of [on, noisy]) expect(run(delayed, { on: problem, steps: 5 }).rows.at(-1)?.gradients).toBe(5);
  });

  it('says that a stochastic method got exact gradients', () => {
    expect(run('adam', { on, steps: 3 }).curves[0].note).toContain('the stochastic gradients are exact');
  });

  it('computes the optimum of a convex function', () => {
    const options = { start: zero, examples: n, assumes: ['convex', 'smooth(L)'], constants: { L: 1 } };
    expect(Problem.fromFunction(logisticLoss, options).minimum).toBeCloseTo(logisticMinimum, 11);
  });

  it('does not take the L of a sum for that of its rows', () => {
    const options = { start: zero, examples: n, assumes: ['smooth(L)'], constants: { L: 1 } };
    expect(() => run('saga', { on: Problem.fromFunction(logisticLoss, options) })).toThrow('no constant Lmax');
  });

  it('stays inside a constraint', () => {
    const ball = Problem.fromData(X, targets, { loss: 'squared', constraint: { radius: 0.5 } });
    expect(Math.hypot(...ball.minimizer!)).toBeCloseTo(0.5, 9);
    expect(run('frankWolfe', { on: ball, steps: 300 }).curves[0].last).toBeLessThan(1e-3);
  });

  it('is interrupted by a signal', () => {
    const controller = new AbortController();
    const control = { signal: controller.signal, onProgress: () => controller.abort() };
    expect(() => run('gradientDescent', { on, steps: 1e6 }, control)).toThrow('aborted');
  });
});

describe('a sweep over the problem', () => {
  it('builds each problem as the constructor does', () => {
    const options = { ...classification, l1: 0.1 };
    const measured = { steps: 30, measure: 'loss' };
    const on = Problem.fromData(X, classes, options);
    const swept = reproduce('proximalGradient', { on, sweep: { l1: [0.01, 0.1] }, ...measured });
    const small = Problem.fromData(X, classes, { ...options, l1: 0.01 });
    expect(swept.rows[0].value).toBe(run('proximalGradient', { on: small, ...measured }).curves[0].last);
    expect(statuses(swept)).toEqual(['measured']);
  });

  it('gives each point its own noise, and never replaces another kind of noise', () => {
    const swept = (noise: { batch: number } | { variance: number }): Results =>
      reproduce('stochasticGradientDescent', {
        on: Problem.fromData(X, classes, { ...classification, noise }),
        sweep: { batch: [1, 4] },
        steps: 3,
      });
    const { rows, setting } = swept({ batch: 1 });
    expect(rows.map(({ noise }) => noise)).toEqual(
      [1, 2, 3, 4].map((size) => expect.stringContaining(`batches of ${size}`)),
    );
    expect(setting).toContain('Noise: varies with the sweep');
    expect(setting.join()).not.toContain('not used');
    expect(() => swept({ variance: 1 })).toThrow('"batch"');
  });

  it('finds that the noise floor of SGD falls like 1/batch', () => {
    const on = Problem.fromData(X, classes, { ...classification, noise: { batch: 1 } });
    const sgd = loadMethod('stochasticGradientDescent').at({ eta: 0.5 });
    const [{ fitted }] = reproduce(sgd, { on, sweep: { batch: [1, 64] }, steps: 200, runs: 40 }).curves;
    expect(fitted).toBeCloseTo(-1, 0);
  });
});

describe('invalid input', () => {
  it.each<[object, RegExp]>([
    [{ l1: 1, constraint: 'simplex' }, /l1 and constraint.*"prox"/],
    [{ prox: (x: Vector) => x }, /prox.*Add "penalty"/],
    [{ split: 'label' }, /split.*Add workers/],
    [{ workers: 61 }, /workers/],
    [{ network: 'ring' }, /network.*workers/],
    [{ workers: 2, network: [[1]] }, /network/],
  ])('names the option and the remedy for the problem %o', (options, message) => {
    expect(() => Problem.fromData(X, classes, { ...classification, ...options })).toThrow(message);
  });

  const on = Problem.fromData(X, classes, classification);
  it.each<[Parameters<typeof run>[0], object, RegExp]>([
    ['nesterov', { steps: 1, passes: 1 }, /steps and passes.*axis/],
    ['nesterov', { passes: 0.5 }, /passes.*Allow more/],
    ['sgd', {}, /Did you mean "stochasticGradientDescent"/],
    ['x+ = x - a*∇f(x)', {}, /a has no value.*\.at/],
    [loadMethod('nesterov').at({ lr: 1 }), {}, /no parameter "lr".*eta/],
    ['gradientTracking', {}, /"network"/],
    ['x_{i,k+1} = sum_{j=1}^{n} W_{j,i}*(x_{j,k} - ∇f_j(x_{j,k})), i = 1..n', {}, /no network.*'ring'/],
  ])('names the remedy for running %o with %o', (curves, options, message) => {
    expect(() => run(curves, { on, ...options })).toThrow(message);
  });
});
