/** Tests problems with their noise, and the comparison of methods on them. */
import { describe, expect, it } from 'vitest';
import { check, type Loss, loadTheorem, Problem, type Results, reproduce, run } from '../../../src/index.ts';
import { resultsMarkdown } from '../../../src/output/format/results.ts';
import { resultsFigure } from '../../../src/output/plots/results.ts';

const gd = loadTheorem('gd/convex-last-iterate-exact');
const sgd = loadTheorem('sgd/nonconvex-fixed-step');
const huber = Problem.fromScenario('convex/huber', { L: 2, kink: 0.125, start: 4 });
const dented = Problem.fromScenario('large/spectral-dented', { d: 4, noise: { variance: 0.25 } });
const noisy = { on: dented, steps: 30, runs: 3 };

const column = ({ rows }: Results, name: string, curve = rows[0].curve) =>
  rows.filter((row) => row.curve === curve).map((row) => row[name]);
const statuses = ({ curves }: Results) => curves.map(({ status }) => status);

const features = Array.from({ length: 40 }, (_, i) => [Math.sin(i), Math.cos(3 * i)]);
const labels = features.map(([a], i) => (a + Math.sin(7 * i) > 0 ? 1 : -1));
const logistic: Loss = (w, rows) => {
  const margin = (i: number) => labels[i] * (features[i][0] * w[0] + features[i][1] * w[1]);
  const mean = (term: (i: number) => number) => rows.reduce((sum, i) => sum + term(i), 0) / rows.length;
  const partial = (j: number) => mean((i) => (-labels[i] * features[i][j]) / (1 + Math.exp(margin(i))));
  return [mean((i) => Math.log1p(Math.exp(-margin(i)))), [partial(0), partial(1)]];
};
const declared = {
  start: [0, 0],
  examples: 40,
  noise: { batch: 4 },
  lowerBound: 0,
  assumes: ['smooth(L)', 'bounded-variance(sigma2)'],
  constants: { L: 0.2, sigma2: 0.3 },
};

describe('Problem', () => {
  it.each([1, 4])('gives a hand-written loss the rows of the built-in one, with batches of %i', (batch) => {
    const data = Problem.fromData(features, labels, { loss: 'logistic', intercept: false, noise: { batch } });
    const { L, sigma2 } = data.constants;
    const known = { constants: { L, sigma2 }, lowerBound: data.minimum, noise: { batch } };
    const own = Problem.fromFunction(logistic, { ...declared, ...known });
    const first = run(sgd.at({ eta: '1/L' }), { ...noisy, on: data });
    const second = run(sgd.at({ eta: '1/L' }), { ...noisy, on: own });
    expect(sigma2).toBeCloseTo(features.flat().reduce((sum, a) => sum + a * a, 0) / 40 / batch, 10);
    for (const name of ['value', 'high', 'bound'])
      expect(column(second, name)).toEqual(column(first, name).map((x) => x && expect.closeTo(x as number, 10)));
    expect(statuses(second)).toEqual(['within bound']);
  });

  it('rejects a loss that sums over its rows', () => {
    expect(() => Problem.fromFunction((w, rows) => [rows.length, w], declared)).toThrow('not the sum');
  });

  it('takes Delta from a lower bound', () => {
    expect(Problem.fromFunction(logistic, { ...declared, lowerBound: -1 }).constants.Delta).toBeCloseTo(
      1 + Math.LN2,
      12,
    );
  });

  it.each([
    [{ constants: { L: 0.02, sigma2: 0.3 } }, 'smooth with L = 0.02'],
    [{ constants: { L: 0.2, sigma2: 0.01 } }, 'bounded-variance with sigma2 = 0.01'],
    [{ lowerBound: 0.68 }, 'bounded-below'],
  ])('says that a run contradicts %o, and shows no bound', (wrong, text) => {
    const results = run(sgd.at({ eta: 1 }), {
      ...noisy,
      on: Problem.fromFunction(logistic, { ...declared, ...wrong }),
    });
    expect(results.curves[0]).toMatchObject({ status: 'assumption contradicted', note: expect.stringContaining(text) });
    expect(new Set(column(results, 'bound'))).toEqual(new Set([null]));
  });

  it.each<[object, string]>([
    [{ constants: { L: 1, sigma2: 1, Delta: 1 } }, 'no assumption has the constant Delta'],
    [{ constants: { L: 1 } }, 'sigma2 of bounded-variance has no value'],
    [{ constants: { L: -1, sigma2: 1 } }, 'not defined for L = -1'],
    [{ start: [0, 0, 0] }, 'expected a vector of length 3'],
    [{ start: [[0], [0, 0]] }, 'a list of equal rows'],
    [{ examples: undefined }, 'need the number of examples'],
    [{ noise: undefined }, 'the problem has none'],
    [{ noise: 0.1 }, 'noise'],
    [{ assumes: ['pl(mu)'], constants: { mu: 1 } }, 'needs the coordinates of a minimizer'],
  ])('rejects a function with %o', (wrong, message) => {
    expect(() => Problem.fromFunction(logistic, { ...declared, ...wrong })).toThrow(message);
  });

  it('rejects an unknown field, batches without examples, and an object that is no problem', () => {
    expect(() => Problem.fromScenario('convex/huber', { d: 3 })).toThrow('unknown field "d"');
    expect(() => Problem.fromScenario('convex/huber', { noise: { batch: 2 } })).toThrow('not a finite sum');
    expect(() => run(gd, { on: { start: [1] } as never })).toThrow('expected a Problem');
    expect(() => huber.gradient([1, 2])).toThrow('expected a vector of length 1');
  });

  it.each([Problem.fromScenario('large/spectral-quadratic'), Problem.fromAssumptions(['convex', 'smooth(L)'])])(
    'shows 1/k and 1/k² at the default size of $scenario',
    (on) => {
      const { curves } = reproduce([gd, 'momentum/nesterov-convex'], { on });
      expect(curves.map(({ status, fitted }) => [status, Math.round(fitted!)])).toEqual([
        ['same rate', -1],
        ['same rate', -2],
      ]);
    },
  );
});

