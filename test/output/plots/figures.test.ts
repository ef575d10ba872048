/** Tests the figures of runs, scans, worst cases and verdicts. */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { check } from '../../../src/api/check.ts';
import { simulateTestCase } from '../../../src/api/experiments/simulateTestCase.ts';
import { tabulate } from '../../../src/engines/reproduce/result/resultTable.ts';
import { Problem, reproduce, run } from '../../../src/index.ts';
import { resultsMarkdown } from '../../../src/output/format/results.ts';
import type { Trace } from '../../../src/output/plots/figure.ts';
import { textWidth } from '../../../src/output/plots/svgText.ts';
import { themeOf } from '../../../src/output/plots/theme.ts';
import { type Figure, resultsFigure, toSvg, verdictFigure, worstCaseFigure } from '../../../src/plots.ts';

const number = fc.oneof(
  fc.double({ min: 1e-12, max: 1e12, noNaN: true }),
  fc.constantFrom(0, -1, Number.NaN, Infinity),
);

type Point = Partial<Record<'value' | 'low' | 'high' | 'bound', number>>;

const tableOf = (curves: readonly Point[][]) =>
  tabulate({
    title: 'Any',
    xLabel: 'k',
    yLabel: 'gap',
    setting: [],
    variable: 'k',
    measure: 'gap',
    seed: 1,
    curves: curves.map((points, i) => ({
      name: `curve ${i}`,
      theorem: 'any',
      problem: 'any',
      noise: 'none',
      runs: 1,
      points: points.map((point, x) => ({ ...point, x })),
    })),
  });

/** Curves of any length and with any numbers, including infinite ones. */
const anyTable = fc
  .array(fc.array(fc.record({ value: number, low: number, high: number, bound: number })), {
    minLength: 1,
    maxLength: 3,
  })
  .map(tableOf);

function expectPlain(figure: Figure): void {
  expect(JSON.parse(JSON.stringify(figure))).toEqual(figure);
}

function expectDrawable({ data, layout: { xaxis, yaxis } }: Figure): void {
  for (const { x, y, name } of data) {
    expect(name).not.toBe('');
    expect(x).toHaveLength(y.length);
    for (const [values, axis] of [
      [x, xaxis],
      [y, yaxis],
    ] as const)
      for (const value of values)
        if (value !== null) expect(axis?.type === 'log' ? Number(value) > 0 : Number.isFinite(value)).toBe(true);
  }
  for (const axis of [xaxis, yaxis]) for (const end of axis?.range ?? []) expect(Number.isFinite(end)).toBe(true);
}

const named = (figure: Figure, start: string): Trace => figure.data.find(({ name }) => name.startsWith(start))!;

