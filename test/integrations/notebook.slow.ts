import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { saveCsv, saveSvg, show, showTable } from '../../src/notebook.js';
import type { Figure } from '../../src/output/plots/figure.js';

const figure: Figure = {
  data: [{ type: 'scatter', mode: 'lines', name: 'measured', x: [1, 2], y: [3, 4] }],
  layout: { height: 200 },
};

/** Installs a fake kernel, and returns the list in which it records what cells display. */
function listening(): [type: string, content: unknown][] {
  const shown: [string, unknown][] = [];
  const lastWriteDisplayData = ({ data }: { data: object }) => shown.push(...Object.entries(data));
  vi.stubGlobal('__tslab__', { require: { main: { require: () => ({ lastWriteDisplayData }) } } });
  return shown;
}

afterEach(() => {
  vi.unstubAllGlobals();
});

describe('show', () => {
  it('passes the figure to Plotly, with an image as the fallback', async () => {
    const shown = listening();
    await show(figure, { width: 300 });
    expect(shown).toEqual([
      ['image/svg+xml', expect.stringMatching(/^<svg /)],
      ['application/vnd.plotly.v1+json', { data: figure.data, layout: { width: 300, height: 200 } }],
    ]);
  });

  it('shows only an SVG on request', async () => {
    const shown = listening();
    await show(figure, { as: 'svg' });
    expect(shown).toEqual([['image/svg+xml', expect.stringMatching(/^<svg .*height="200".*>measured</s)]]);
  });

  it('draws the text of a PNG', async () => {
    const shown = listening();
    for (const text of ['gap', 'gap', 'loss']) await show({ ...figure, layout: { title: { text } } }, { as: 'png' });
    const [first, same, retitled] = shown.map(([, png]) => Buffer.from(png as string, 'base64'));
    expect(shown[0][0]).toBe('image/png');
    expect(first.equals(same)).toBe(true);
    expect(first.equals(retitled)).toBe(false);
  });

  it('reports an error outside a notebook', async () => {
    await expect(show(figure)).rejects.toThrow(
      /^boundlab\/notebook, show: this works only in a Jupyter notebook .* tslab/,
    );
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