describe('at', () => {
  it('takes numbers, formulas and lists, and solves for the free parameter', () => {
    const { rows } = run(gd.at({ eta: [0.1, '1/L', '1/(L*T)'] }), { on: huber, steps: 4 });
    const ends = rows.filter(({ x }) => x === 4).map(({ curve, h, bound }) => [curve, h, bound]);
    expect(ends).toEqual([
      ['eta = 0.1', 0.2, 32 / 5.2],
      ['eta = 1/L', 1, 32 / 18],
      ['eta = 1/(L*T)', 0.25, 32 / 6],
    ]);
  });

  it.each([1e-9, 1e-3, 0.1, 1 / 3, 0.6, 0.666])('solves a definition with two unknowns for eta = %d', (eta) => {
    const last = run(sgd.at({ eta }), noisy).rows.at(-1)!;
    const { L, Delta, sigma2 } = dented.constants;
    // Ghadimi and Lan (2013), Theorem 2.1.
    expect(last.bound! / (((2 * Delta) / (eta * 30) + L * eta * sigma2) / (2 - L * eta))).toBeCloseTo(1, 9);
  });

  it('runs a value outside the hypotheses without a bound, and says why', () => {
    const outside = [gd.at({ eta: 0.75 }), loadTheorem('momentum/nesterov-convex').at({ eta: 0.75 })];
    const { curves, rows } = run(outside, { on: huber, steps: 1 });
    expect(curves.map(({ note }) => note)).toEqual([
      'h = 1.5, not in (0, 1]',
      'eta = 0.75, but the theorem requires eta = 1/L',
    ]);
    expect(curves.map(({ last }) => huber.constants.Delta - last!)).toEqual([0.75 / 16, 0.75 / 16]);
    expect(rows.filter(({ bound }) => bound !== null)).toEqual([]);
    expect(statuses(run(sgd.at({ eta: ['2.01/L', '10/L'] }), noisy))).toEqual(['no bound', 'no bound']);
  });

  it('minimizes the bound over the other parameters', () => {
    expect(run(gd, { on: huber, steps: 5 }).rows[0].h).toBe(1);
  });

  it('never ignores a value', () => {
    expect(() => gd.at({ beta: 1 })).toThrow('no parameter "beta"');
    expect(() => gd.at({ h: [] })).toThrow('a number, a formula');
    expect(() => run(gd.at({ eta: '1/(k + 1)' }), { on: huber })).toThrow('k has no fixed value');
    expect(() => check(gd.at({ h: 1 }) as never)).toThrow('only run and reproduce');
  });
});

