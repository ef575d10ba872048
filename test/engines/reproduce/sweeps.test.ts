/** Runs whole experiments on f(x) = x^2/2 from x_0 = 1, where the iterates have closed forms. */
import { describe, expect, it } from 'vitest';
import { on, Problem, run, theorem } from '../../../src/index.ts';
import type { ExperimentSpec } from '../../../src/model/reader/fields/experimentSpec.ts';
import { quadratic } from '../../../src/scenarios.ts';
import { measureRate } from './measureRate.ts';

const PARABOLA = quadratic({ spectrum: [1], start: [1] });
/** x_k = 1/(k + 1) */
const HARMONIC = 'x+ = x - h*∇f(x)/(L*(k + 2))';
/** x_k = (1 - h)^k */
const GEOMETRIC = 'x+ = x - h*∇f(x)/L';

const stated = (method: string, claim: string, experiment?: ExperimentSpec) =>
  theorem({ assumes: ['smooth(L)', 'convex', 'minimizer'], method, parameters: { h: '(0, 1]' }, claim, experiment });

function measure(method: string, claim: string, changes: Partial<ExperimentSpec> = {}) {
  const experiment: ExperimentSpec = { on: on(PARABOLA, { h: 1 }), sweep: { k: [10, 1e4] }, ...changes };
  return measureRate(stated(method, claim, experiment));
}

it.each(['k', 'T'])('records and fits both sides in a sweep of %s', (swept) => {
  const result = measure(HARMONIC, 'dist <= D/sqrt(k + 1)', { sweep: { [swept]: [10, 1e4] } });
  expect(result).toMatchObject({ status: 'faster', initial: 1, vacuous: false });
  expect(result.fitted).toBeCloseTo(-1, 2);
  expect(result.boundSlope).toBeCloseTo(-0.5, 2);
  for (const { x, measured, bound } of result.points) {
    expect(measured).toBeCloseTo(1 / (x + 1), 12);
    expect(bound).toBeCloseTo(1 / Math.sqrt(x + 1), 12);
  }
  const stopped = result.controls.find(({ name }) => name === 'stopped at k = 10')!;
  expect(stopped.points.at(-1)!.measured).toBeCloseTo(1 / 11, 12);
});

it.each([
  ['1.001*D/(k + 1)', { status: 'same rate' }],
  ['2*D/(k + 13)', { status: 'bound exceeded' }],
  ['1e5*D/(k + 1)^2', { status: 'inconclusive' }],
  ['9900*D/(k + 1)', { vacuous: false }],
  ['10100*D/(k + 1)', { vacuous: true }],
])('compares the distance 1/(k + 1) with %s', (bound, expected) => {
  expect(measure(HARMONIC, `dist <= ${bound}`)).toMatchObject(expected);
});

it('counts the iterations that the run and the bound need to reach a target', () => {
  const { points } = measure(GEOMETRIC, 'dist <= (1 - h/2)^k*D', {
    on: PARABOLA,
    sweep: { h: [0.5, 0.1] },
    stepsTo: 0.1,
  });
  const stepsWith = (h: number): number => Math.ceil(Math.log(0.1) / Math.log(1 - h));
  for (const { x, measured, bound } of points) expect([measured, bound]).toEqual([stepsWith(x), stepsWith(x / 2)]);
});

it('ends a sweep at the first point that misses its target', () => {
  const stalling = 'x+ = x - (h if h > 0.3 else 0)*∇f(x)/L';
  const sweep = { on: PARABOLA, sweep: { h: [0.8, 0.05] }, points: 5, stepsTo: 0.1 } as const;
  const { status, points } = measure(stalling, 'dist <= (1 - h/2)^k*D', sweep);
  expect(status).toBe('bound exceeded');
  expect(points.map(({ measured }) => measured)).toEqual([2, 5, null]);
});

it('exposes a finished sum that is divided by k', () => {
  const { caveat } = measure(GEOMETRIC, 'meanGradSquared <= 2*L*Delta/k when k >= 1');
  expect(caveat).toBe('the control "stopped at k = 10" has the same slope');
});

it('notices a small excess at the last point only', () => {
  expect(measure(HARMONIC, 'dist <= 20.9*D/(k + 1)^2', { sweep: { k: [1, 20] } }).status).toBe('bound exceeded');
});

describe('a run on a given problem', () => {
  const problem = Problem.fromScenario('strongly-convex/quadratic', { spectrum: [3], start: [1] });
  const harmonic = (claim: string) => stated(HARMONIC, claim).at({ h: 1 });

  it.each([
    [9.01, 'within bound'],
    [8.99, 'bound exceeded'],
  ])('calls 1/(k + 1) against %d/(k + 1)^2 up to k = 8 "%s"', (factor, status) => {
    const { curves } = run(harmonic(`dist <= ${factor}*D/(k + 1)^2`), { on: problem, steps: 8 });
    expect(curves[0].status).toBe(status);
  });

  it.each(['dist <= 2*D/(k + 1)', 'distSquared <= 4*D^2/(k + 1)^2'])('converts %s to a bound on the gap', (claim) => {
    const { rows } = run(harmonic(claim), { on: problem, steps: 4, measure: 'gap' });
    expect(rows.at(-1)).toMatchObject({ value: expect.closeTo(1.5 / 25, 12), bound: expect.closeTo(6 / 25, 12) });
  });
});

it('says so if plain gradient descent does as well as the method', () => {
  const normalized = 'x+ = x - h*D*∇f(x)/(|∇f(x)|*(k + 1)*(k + 2))';
  expect(measure(normalized, 'dist <= 2*D/(k + 1)').caveat).toBe(
    'the control "gradient descent with step 1/L" does as well',
  );
});

it.each([
  [3.001, 'measured'],
  [2.999, 'bound exceeded'],
])('calls observed runs of 1, 2 and 3 with the bound %d "%s"', (bound, status) => {
  let count = 0;
  const observe: ExperimentSpec['observe'] = (sizes) => {
    count++;
    return { method: sizes.map((m) => count / m), bound: sizes.map((m) => bound / m) };
  };
  const result = measureRate(stated(HARMONIC, 'dist <= D', { observe, sweep: { m: [1, 1000] }, runs: 3 }));
  expect(result).toMatchObject({ status, fitted: expect.closeTo(-1, 9) });
  expect(result.points[0].measured).toBe(2);
});

it('counts both gradients of an iteration', () => {
  const problem = Problem.fromData([[1], [2], [3]], [1, 0, 2], { loss: 'squared' });
  const extragradient = stated('x+ = x - h*∇f(x - h*∇f(x)/L)/L', 'dist <= D').at({ h: 0.5 });
  expect(run(extragradient, { on: problem, steps: 4 }).rows.at(-1)).toMatchObject({ gradients: 24, passes: 8 });
});
