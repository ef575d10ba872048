/** Tests that `reproduce` repeats a cell of the survey, and that each option changes one part of it. */
import { inspect } from 'node:util';
import { describe, expect, it } from 'vitest';
import { loadTheorem, Problem, type ReproduceOptions, reproduce, run, theorem } from '../../../../src/index.ts';
import type { Results } from '../../../../src/integrations/results.ts';
import { inReleaseSuite, oneIn } from '../../../support/tiers.ts';

const NESTEROV = 'momentum/nesterov-strongly-convex';

/** 120 examples with 5 features, of which every seventh has the wrong label. */
const lines = Array.from({ length: 120 }, (_, i) => {
  const features = [1, 2, 3, 4, 5].map((j) => Math.sin(i * j * j + j) / j);
  const isPositive = features[0] + features[2] > 0 !== (i % 7 === 0);
  return [...features, Number(isPositive)].join(',');
});
const file = { name: 'examples.csv', text: ['a,b,c,d,e,y', ...lines].join('\n') };

const rateOf = (id: string, options: ReproduceOptions) => reproduce(id, options).curves[0];
const onFile = Problem.fromInput(file, { loss: 'logistic', ridge: 0.01 });

describe.each<[string, ReproduceOptions['on']]>([
  ['its own problem', undefined],
  ['a scenario', Problem.fromScenario('large/spectral-quadratic', { spread: 100 })],
  ['a file', onFile],
])("Nesterov's cell on %s", (_, on) => {
  it('has the factor 1 - 1/sqrt(kappa) in its bound', () => {
    const { boundSlope, boundRate, fitted, status } = rateOf(NESTEROV, { on, set: { kappa: 1e4 } });
    expect(Math.exp(boundSlope!)).toBeCloseTo(0.99, 6);
    expect(boundRate).toBe('0.990^k');
    expect(fitted).toBeLessThan(boundSlope!);
    expect(['same rate', 'faster']).toContain(status);
  });

  it('counts iterations against kappa', () => {
    const { variable, boundSlope } = rateOf(NESTEROV, { on, sweep: { kappa: [100, 1e4] }, stepsTo: 1e-6 });
    expect(variable).toBe('kappa');
    expect(boundSlope).toBeCloseTo(0.5, 1);
  });
});

it('gives the slope of a cell again if nothing changes', () => {
  const cell = reproduce('momentum/nesterov-convex');
  const range = [cell.rows[0].x, Math.max(...cell.rows.map(({ x }) => x))] as const;
  expect(rateOf('momentum/nesterov-convex', { sweep: { k: range } }).fitted).toBe(cell.curves[0].fitted);
});

it('runs an ablation on another problem', () => {
  const on = Problem.fromScenario('large/spectral-quadratic', { spread: 1e8 });
  const { curves } = reproduce('momentum/nesterov-convex', { on, without: 'momentum' });
  expect(curves[0].status).toBe('separated');
  expect(curves[1].last).toBeGreaterThan(10 * curves[0].last!);
});

it('states the assumptions, the claim and both rates', () => {
  expect(rateOf('gd/pl-linear', { on: onFile })).toMatchObject({
    assumptions: expect.stringContaining('pl(mu)'),
    claim: expect.stringContaining('gap <='),
    rate: expect.stringMatching(/^0\.\d+\^k$/),
    boundRate: expect.stringMatching(/^0\.\d+\^k$/),
  });
});

it.each(oneIn(2, ['distributed/local-sgd-identical-nonconvex', 'decentralized/d-psgd']))(
  'leaves the axis nT of %s if the workers are set',
  (id) => expect(rateOf(id, { set: { workers: 4 } }).variable).toBe('T'),
);

it('compares no slopes if the points follow no power law', () => {
  const on = Problem.fromScenario('large/spectral-quadratic', { noise: { variance: 1 } });
  const curve = rateOf('sgd/pl-constant-step', { on, sweep: { eta: [1e-4, 0.5] }, steps: 1000 });
  expect(curve).toMatchObject({ status: 'measured', rate: null });
});

it.each<[string, ReproduceOptions, string]>([
  ['gd/pl-linear', { set: { variance: 5 } }, 'no effect'],
  ['gd/pl-linear', { set: { kappa: 0.5 } }, 'at least 1'],
  ['gd:pl', { set: { kappa: 1 } }, 'too small'],
  ['sgd:pl', { set: { mu: 0.01 } }, 'set kappa = 100'],
  ['sgd:pl', { set: { sigma2: 1, variance: 2 } }, 'undo each other'],
  ['sgd:pl', { set: { size: 1, variance: 2 } }, 'the run would have size'],
  ['sgd:pl', { steps: 100 }, 'sweep: { k: [1, 100] }'],
  ['d-psgd:scaling', { set: { network: 'star' } }, 'your values do not allow'],
  ['gd/barzilai-borwein-cycle', { passes: 3 }, 'no effect'],
])('rejects for %s the options %j', (id, options, message) => {
  expect(() => reproduce(id, options)).toThrow(message);
});

it('lists the knobs if one is unknown', () => {
  expect(() => reproduce(NESTEROV, { set: { condition: 10 } })).toThrow(/Choose from .*kappa/);
});

it('offers the quantities of the noise only if the theorem has noise', () => {
  const withUnknownKnob = (id: string) => () => reproduce(id, { on: onFile, set: { condition: 10 } });
  expect(withUnknownKnob(NESTEROV)).toThrow(/Choose from (?!.*(batch|variance))/);
  expect(withUnknownKnob('sgd/nonconvex-fixed-step')).toThrow(/Choose from .*batch/);
});