describe('withMethod', () => {
  it('keeps the claims and the values, but not the proofs', () => {
    const rule = 'x+ = x - eta*g(x)';
    const results = run({ theirs: sgd.at({ eta: 0.1 }), mine: sgd.at({ eta: 0.1 }).withMethod(rule) }, noisy);
    for (const name of ['value', 'bound']) expect(column(results, name, 'mine')).toEqual(column(results, name));
    expect(sgd.withMethod(rule).claims.filter(({ proof }) => proof)).toEqual([]);
  });

  it('marks the bound as a conjecture', () => {
    const mine = gd.withMethod('x+ = x - eta*∇f(x)').at({ h: 1 });
    for (const { curves } of [run(mine, { on: huber, steps: 3 }), reproduce(mine, { on: huber, sweep: { T: [1, 9] } })])
      expect(curves[0].note).toContain('only a conjecture');
  });

  it('confirms that a wrong method exceeds the bound', () => {
    expect(statuses(run(gd.withMethod('x+ = x - eta/9*∇f(x)'), { on: huber, steps: 30 }))).toEqual(['bound exceeded']);
  });
});

describe('run', () => {
  const three = {
    SGD: sgd.at({ eta: 0.01 }),
    Momentum: loadTheorem('momentum/unified-nonconvex').at({ beta: 0.9, s: 0 }),
    Adam: loadTheorem('adam/nonconvex-momentum').at({ alpha: 0.1, beta1: 0.9, beta2: 0.999 }),
  };

  it('gives all methods one noise and one measure at every iteration, and states them', () => {
    const { rows, curves, setting } = run(three, noisy);
    expect(rows.map(({ noise, measure }) => [noise, measure])).toEqual(
      new Array(93).fill(['random signs with variance 0.25', 'meanGradSquared']),
    );
    expect(setting.join()).toContain('variance 0.25');
    expect(curves[2]).toMatchObject({ status: 'no bound', note: expect.stringContaining('instead') });
  });

  it('lets the seed change only the sample paths', () => {
    const first = run(sgd, { ...noisy, seed: 1 });
    const second = run(sgd, { ...noisy, seed: 3 });
    expect(column(first, 'bound')).toEqual(column(second, 'bound'));
    expect(column(first, 'value')).not.toEqual(column(second, 'value'));
  });

  it('gives two theorems on one method the same curve', () => {
    const on = Problem.fromScenario('large/planted-classification', { n: 30, d: 3, noise: { batch: 2 } });
    const convex = loadTheorem('sgd/smooth-convex-average-fixed-step').at({ eta: 0.1 });
    const results = run({ SGD: sgd.at({ eta: 0.1 }), convex }, { ...noisy, on });
    expect(column(results, 'value', 'convex')).toEqual(
      column(results, 'value').map((x) => expect.closeTo(x as number, 12)),
    );
  });

  it('recognizes a measure that is written out, and shows any other without a bound', () => {
    const gap = run(gd, { on: huber, steps: 2, measure: 'f(x) - f*' });
    const moved = run(gd, { on: huber, steps: 2, measure: '|x - x0|' });
    expect([...statuses(gap), ...statuses(moved)]).toEqual(['within bound', 'no bound']);
    expect(column(moved, 'value')).toEqual([0, 0.125, 0.25]);
  });

  it('shows no bound on a problem outside the assumptions, and names a method that ignores the noise', () => {
    const { curves, setting } = run({ GD: gd.at({ h: 1 }) }, noisy);
    expect(curves[0].note).toBe('the problem is not known to satisfy convex');
    expect(setting.join()).toContain('not used by GD');
    expect(statuses(run(gd, noisy))).toEqual(['no bound']);
  });

  it('counts the gradients of an inner loop', () => {
    const inner = gd.withMethod(['y = x', '5 times: y = y - eta*∇f(y)', 'x+ = y']);
    const results = run({ gd, inner }, { on: huber, steps: 3 });
    expect(column(results, 'gradients', 'gd')).toEqual([0, 1, 2, 3]);
    expect(column(results, 'gradients', 'inner')).toEqual([0, 5, 10, 15]);
  });

  it('counts a sample once if the rule uses it twice', () => {
    const on = Problem.fromData(features, labels, { loss: 'logistic', noise: { batch: 4 } });
    expect(run('adam/nonconvex-epsilon', { on, steps: 20, runs: 2 }).rows.at(-1)?.gradients).toBe(80);
  });

  it('says that SVRG draws its own samples', () => {
    const on = Problem.fromData(features, labels, { loss: 'logistic', ridge: 0.1 });
    const { rows, setting } = run(
      { SVRG: loadTheorem('variance-reduction/svrg').at({ m: 50 }) },
      { on, steps: 2, runs: 1 },
    );
    expect(rows[0].noise).toBe('sampled by the method');
    expect(setting).toContain('Noise: none; separate sampling in SVRG');
  });

  it('explains a curve that crosses its bound by rounding errors', () => {
    const { minimizer, constants } = Problem.fromData(features, labels, {
      loss: 'logistic',
      ridge: 1,
      intercept: false,
    });
    const ridge: Loss = (w, rows) => {
      const [value, gradient] = logistic(w, rows);
      return [value + (w[0] ** 2 + w[1] ** 2) / 2, w.map((wj, j) => wj + gradient[j])];
    };
    const known = { assumes: ['smooth(L)', 'strongly-convex(mu)'], constants: { L: constants.L, mu: 1 } };
    const on = Problem.fromFunction(ridge, { ...known, start: [0, 0], examples: 40, minimizer });
    const [curve] = run('gd/strongly-convex-distance', { on, steps: 100 }).curves;
    expect(curve.slack).toBeLessThan(1);
    expect(curve).toMatchObject({ status: 'within bound', note: expect.stringContaining('rounding errors') });
  });

  it('shades only the upper half of an interval that includes 0 on a log axis', () => {
    const results = run({ SGD: sgd }, { ...noisy, runs: 2, measure: '|∇f(x)|^2' });
    const figure = resultsFigure(results);
    const wide = results.rows.find(({ low }) => low! < 0)!;
    expect(figure.data[0]).toMatchObject({ name: 'SGD: low', y: expect.arrayContaining([wide.value]) });
    expect(resultsMarkdown(results)).toContain('upper half');
  });

  it('draws no band above a curve that falls below the axis', () => {
    const on = Problem.fromData(features, labels, { loss: 'logistic', ridge: 1 });
    const svrg = loadTheorem('variance-reduction/svrg').at({ m: 200 });
    const [low, high] = run(svrg, { on, steps: 30, runs: 3, measure: '|x - x*|^2' }).figure.data.map(
      ({ y }) => y as number[],
    );
    expect(high.at(-1)).toBeLessThan(1e-20);
    expect(low.filter((value, i) => value > high[i])).toEqual([]);
  });

  it('rejects a stochastic method on a problem without noise', () => {
    expect(() => run(sgd, { on: huber })).toThrow('the problem has no noise');
  });

  it('reports progress within a single run', () => {
    const fractions: (number | undefined)[] = [];
    run(gd, { on: huber, steps: 4 }, { onProgress: ({ fraction }) => fractions.push(fraction) });
    expect(fractions).toEqual([0, 0.25, 0.5, 0.75, 1, 1]);
  });
});

