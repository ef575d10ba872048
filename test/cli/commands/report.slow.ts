/** Tests that `report` writes the handbook as a single page and as a website. */

import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { boundlab, emptyFolder, ONE_ERROR } from '../boundlab.ts';

describe('boundlab report', () => {
  const few = ['gd/convex-last-iterate-exact', 'momentum/heavy-ball-counterexample'];
  const results = mkdtempSync(join(tmpdir(), 'boundlab-report-'));
  beforeAll(async () => {
    await boundlab(['check', ...few, '--out', results, '--quiet']);
  });
  afterAll(() => rmSync(results, { recursive: true, force: true }));

  it('writes handbook.html from a folder of results, and nothing else', async () => {
    const folder = emptyFolder();
    const { status, stdout } = await boundlab(['report', results, '--quiet'], folder);
    expect(status).toBe(0);
    expect(stdout).toContain('handbook.html: 2 theorems');
    expect(readdirSync(folder)).toEqual(['handbook.html']);
    const html = readFileSync(join(folder, 'handbook.html'), 'utf8');
    expect(html).not.toMatch(/\b(?:src|href)\s*=\s*["'](?:https?:)?\/\//i);
    expect(html.length).toBeLessThan(5e6);
    const summaries = gunzipSync(Uint8Array.fromBase64(/id="summaries">([^<]*)</.exec(html)![1])).toString();
    for (const id of few) expect(summaries).toContain(id);
  });

  it('writes a site with one engine, and a page per theorem that is readable without scripts', async () => {
    const folder = emptyFolder();
    const { status, stdout } = await boundlab(['report', results, '--site', 'public', '--quiet'], folder);
    expect(status).toBe(0);
    expect(stdout).toContain('public: 2 theorems');
    const site = join(folder, 'public');
    const files = readdirSync(site);
    expect(files.filter((name) => name.endsWith('.js')).sort()).toEqual(['engine.js', 'page.js', 'plotly.js']);
    for (const name of ['index', 'ask', 'false']) expect(files).toContain(`${name}.html`);
    for (const id of few) {
      const page = readFileSync(join(site, 'theorem', `${id}.html`), 'utf8');
      expect(page).toMatch(/<meta name="description" content="[^"]+">/);
      expect(page).toMatch(/<h1>[^<]+<\/h1>[\s\S]*<math/);
      expect(page).toContain('src="../../page.js"');
      expect(JSON.parse(readFileSync(join(site, 'theorem', `${id}.json`), 'utf8')).id).toBe(id);
    }
  });

  it('writes an identical page when run twice', async () => {
    const folder = emptyFolder();
    await boundlab(['report', results, '--out', 'a.html', '--quiet'], folder);
    await boundlab(['report', results, '--out', 'deep/b.html', '--quiet'], folder);
    expect(readFileSync(join(folder, 'a.html'), 'utf8')).toBe(readFileSync(join(folder, 'deep/b.html'), 'utf8'));
  });

  it('prints progress on stderr', async () => {
    const { stderr } = await boundlab(['report', results], emptyFolder());
    expect(stderr).toContain(`${few[0]}: drawn`);
  });

  it.each([
    ['a missing folder', ['nowhere'], /no theorem has this id\n {2}hint: .*A folder of results/],
    ['a folder without results', ['.'], /the folder has no results/],
    ['an unwritable path', ['--out', '/proc/handbook.html'], /cannot write the file/],
    ['a folder as the output file', ['--out', 'there'], /this is a folder, not a file/],
  ])('rejects %s with one error and exit status 2, and writes no file', async (_, args, message) => {
    const folder = emptyFolder();
    mkdirSync(join(folder, 'there'));
    const { status, stderr } = await boundlab(['report', ...args], folder);
    expect(status).toBe(2);
    expect(stderr).toMatch(message);
    expect(stderr).toMatch(ONE_ERROR);
    expect(existsSync(join(folder, 'handbook.html'))).toBe(false);
  });
});
