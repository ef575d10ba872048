/**
 * Tests the iterates of `run`, measures that are functions, several problems in one result, and the labels of figures.
 */
import { describe, expect, it, vi } from 'vitest';
import { loadTheorem, method, Problem, reproduce, run } from '../../../src/index.ts';

const parabola = (start: number, options = {}) =>
  Problem.fromFunction(([x]) => [(x * x) / 2, [x]], { start: [start], ...options });
const on = parabola(1);
const descent = method('x+ = x - eta*∇f(x)');
const halving = { GD: descent.at({ eta: 0.5 }) };
const firstCoordinate = (x: Float64Array) => x[0];
const noisy = Problem.fromScenario('large/spectral-dented', { d: 4, noise: { variance: 0.25 } });
const sgd = loadTheorem('sgd/nonconvex-fixed-step').at({ eta: 0.1 });

describe('iterates', () => {
  it('returns them only on request', () => {
    expect(run(halving, { on, steps: 2 })).not.toHaveProperty('iterates');
    const { iterates } = run(halving, { on, steps: 2, keepIterates: true });
    expect(iterates).toEqual({ GD: [[1, 0.5, 0.25].map((x) => Float64Array.of(x))] });
  });

  it('matches the rows of a long random run', () => {
    const options = { on: noisy, steps: 300, runs: 2 };
    const { rows, iterates } = run({ sgd }, { ...options, keepIterates: true });
    const measured = run(sgd, { ...options, measure: firstCoordinate }).rows;
    const [first, second] = iterates!.sgd;
    expect(rows).toEqual(run({ sgd }, options).rows);
    expect(first).not.toEqual(second);
    expect(first.map((x, i) => (x[0] + second[i][0]) / 2)).toEqual(
      rows.map((row) => measured.find(({ x }) => x === row.x)!.value),
    );
  });

  it('records fewer points at the limit on memory, and refuses if the ends do not fit', () => {
    const { rows, setting } = run(halving, { on, steps: 20, runs: 3e6, keepIterates: true });
    expect(rows.map(({ x }) => x)).toEqual([0, 1, 10, 20]);
    expect(setting.at(-1)).toContain('4 points');
    expect(() => run(halving, { on: { a: on, b: on }, runs: 3e6, keepIterates: true })).toThrow('128 MB');
  });
});

describe('a function as the measure', () => {
  it('gives the values and intervals of the built-in measure', () => {
    const options = { on: noisy, steps: 5, runs: 3 };
    const own = run(sgd, { ...options, measure: { loss: (x) => noisy.value(x) } });
    expect(own.rows).toEqual(run(sgd, { ...options, measure: 'loss' }).rows);
  });

  it('cannot change the run', () => {
    const { rows } = run(halving, { on, steps: 2, measure: (x) => x[0]++ });
    expect(rows.map(({ value }) => value)).toEqual([1, 0.5, 0.25]);
  });

  it('does not hide an overflow', () => {
    expect(run(descent.at({ eta: 1e200 }), { on, steps: 5, measure: () => 1 }).curves[0].status).toBe('diverged');
  });

  it('rejects several functions, and a result that is not a number', () => {
    expect(() => run(halving, { on, measure: { a: () => 1, b: () => 2 } })).toThrow('one function');
    expect(() => run(halving, { on, measure: (x) => x as never })).toThrow('one number');
  });

  it('is evaluated five times for each point of a sweep', () => {
    const measure = vi.fn(firstCoordinate);
    const { rows } = reproduce(descent, { on, sweep: { eta: [0.001, 0.01] }, steps: 100, measure });
    for (const { x, value } of rows) expect(value).toBeCloseTo((1 - x) ** 100, 12);
    expect(measure).toHaveBeenCalledTimes(5 * rows.length);
  });
});

describe('several problems', () => {
  it('names the curves, rows and iterates after the problems', () => {
    const { rows, iterates } = run(halving, { on: { near: on, far: parabola(4) }, steps: 1, keepIterates: true });
    expect(rows.at(-1)).toMatchObject({ curve: 'GD, far', problem: 'far', value: 2 });
    expect(Object.keys(iterates!)).toEqual(['GD, near', 'GD, far']);
  });

  it('blames a false constant only on its own problem', () => {
    const declare = (L: number) => parabola(1, { assumes: ['convex', 'smooth(L)'], constants: { L }, minimizer: [0] });
    const problems = { right: declare(2), wrong: declare(0.8) };
    const { curves } = run({ GD: 'gd/convex-last-iterate-exact' }, { on: problems, steps: 3 });
    expect(curves.map(({ status }) => status)).toEqual(['within bound', 'assumption contradicted']);
  });

  it('refuses to draw different measures on one axis', () => {
    const solved = Problem.fromScenario('convex/huber');
    expect(() => run(halving, { on: { unsolved: on, solved }, steps: 1 })).toThrow('different default measures');
  });
});

describe('figures', () => {
  it('labels the axes and the legend in words', () => {
    const result = reproduce('stochasticGradientDescent', {
      on: noisy,
      sweep: { variance: [1, 8] },
      steps: 2,
      measure: firstCoordinate,
    });
    expect(result).toMatchObject({ xLabel: 'variance of the noise', yLabel: 'first coordinate' });
    expect(run(sgd, { on: noisy, steps: 2 }).curves[0].name).toMatch(/^SGD/);
  });

  it('prints a slope for a power law, but not for a U-shaped or a geometric curve', () => {
    const options = { on, sweep: { eta: [0.1, 1.9] }, steps: 1 } as const;
    const power = reproduce({ GD: descent }, { ...options, measure: ([x]) => (1 - x) ** 2 });
    expect(power.figure.data[0].name).toBe('GD (slope 2.00)');
    expect(reproduce({ GD: descent }, options).figure.data[0].name).toBe('GD');
    expect(reproduce(halving, { on, sweep: { T: [1, 100] } }).curves[0].fitted).toBeNull();
  });

  it('keeps the logarithmic axis of a sweep if the measure is negative', () => {
    const { figure } = reproduce(descent, { on, sweep: { eta: [0.001, 0.5] }, steps: 1, measure: ([x]) => -x });
    expect(figure.layout.xaxis).toHaveProperty('type', 'log');
  });

  it('draws values within one decade on a linear axis', () => {
    const { figure } = run(halving, { on, steps: 9, measure: ([x]) => 1 - x });
    expect(figure.layout.yaxis).not.toHaveProperty('type', 'log');
  });
});
