/** Tests what a figure of several methods needs for a paper: its peaks, its names, and the standing of its lines. */

import { expect, it } from 'vitest';
import { Problem, run, theorem } from '../../../src/index.ts';
import { resultsFigure } from '../../../src/plots.ts';

const on = Problem.fromScenario('large/spectral-quadratic', { d: 8 });
const descent = (claim: string, where: string[] = ['0 < h <= 1']) =>
  theorem({ title: 'GD', assumes: ['convex', 'smooth(L)', 'minimizer'], method: 'x+ = x - h/L*∇f(x)', where, claim });
const TRUE = 'gap <= L*D^2/(4*k*h + 2)';

it('keeps each peak of a schedule, and the points of a falling curve', () => {
  const spiky = 'x+ = x - (30 if mod(k + 1, 97) = 0 else 0.05)/L*∇f(x)';
  const { rows } = run({ spiky, plain: 'x+ = x - 0.05/L*∇f(x)' }, { on, steps: 1000 });
  const xsOf = (name: string): number[] => rows.filter(({ curve }) => curve === name).map(({ x }) => x);
  const peaks = Array.from({ length: 10 }, (_, i) => 97 * (i + 1));
  expect(peaks.filter((k) => !xsOf('plain').includes(k)).length).toBeGreaterThan(7);
  expect(xsOf('spiky')).toEqual(expect.arrayContaining([...peaks, ...xsOf('plain')]));
  expect(xsOf('spiky')).toEqual([...new Set(xsOf('spiky'))].sort((a, b) => a - b));
  expect(xsOf('plain').length).toBeLessThanOrEqual(201);
});

it('names curves of one title by the values in which they differ', () => {
  const namesOf = (curves: Parameters<typeof run>[0]) => run(curves, { on, steps: 2 }).curves.map(({ name }) => name);
  const names = ['GD, h = 0.5', 'GD, h = 1'];
  expect(namesOf([0.5, 1].map((h) => descent(TRUE).at({ h })))).toEqual(names);
  expect(namesOf([0.5, 1].map((h) => descent(TRUE, [`h = ${h}`])))).toEqual(names);
  expect(namesOf([1, 1].map((h) => descent(TRUE).at({ h })))).toEqual(['GD', 'GD (2)']);
});

it('draws the slope of a claim with an unspecified constant, and calls it no bound', () => {
  const result = run(descent('gap = O(L*D^2/k)', ['h = 1']), { on, steps: 20 });
  expect(result.curves[0].status).toBe('no bound');
  const [curve, slope] = resultsFigure(result).data;
  expect(slope.name).toContain('O(·)');
  const scaled = slope.y.map((y, i) => (y as number) * (slope.x[i] as number));
  for (const constant of scaled) expect(constant / scaled[0]).toBeCloseTo(1, 10);
  expect(slope.y.at(-1)).toBeGreaterThanOrEqual(curve.y.at(-1) as number);
});

it('says in the title and in the legend that a claim is refuted', () => {
  const textsOf = (claim: string) => {
    const { layout, data } = resultsFigure(run(descent(claim, ['h = 1']), { on, steps: 5 }));
    return [layout.title?.text, data[1].name];
  };
  expect(textsOf('gap <= L*D^2/(1000*k + 2)')).toEqual(Array(2).fill(expect.stringContaining('refuted')));
  expect(textsOf(TRUE).join()).not.toContain('refuted');
});
