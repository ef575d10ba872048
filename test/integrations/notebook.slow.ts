import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { check, loadTheorem, Problem, reproduce, run, type Solver, worstCase } from '../../src/index.ts';
import { saveCsv, saveSvg, show, showTable } from '../../src/notebook.ts';
import type { Figure } from '../../src/output/plots/figure.ts';
import { PLOTLY_CONFIG } from '../../src/output/plots/plotlyConfig.ts';
import { oneIn } from '../support/tiers.ts';

const figure: Figure = {
  data: [{ type: 'scatter', mode: 'lines', name: 'measured', x: [1, 2], y: [3, 4] }],
  layout: { height: 200 },
};

const UNTRUSTED = ['text/plain', expect.stringContaining('trust the notebook')];

/** Installs a fake kernel, and returns the list in which it records what cells display. */
function listening(): [type: string, content: unknown][] {
  const shown: [string, unknown][] = [];
  const broadcast = (_: string, { data }: { data: object }) => shown.push(...Object.entries(data));
  vi.stubGlobal('Deno', { jupyter: { broadcast } });
  return shown;
}

afterEach(() => {
  vi.unstubAllGlobals();
});

describe('show', () => {
  it('passes the figure to Plotly, with an image as the fallback', () => {
    const shown = listening();
    show(figure, { width: 300 });
    const layout = expect.objectContaining({ width: 300, height: 200, colorway: expect.arrayContaining(['#0072b2']) });
    expect(shown).toEqual([
      ['image/svg+xml', expect.stringMatching(/^<svg .*#0072b2/s)],
      ['application/vnd.plotly.v1+json', { data: figure.data, layout, config: PLOTLY_CONFIG }],
      UNTRUSTED,
    ]);
  });

  it('shows only an SVG on request', () => {
    const shown = listening();
    show(figure, { as: 'svg' });
    expect(shown).toEqual([['image/svg+xml', expect.stringMatching(/^<svg .*height="200".*>measured</s)], UNTRUSTED]);
  });

  it('draws the text of a PNG', () => {
    const shown = listening();
    for (const text of ['gap', 'gap', 'loss']) show({ ...figure, layout: { title: { text } } }, { as: 'png' });
    const [first, same, retitled] = shown.map(([, png]) => Buffer.from(png as string, 'base64'));
    expect(shown[0][0]).toBe('image/png');
    expect(first.equals(same)).toBe(true);
    expect(first.equals(retitled)).toBe(false);
  });

  it('reports an error outside a notebook', () => {
    expect(() => show(figure)).toThrow(/^boundlab\/notebook, show: this works only in a Jupyter notebook .* Deno/);
  });
});

describe('show with a theorem or a result', () => {
  const gd = loadTheorem('gd/convex-last-iterate-exact');
  const RULE = String.raw`x_{k+1} = x_k - \eta \nabla f(x_k)`;
  const on = Problem.fromScenario('large/spectral-quadratic', { d: 4 });
  const withoutIterates: Solver = () => [].values();
  const withNaN: Solver = (_, x, steps) => Array.from({ length: steps }, () => x.map(() => Number.NaN));

  function markdownOf(value: Parameters<typeof show>[0]): string {
    const shown = listening();
    show(value);
    vi.unstubAllGlobals();
    expect(shown[0][0]).toBe('text/markdown');
    return shown[0][1] as string;
  }

  it('states the assumptions, the rule, the parameters, the bound and the source', () => {
    const markdown = markdownOf(gd);
    const bound = String.raw`\frac{L D^{2}}{4 k h + 2}`;
    for (const part of ['be convex and $L$-smooth', String.raw`h \in (0,\, 1]`, bound, 'Drori, Teboulle 2014'])
      expect(markdown).toContain(part);
    expect(markdown.split(RULE)).toHaveLength(2);
  });

  it('states only the claim of a cell, with the values that were set', () => {
    const markdown = markdownOf(loadTheorem('gd:convex').at({ h: 0.5 }));
    expect(markdown).toContain('Set: h = 0.5.');
    expect(markdown).not.toContain('further claim');
  });

  it('folds the rule of a result, and states the status outside the figure', () => {
    expect(markdownOf(reproduce(gd))).toMatch(/<summary>Update rule<.*\*\*Status:\*\* same rate/s);
  });

  it('shows the counterexample of a verdict, and of an edited method', () => {
    const verdict = check(gd.withClaim('gap <= L*D^2/(5*k*h + 2)'), { quick: true });
    expect(markdownOf(verdict)).toMatch(/^\*\*VIOLATED.*5 k h \+ 2.*Counterexample at k = 1/s);
    expect(markdownOf(reproduce(gd.withMethod('x+ = x - 0.9*eta*∇f(x)')))).toMatch(/violated.*Counterexample at k/s);
  });

  it.each(
    oneIn(2, [
      ['no iterates', withoutIterates],
      ['NaN', withNaN],
    ]),
  )('says so if a solver returns %s', (fault, solver) => {
    const mine = gd.withMethod(solver);
    for (const result of [check(mine, { quick: true }), reproduce(mine), run(mine, { on, steps: 50 })]) {
      expect(result.passed).toBe(false);
      expect(markdownOf(result).split('<details>')[0]).toContain(fault);
    }
  });

  it('typesets a theorem and a verdict at the end of a cell as `show` does', () => {
    const verdict = check(gd.withClaim('gap <= L*D^2/(9*k*h + 2)'), { quick: true });
    for (const value of [gd, gd.at({ h: 0.5 }), verdict])
      expect(Reflect.get(value, Symbol.for('Jupyter.display'))()).toEqual({ 'text/markdown': markdownOf(value) });
  });

  it('shows a worst case', () => expect(markdownOf(worstCase(gd, { steps: 1 }))).toContain('Worst case'));

  it('refuses an id, and the size of a figure for a theorem', () => {
    expect(() => show('gd/pl-linear')).toThrow('write show(loadTheorem(');
    expect(() => show(gd, { width: 300 })).toThrow('"width" applies only to a Plotly figure');
  });
});

describe('saving', () => {
  it('writes a figure as SVG, and a table as CSV with quotes and all digits', () => {
    const folder = mkdtempSync(join(tmpdir(), 'boundlab-notebook-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    saveSvg(figure, join(folder, 'figure.svg'));
    saveCsv([{ k: 1 / 3, 'a, b': 'a "rate"', none: null }], join(folder, 'table.csv'));
    expect(readFileSync(join(folder, 'figure.svg'), 'utf8')).toMatch(/^<svg xmlns/);
    expect(readFileSync(join(folder, 'table.csv'), 'utf8')).toBe('k,"a, b",none\n0.3333333333333333,"a ""rate""",\n');
  });
});

describe('showTable', () => {
  it('writes numbers to four digits, texts escaped, and nothing for null', () => {
    const shown = listening();
    showTable([{ k: 1 / 3, 'a < b': 'x & y', none: null }]);
    const [[type, html]] = shown;
    expect(type).toBe('text/html');
    expect(html).toContain('<td style="text-align: right">0.3333</td>');
    expect(html).toContain('<th style="text-align: left">a &lt; b</th>');
    expect(html).toContain('<td style="text-align: left">x &amp; y</td>');
    expect(html).toContain('<td style="text-align: left"></td>');
  });
});
