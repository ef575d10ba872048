/** Tests the plots and Parquet files that `run` writes. */

import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parquetMetadata, parquetReadObjects } from 'hyparquet';
import { describe, expect, it } from 'vitest';
import type { SimulationTable } from '../../../src/api/experiments/simulateTestCase.ts';
import { withPngMark } from '../../../src/cli/files/fileFormats.ts';
import { library } from '../../support/library.ts';
import { boundlab, emptyFolder, jsonLines, MAIN } from '../boundlab.ts';

const GD = 'gd/convex-last-iterate-exact';
const SGD = 'sgd/strongly-convex-additive-noise';

describe('boundlab run --plot', () => {
  it('writes a page that needs no network', async () => {
    const folder = emptyFolder();
    const { status, stderr } = await boundlab(['run', GD, '--plot', 'a/plot.html'], folder);
    expect({ status, stderr }).toEqual({ status: 0, stderr: 'Wrote a/plot.html.\n' });
    const page = readFileSync(join(folder, 'a', 'plot.html'), 'utf8');
    expect(page).toMatch(/^<!doctype html>/);
    expect(page).toContain(library.theorems[GD].title);
    expect(page).not.toMatch(/<(script|link|img)[^>]+(src|href)=/);
    // The default buttons of Plotly include one that uploads the figure.
    expect(page.split('<script>').at(-1)).toContain('"modeBarButtons":[["toImage","zoom2d","pan2d","resetScale2d"]]');
    expect(readdirSync(join(folder, 'a'))).toEqual(['plot.html']);
  });

  it('draws SVG and PNG, and the same picture each time', async () => {
    const folder = emptyFolder();
    for (const file of ['one.svg', 'two.svg', 'plot.png'])
      expect((await boundlab(['run', SGD, '--runs', '5', '--plot', file], folder)).status).toBe(0);
    const firstSvg = readFileSync(join(folder, 'one.svg'), 'utf8');
    const secondSvg = readFileSync(join(folder, 'two.svg'), 'utf8');
    expect(firstSvg).toMatch(/^<svg /);
    expect(firstSvg).toMatch(/<text /);
    expect(secondSvg).toBe(firstSvg);
    expect(readFileSync(join(folder, 'plot.png')).subarray(1, 4).toString()).toBe('PNG');
  });

  it('leaves an existing file unchanged if the PNG renderer is missing', () => {
    const folder = emptyFolder();
    const before = withPngMark(Buffer.alloc(100));
    writeFileSync(join(folder, 'plot.png'), before);
    // resvg is a native addon.
    const args = ['--no-addons', MAIN, 'run', GD, '--plot', 'plot.png'];
    const { status, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
    expect(status).toBe(2);
    expect(stderr).toContain('npm install @resvg/resvg-js');
    expect(readFileSync(join(folder, 'plot.png'))).toEqual(before);
    expect(readdirSync(folder)).toEqual(['plot.png']);
  });

  it.each([
    [
      'plot.pdf',
      '--plot: error: cannot tell the image format from the name "plot.pdf"\n  hint: Use one of the extensions .html, .png, .svg.\n',
    ],
    [
      'plot',
      '--plot: error: cannot tell the image format from the name "plot"\n  hint: Use one of the extensions .html, .png, .svg.\n',
    ],
  ])('rejects %s', async (file, message) => {
    const { status, stderr } = await boundlab(['run', GD, '--plot', file], emptyFolder());
    expect({ status, stderr }).toEqual({ status: 2, stderr: message });
  });

  it('fails immediately if the file cannot be written', async () => {
    const folder = emptyFolder();
    mkdirSync(join(folder, 'plot.html'));
    const { status, stderr } = await boundlab(['run', GD, '--plot', 'plot.html'], folder);
    expect(status).toBe(2);
    expect(stderr).toMatch(/^plot\.html: error: cannot write the file: /);
    expect(readdirSync(folder)).toEqual(['plot.html']);
  });
});

describe('boundlab run --parquet', () => {
  it('writes every iteration of every run, with its metadata', async () => {
    const folder = emptyFolder();
    const ended = await boundlab(
      ['run', SGD, '--runs', '3', '--steps', '4', '--parquet', 'runs.parquet', '--json'],
      folder,
    );
    const [table] = jsonLines<SimulationTable>(ended);
    const bytes = readFileSync(join(folder, 'runs.parquet'));
    const file = bytes.buffer.slice(bytes.byteOffset, bytes.byteOffset + bytes.byteLength) as ArrayBuffer;
    const rows = await parquetReadObjects({ file });
    expect(rows).toHaveLength(3 * 5);
    expect(rows.map(({ run, k }) => [run, k])).toEqual(
      [0, 1, 2].flatMap((run) => [0, 1, 2, 3, 4].map((k) => [run, k])),
    );
    for (const { left_0: left, distSquared } of rows) expect(left).toBe(distSquared);
    const last = rows.filter(({ k }) => k === 4).map(({ distSquared }) => Number(distSquared));
    expect(last.reduce((sum, value) => sum + value, 0) / 3).toBe(table.rows.at(-1)?.measured.distSquared);
    const metadata = parquetMetadata(file).key_value_metadata ?? [];
    expect(metadata).toContainEqual({ key: 'boundlab.id', value: SGD });
    expect(JSON.parse(metadata.find(({ key }) => key === 'boundlab.instance')?.value ?? '')).toEqual(table.instance);
  });
});
