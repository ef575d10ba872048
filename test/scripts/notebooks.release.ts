/** Tests the script that executes notebooks and exports them as HTML. */

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { IS_POSIX } from '../support/platform.ts';

const jupyter = spawnSync('jupyter', ['nbconvert', '--version']).status === 0;
if (!jupyter) console.log('no jupyter with nbconvert: notebooks are not executed');

const folder = mkdtempSync(join(tmpdir(), 'notebooks-test-'));
afterAll(() => rmSync(folder, { recursive: true }));

interface Cell {
  readonly cell_type: 'code' | 'markdown';
  readonly id: string;
  readonly metadata: object;
  readonly source: string;
}

const prose = (source: string): Cell => ({ cell_type: 'markdown', id: 'prose', metadata: {}, source });
const code = (source: string): Cell =>
  Object.assign({ execution_count: null, outputs: [] }, {
    cell_type: 'code',
    id: 'code',
    metadata: {},
    source,
  } as const);

/** Executes a notebook with the given cells, and writes its HTML page to the same folder. */
function execute(...cells: Cell[]): { status: number | null; stdout: string } {
  const metadata = { kernelspec: { display_name: 'Deno', language: 'typescript', name: 'deno' } };
  writeFileSync(join(folder, 'small.ipynb'), JSON.stringify({ cells, metadata, nbformat: 4, nbformat_minor: 5 }));
  const args = ['scripts/test/notebooks.ts', '--folder', folder, '--pages', folder];
  return spawnSync('node', args, { encoding: 'utf8' });
}

it.runIf(IS_POSIX)('starts Jupyter in a folder that contains the notebooks and the documentation', () => {
  writeFileSync(join(folder, 'jupyter'), '#!/bin/sh\nls\n', { mode: 0o755 });
  const env = { ...process.env, PATH: `${folder}:${process.env.PATH}` };
  const { stdout } = spawnSync('node', ['scripts/test/notebooks.ts', '--open', 'lab'], { env, encoding: 'utf8' });
  expect(stdout.split('\n')).toEqual(expect.arrayContaining(['docs', 'notebooks']));
});

describe.runIf(jupyter)('npm run test:external -- notebooks', () => {
  it('runs current syntax, and imports boundlab, fast-check and a file of the user', { timeout: 120_000 }, () => {
    // A notebook finds its packages in the node_modules beside a package.json.
    symlinkSync(resolve('node_modules'), join(folder, 'node_modules'), 'junction');
    writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
    writeFileSync(join(folder, 'mine.ts'), 'export const steps: number = 100;');
    const first = code(
      "import { showTable } from 'boundlab/notebook';\nimport * as fc from 'fast-check';\nimport { steps } from './mine.ts';",
    );
    const second = code(
      'showTable([{ steps, size: new Set(await fc.sample(fc.constant(1))).union(new Set([2])).size }]);',
    );
    expect(execute(first, { ...second, id: 'second' })).toMatchObject({ status: 0 });
    expect(readFileSync(join(folder, 'small.html'), 'utf8')).toMatch(/>100<\/td><td[^>]*>2</);
  });

  it('installs a kernel that Jupyter finds', () => {
    const env = { ...process.env, JUPYTER_DATA_DIR: folder };
    expect(spawnSync('node', ['scripts/test/notebooks.ts', '--install-kernel'], { env }).status).toBe(0);
    const { kernelspecs } = JSON.parse(
      spawnSync('jupyter', ['kernelspec', 'list', '--json'], { env }).stdout.toString(),
    );
    expect(kernelspecs.deno).toMatchObject({ resource_dir: join(folder, 'kernels', 'deno') });
    expect(kernelspecs.deno.spec.interrupt_mode).toBe('message');
  });

  it("does not replace the user's own kernel", () => {
    const own = join(folder, 'own', 'kernels', 'deno');
    mkdirSync(own, { recursive: true });
    writeFileSync(join(own, 'kernel.json'), '{ "argv": ["deno"], "display_name": "Mine", "language": "typescript" }');
    const env = { ...process.env, JUPYTER_DATA_DIR: join(folder, 'own') };
    expect(spawnSync('node', ['scripts/test/notebooks.ts', '--install-kernel'], { env }).status).toBe(2);
    expect(readFileSync(join(own, 'kernel.json'), 'utf8')).toContain('Mine');
  });

  it('fails on an exception', { timeout: 120_000 }, () => {
    const { status, stdout } = execute(code("throw new Error('no such bound');"));
    expect(stdout).toContain('no such bound');
    expect(status).toBe(1);
  });

  it('exports a page whose formulas and images need no network', { timeout: 120_000 }, () => {
    const circle = '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><circle r="4"/></svg>';
    const cell = code(`Deno.jupyter.svg([${JSON.stringify(circle)}])`);
    const { status, stdout } = execute(prose('## A rate $1/k$\n\nof `$PATH`, and $$x^2$$'), cell);
    expect({ status, stdout }).toMatchObject({ status: 0 });
    const page = readFileSync(join(folder, 'small.html'), 'utf8');
    expect(page.match(/<math/g)).toHaveLength(2);
    expect(page).toContain('<code>$PATH</code>');
    expect(page).toContain(
      `<img alt="figure" src="data:image/svg+xml;base64,${Buffer.from(circle).toString('base64')}">`,
    );
    expect(page).not.toMatch(/<script|@@fragment/);
  });
});