describe('resultsFigure', () => {
  const GD = 'gd/convex-last-iterate-exact';
  const options = { on: Problem.fromScenario('large/spectral-quadratic', { spread: 10 }), steps: 20 };

  it('is plain JSON without a coordinate that its axes cannot show', async () => {
    await fc.assert(
      fc.property(anyTable, (table) => {
        expectPlain(resultsFigure(table));
        expectDrawable(resultsFigure(table));
      }),
    );
  });

  it('draws the numbers of the table', () => {
    const results = run(GD, options);
    const figure = resultsFigure(results, { scales: 'linear' });
    expect(named(figure, 'bound').y).toEqual(results.rows.map(({ bound }) => bound));
    expect(named(figure, results.curves[0].name).y).toEqual(results.rows.map(({ value }) => value));
  });

  it('shows powers of k on log-log axes, and geometric decay over a linear k', () => {
    expect(run(GD, options).figure.layout.xaxis?.type).toBe('log');
    const { xaxis, yaxis } = run('gd/pl-linear', options).figure.layout;
    expect([xaxis?.type, yaxis?.type]).toEqual([undefined, 'log']);
  });

  it('leaves it to the text to say where a test case breaks the bound', () => {
    const instance = { objective: { scenario: 'convex/huber', instance: { L: 1, kink: 4, start: 1 } } };
    const { plots } = simulateTestCase(GD, { instance, set: { h: 2 }, steps: 3, ignoreAssumptions: true }, undefined, {
      plot: true,
    });
    expect(resultsFigure(plots![0]).layout.title?.subtitle).toBeUndefined();
    expect(resultsMarkdown(plots![0])).toContain('the claim fails at k = 1');
  });

  it.each([
    ['momentum/nesterov-convex', ['measured', 'bound', 'without momentum', 'initial value']],
    ['gd/pl-linear', ['measured', 'bound', 'initial value']],
  ] as const)('draws at most one comparison for %s', (id, names) => {
    expect(reproduce(id).figure.data.map(({ name }) => name.replace(/ \(.*/, ''))).toEqual(names);
  });

  it('draws each bound dashed, in the color of its curve', () => {
    const [blue, red] = themeOf().series;
    const data = run({ first: GD, second: GD }, options).figure.data;
    expect(data.map(({ name, line }) => [name, line?.color, line?.dash])).toEqual([
      ['first', blue, undefined],
      ['first: bound', blue, 'dash'],
      ['second', red, undefined],
      ['second: bound', red, 'dash'],
    ]);
  });

  it('keeps a huge bound from flattening the curves, and says so', () => {
    const { data, layout } = resultsFigure(tableOf([[{ value: 1, bound: 2 }], [{ value: 0.1, bound: 2e7 }]]));
    expect(layout.yaxis?.range?.[1]).toBeLessThan(1);
    expect(data.at(-1)?.name).toContain('off the scale');
  });
});

describe('worstCaseFigure', () => {
  it('orders the horizons and leaves out what was not solved', () => {
    const point = (horizon: number, value: number) => ({ horizon, value, bound: 1 / horizon });
    const figure = worstCaseFigure([point(5, 0.1), point(1, 0.5), point(2, Number.NaN)]);
    expectPlain(figure);
    expect(named(figure, 'exact').x).toEqual([1, 5]);
  });
});

describe('verdictFigure', () => {
  const verdict = check('gd/convex-last-iterate-exact');

  it('has a row for each claim, scenario, exact value, mutant and counterexample that has a ratio', () => {
    const figure = verdictFigure(verdict);
    expectPlain(figure);
    expectDrawable(figure);
    const { claims, scenarios, worstCases, mutants, ablations } = verdict;
    const groups = [claims, scenarios, worstCases, mutants, ablations];
    expect(figure.layout.yaxis?.tickvals).toHaveLength(groups.reduce((sum, { length }) => sum + length, 0));
  });

  it('draws a violation beyond 1, and an overflow as an arrow at the edge', () => {
    const [mutant, ...rest] = verdict.mutants;
    const figure = verdictFigure({ ...verdict, mutants: [{ ...mutant, ratio: null }, ...rest] });
    const { x, marker } = named(figure, 'mutants');
    for (const ratio of x) expect(Number(ratio)).toBeGreaterThan(1);
    expect(marker?.symbol?.[0]).toBe('triangle-right');
  });
});

describe('toSvg', () => {
  const name = 'A method with a name that is much too long for one column of a paper';
  const wordy: Figure = {
    data: [{ type: 'scatter', mode: 'lines', name, x: [1, 1e5], y: [1, 2] }],
    layout: { title: { text: `Title: ${name}` }, xaxis: { tickvals: [1e4, 2e4, 3e4, 4e4, 5e4, 6e4, 7e4, 8e4, 9e4] } },
  };

  it('keeps all text inside one column of a paper, without overlaps in a line', () => {
    const svg = toSvg(wordy, { width: 330 });
    const width = Number(/viewBox="0 0 (\S+)/.exec(svg)![1]);
    const ends = new Map<string, number>();
    const texts = [...svg.matchAll(/<text x="(\S+)" y="(\S+)" font-size="(\S+)"([^>]*)>([^<]+)/g)];
    expect(texts.length).toBeGreaterThan(8);
    for (const [, x, y, size, attributes, text] of texts) {
      const length = textWidth(text, Number(size));
      const start = Number(x) - length * (attributes.includes('middle') ? 0.5 : Number(attributes.includes('end')));
      expect(start, text).toBeGreaterThanOrEqual(ends.get(y) ?? 0);
      expect(start + length, text).toBeLessThanOrEqual(width);
      ends.set(y, start + length);
    }
  });

  it('omits the title and its room on request', () => {
    const titled = toSvg(wordy, { width: 330 });
    const untitled = toSvg(wordy, { width: 330, title: false });
    const height = (svg: string): number => Number(/height="(\d+)"/.exec(svg)![1]);
    expect([titled, untitled].map((svg) => svg.includes('>Title:'))).toEqual([true, false]);
    expect(height(untitled)).toBeLessThan(height(titled) - 30);
  });

  it('refuses a size without room for the plot, and a trace that it cannot draw', () => {
    expect(() => toSvg(wordy, { width: 330, height: 150 })).toThrow('leave no room for the plot');
    expect(() => toSvg({ data: [{ type: 'contour' } as never], layout: {} })).toThrow('Draw level sets as points');
  });

  it('writes only finite coordinates, for any table', async () => {
    const anyFigure = anyTable.map((table) => resultsFigure(table));
    await fc.assert(
      fc.property(anyFigure, (figure) => {
        expect(toSvg(figure)).not.toMatch(/="[^"]*(NaN|Infinity|undefined)/);
      }),
      { numRuns: 50 },
    );
  });

  it('spaces decades evenly on a log axis, leaves gaps, and escapes text', () => {
    const svg = toSvg({
      data: [
        { type: 'scatter', mode: 'lines', name: 'a < b<sup>2</sup>', x: [0, 1, 2, 3, 4], y: [1, 10, 100, null, 1] },
      ],
      layout: { yaxis: { type: 'log' } },
    });
    const [, first, second, third] = /M\S+ ([\d.]+)L\S+ ([\d.]+)L\S+ ([\d.]+)M/.exec(svg)!.map(Number);
    expect(first - second).toBeGreaterThan(100);
    expect(Math.abs(first - 2 * second + third)).toBeLessThanOrEqual(0.2);
    expect(svg).toMatch(/a &lt; b<tspan[^>]*>2</);
  });
});