describe('reproduce', () => {
  it('sweeps a step size beyond its range, with the rows of run', () => {
    const { rows, curves } = reproduce(sgd, { ...noisy, sweep: { eta: [1e-3, 1] } });
    const ofRun = run(sgd.at({ eta: 1e-3 }), noisy).rows.at(-1)!;
    // A sweep draws its own sample paths.
    const near = expect.closeTo(ofRun.value!, 2);
    expect(rows[0]).toEqual({ ...ofRun, value: near, low: near, high: near, variable: 'eta', x: 1e-3 });
    expect(rows.at(-1)?.bound).toBeNull();
    expect(curves[0].note).toContain('no bound applies at 1 of 7 points');
  });

  it('fits the bound inside the hypotheses, and no slope to a curve that turns outside them', () => {
    const on = Problem.fromScenario('large/spectral-quadratic');
    const { L } = on.constants;
    const { rows, curves } = reproduce(gd, { on, sweep: { eta: [0.1 / L, 3 / L] }, steps: 200 });
    expect(rows.at(-1)?.value).toBeGreaterThan(1e20);
    expect(curves[0].fitted).toBeNull();
    expect(curves[0].boundSlope).toBeCloseTo(-1, 1);
  });

  it('rejects options that would have no effect', () => {
    expect(() => reproduce(sgd, { steps: 10 })).toThrow('the horizon is swept');
    expect(() => reproduce(sgd, noisy)).toThrow('the horizon is swept');
    expect(() => reproduce(sgd.at({ eta: 1 }), { ...noisy, sweep: { eta: [1, 8] } })).toThrow('already has a value');
  });
});