describe('a variant of the method', () => {
  it('fails if it misses the displayed bound', () => {
    const [variant, original] = reproduce(loadTheorem('gd:pl').withMethod('x+ = x - eta/10*∇f(x)')).curves;
    expect(variant.status).toBe('bound exceeded');
    expect(original).toMatchObject({ name: 'original method', rate: rateOf('gd:pl', {}).rate });
  });

  it('is not refuted by a claim that is not displayed', () => {
    const original = theorem({
      assumes: ['convex', 'smooth(L)', 'minimizer'],
      method: 'x+ = x - ∇f(x)/L',
      claims: { rate: { claim: 'gap <= L*D^2/(k + 1)' }, descent: { claim: 'f(x+) <= f(x) - |∇f(x)|^2/(2*L)' } },
    });
    expect(reproduce(original.withMethod('x+ = x - ∇f(x)/(2*L)')).curves[0].status).toBe('same rate');
  });
});

describe('on data', () => {
  it('names the hypothesis that a split breaks, and a theorem that allows it', () => {
    const { status, note, boundRate } = rateOf('local-sgd:pl', { on: onFile, set: { workers: 7, split: 'label' } });
    expect({ status, boundRate }).toEqual({ status: 'measured', boundRate: null });
    expect(note).toMatch(/same data \(unbiased\).*local-sgd-heterogeneous-nonconvex has a bound/);
  });

  it('refuses a split for a method without workers', () => {
    const on = Problem.fromInput(file, { loss: 'logistic', workers: 4 });
    expect(() => reproduce('sgd:non-convex', { on })).toThrow('a split would have no effect');
  });

  it('samples rows, unless a variance is set', () => {
    const noiseOf = (set = {}) => reproduce('smoothout:pl', { on: onFile, set }).rows[0].noise;
    expect(noiseOf()).toMatch(/^mini-batches of 8/);
    expect(noiseOf({ sigma2: 0.01 })).toBe('random signs with variance 0.01');
  });

  it('evaluates one mini-batch at both points of an iteration', () => {
    // All rows vanish at the minimizer, so sampling them leaves no floor. Additive noise would.
    const on = Problem.fromData([[1], [2]], [1, 2], { loss: 'squared', intercept: false, noise: { batch: 2 } });
    const { rows } = run('y = x + 0.01*g(x); x+ = x - 0.1*g(y)', { on, steps: 200, measure: '|∇f(x)|' });
    expect(rows.at(-1)).toMatchObject({ value: expect.closeTo(0, 10), gradients: 800 });
  });

  it('tunes for a condition on the first gradient', () => {
    expect(rateOf('adagrad:pl', { on: onFile }).status).toBe('faster');
  });

  it('prints the smoothness constant that the step size uses', () => {
    const { setting, rows } = reproduce('variance-reduction:strongly-convex', { on: onFile });
    expect(3 * Number(/ L = ([\d.]+)/.exec(setting.join())![1]) * Number(rows[0].eta)).toBeCloseTo(1, 2);
  });
});

it('computes a deterministic run once', () => {
  let gradients = 0;
  const loss = (x: Float64Array) => {
    gradients++;
    return [(x[0] ** 2 + x[1] ** 2 / 1000) / 2, [x[0], x[1] / 1000]] as const;
  };
  const constants = { L: 1, mu: 0.001 };
  const on = Problem.fromFunction(loss, {
    start: [1, 1],
    minimizer: [0, 0],
    assumes: ['smooth(L)', 'pl(mu)'],
    constants,
  });
  const { rows, curves } = reproduce('gd:pl', { on, set: { eta: 1 } });
  expect(Math.exp(curves[0].fitted!)).toBeCloseTo(0.999 ** 2, 9);
  expect(gradients).toBeLessThan(1.2 * rows.at(-1)!.x);
});

it('prints a result in a few lines', () => {
  const text = inspect(reproduce('gd:pl'));
  expect(text).toMatch(/Rate +measured 0\.923\^k, bound 0\.975\^k, 3\.1 times as fast/);
  expect(text.split('\n').length).toBeLessThan(20);
});

it('fits no factor to an oscillation, and advises scaling the columns', () => {
  const features = Array.from({ length: 50 }, (_, i) => [1e6 * (2 + Math.sin(i)), 1e3 * Math.cos(i * i)]);
  const on = Problem.fromData(
    features,
    features.map(([, b]) => b),
    { loss: 'squared' },
  );
  const { curves, setting } = reproduce('momentum:strongly-convex', { on, set: { T: 100_000 } });
  expect(curves[0]).toMatchObject({ status: 'measured', rate: null, note: expect.stringContaining('oscillates') });
  expect(setting.join()).toContain('standardize');
});

inReleaseSuite(() => {
  const valuesOf = ({ rows }: Results, role = 'method') =>
    rows.filter((row) => row.role === role).map(({ value }) => value);

  describe('a variant of the method', () => {
    it.each([
      ['gd:scaling', 'x+ = x - eta*∇f(x)'],
      ['lpf-sgd:pl', 'i = 1..M; u_i ~ normal; x+ = x - eta*mean_i g_i(x + s*u_i)'],
    ] as const)('keeps the cell %s, and has the original next to it', (cell, rule) => {
      const variant = reproduce(loadTheorem(cell).withMethod(rule));
      expect(valuesOf(variant)).toEqual(valuesOf(reproduce(cell)));
      expect(valuesOf(variant, 'control')).toEqual(valuesOf(variant));
    });
  });
});
