/** Tests `tune`, sweeps over lists, step sizes that depend on the batch size, and batches without replacement. */
import { describe, expect, it } from 'vitest';
import { loadMethod, loadTheorem, Problem, reproduce, run, theorem } from '../../../src/index.ts';

const valley = Problem.fromFunction(([x, y]) => [(x * x + 9 * y * y) / 2, [x, 9 * y]], {
  start: [1, 1],
  assumes: ['smooth(L)', 'strongly-convex(mu)'],
  constants: { L: 9, mu: 1 },
  minimizer: [0, 0],
});
const DESCENT = 'x+ = x - eta*∇f(x)';
const gapOfDescent = (eta: number, k: number): number => ((1 - eta) ** (2 * k) + 9 * (1 - 9 * eta) ** (2 * k)) / 2;

describe('tune', () => {
  const tuned = (eta: number[]) => run([DESCENT], { on: valley, steps: 20, measure: 'gap', tune: { eta } });

  it('selects the best value of the grid 1, 2, 5, and reports it in the rows and the legend', () => {
    const { curves, rows } = tuned([0.03, 1]);
    expect(curves[0].name).toMatch(/eta = 0\.2$/);
    expect(curves[0].note).not.toContain('end of its range');
    expect(rows.at(-1)).toMatchObject({ eta: 0.2, value: expect.closeTo(gapOfDescent(0.2, 20), 12) });
  });

  it.each([
    [[0.01, 0.03, 0.07], 'eta = 0.07 is at the upper end of its range'],
    [[0.21, 0.22, 0.3], 'eta = 0.21 is at the lower end of its range'],
  ])('takes the list %j as it is, and names an end', (values, note) => {
    expect(tuned(values).curves[0].note).toContain(note);
  });

  it('tunes each curve apart, and keeps a value that is given', () => {
    const curves = [DESCENT, 'x+ = x - eta*∇f(x)/10', loadMethod('gradientDescent').at({ eta: 0.01 })];
    const { rows } = run(curves, { on: valley, steps: 20, tune: { eta: [0.01, 10] } });
    expect([...new Map(rows.map(({ curve, eta }) => [curve, eta])).values()]).toEqual([0.2, 2, 0.01]);
  });

  it('tunes the parameter of a theorem in reproduce', () => {
    const descent = theorem({
      assumes: ['smooth(L)', 'strongly-convex(mu)'],
      method: DESCENT,
      where: ['0 < eta <= 1/L'],
      claim: 'gap <= (1 - eta*mu)^k*Delta',
    });
    const { rows } = reproduce(descent, { on: valley, sweep: { k: [1, 30] }, tune: { eta: [0.01, 0.1] } });
    expect(rows.at(-1)).toMatchObject({ eta: 0.1, value: expect.closeTo(gapOfDescent(0.1, 30), 12) });
  });

  it('selects on other batches than it reports, and reports the runs of the selected value', () => {
    const { on, batches } = recorded({ batch: 2 });
    const sgd = loadMethod('stochasticGradientDescent');
    const options = { on, steps: 6, runs: 1, measure: 'loss' } as const;
    const { rows } = run([sgd], { ...options, tune: { eta: [0.01, 0.1, 0.5] } });
    const all = batches.splice(0).join(';');
    const plain = run([sgd.at({ eta: rows[0].eta as number })], options);
    expect(rows.map(({ value }) => value)).toEqual(plain.rows.map(({ value }) => value));
    expect(all.length).toBeGreaterThan(9 * batches.join(';').length);
    expect(all.split(batches.join(';'))).toHaveLength(2);
  });

  it.each<[Record<string, number[]>, string]>([
    [{}, 'names no parameter'],
    [{ alpha: [0.1, 1] }, 'no curve has a parameter "alpha"'],
    [{ eta: [1e-200, 1e200] }, 'more than the limit of 1,000'],
  ])('refuses %j', (tune, message) => {
    expect(() => run([DESCENT], { on: valley, steps: 5, tune })).toThrow(message);
  });
});

/** The mean of (x - i)^2/2 over i = 0, ..., 5, which records the batches that it is asked for. */
function recorded(noise: { batch: number; replace?: boolean }) {
  const batches: number[][] = [];
  const mean = (values: number[]): number => values.reduce((sum, value) => sum + value) / values.length;
  const on = Problem.fromFunction(
    ([x], rows) => {
      if (rows.length === noise.batch) batches.push([...rows]);
      return [mean([...rows].map((i) => (x - i) ** 2 / 2)), [x - mean([...rows])]];
    },
    { start: [9], assumes: ['smooth(L)', 'convex'], constants: { L: 1 }, minimizer: [2.5], examples: 6, noise },
  );
  batches.length = 0;
  return { on, batches };
}

describe('batches', () => {
  const sgd = loadMethod('stochasticGradientDescent');

  it('reads each row once in a pass without replacement, in a new order', () => {
    const { on, batches } = recorded({ batch: 4, replace: false });
    run([sgd.at({ eta: 0.1 })], { on, steps: 6, runs: 1, measure: 'loss' });
    const passes = [0, 6, 12, 18].map((start) => batches.flat().slice(start, start + 6));
    for (const pass of passes) expect(pass.toSorted()).toEqual([0, 1, 2, 3, 4, 5]);
    expect(new Set(passes.map(String)).size).toBeGreaterThan(1);
  });

  const data = (noise: { batch: number; replace?: boolean }) =>
    Problem.fromData([[1], [2], [3], [4], [5], [6]], [1, 3, 2, 5, 4, 6], { loss: 'squared', ridge: 1, noise });

  it('gives a theorem that needs unbiased gradients no bound without replacement', () => {
    const bounded = loadTheorem('sgd/pl-constant-step').at({ eta: 0.001 });
    const status = (replace: boolean) => run([bounded], { on: data({ batch: 2, replace }), steps: 5 }).curves[0];
    expect(status(true).note).not.toContain('unbiased');
    expect(status(false).note).toContain('unbiased');
  });

  it('sweeps a list, with a step size that depends on the batch size', () => {
    const curves = [sgd.at({ eta: '0.004*batch' })];
    const { rows } = reproduce(curves, { on: data({ batch: 1 }), sweep: { batch: [1, 3, 4] }, steps: 5, runs: 2 });
    expect(rows.map(({ x, eta }) => [x, eta])).toEqual([1, 3, 4].map((batch) => [batch, 0.004 * batch]));
  });
});
