/** Tests in a real browser that each cell of the survey opens as itself, and that its controls and exports work. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { library } from '../../src/api/handbook.ts';
import { listCells, listPositions, selectRows, surveyRows } from '../../src/api/survey/rows.ts';
import { compress } from '../../src/cli/pages/compress.ts';
import { SETTINGS } from '../../src/model/definitions/surveyPosition.ts';
import { COLUMNS } from '../../src/output/plots/cell.ts';
import { report } from '../../src/web/data/report.ts';
import { storedResults } from '../../src/web/data/storedSurvey.ts';
import { onePage } from '../../src/web/onePage.ts';
import { boundlab } from '../cli/boundlab.ts';
import { hasChromium, startChromium } from '../support/browser.ts';
import { byTier, oneIn } from '../support/tiers.ts';
import { builtParts } from './builtParts.ts';
import { cutOff, OPEN_FOLDS, SLIDE_TO_ENDS } from './inPage.ts';

const browser = hasChromium('the cells of the page') ? await startChromium() : undefined;
const folder = mkdtempSync(join(tmpdir(), 'boundlab-cells-'));
/** Adam and RMSProp share theorems. */
const rows = byTier({ gate: ['adam', 'rmsprop', 'lpf-sgd'], robustness: selectRows([]) });
const EXACT = 'gd/convex-last-iterate-exact';
const AT_ZERO = 'sgd/interpolation-convex';
const LONG_RUN = 'adam/regret-as-printed';
const IN_WORDS = 'stability/matcha-convex';
const surveyed = [...new Set(listPositions(rows).map(({ id }) => id))];
const errors: string[] = [];
let page: Page;

async function open(file: string, hash: string, colorScheme: 'light' | 'dark' = 'light'): Promise<void> {
  await page?.close();
  page = await browser!.newPage({ offline: true, colorScheme, viewport: { width: 1280, height: 800 } });
  page.on('pageerror', ({ message }) => errors.push(message));
  await page.goto(pathToFileURL(join(folder, file)).href + hash);
  await page.locator('h1').waitFor();
}

const go = (hash: string): Promise<unknown> => page.evaluate(`location.hash = ${JSON.stringify(hash)}`);
const soon = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 30_000, interval: 20 });
const textOf = (selector: string) => () => page.locator(selector).first().textContent();
const verdict = textOf('.stage[aria-busy=false] .verdict');

async function saved(within: string, button: string): Promise<{ name: string; content: Buffer }> {
  const saving = page.waitForEvent('download');
  await page.locator(within).first().getByText(button).click();
  const download = await saving;
  return { name: download.suggestedFilename(), content: readFileSync(await download.path()) };
}

afterEach(() => expect(errors.splice(0)).toEqual([]));
afterAll(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true, force: true });
});

describe.skipIf(!browser)('the page of the stored survey', () => {
  beforeAll(() => {
    const survey = { ...storedResults, rows, summary: '', isStored: true } as const;
    const ids = [...new Set([...surveyed, EXACT, AT_ZERO, LONG_RUN, IN_WORDS])];
    const content = report({ library, ids, seed: 1, level: 'default', verdicts: [], survey }, { version: '0' });
    writeFileSync(join(folder, 'stored.html'), onePage(content, builtParts(), compress));
  }, 600_000);

  it('opens each cell with its own row, column, figure and command', { timeout: 600_000 }, async () => {
    await open('stored.html', '#/');
    const columns = Object.keys(COLUMNS);
    const links = new Map<ReturnType<typeof listCells>[number], string>();
    for (const cell of listCells(rows).filter(({ implied }) => !implied)) {
      const row = page.locator(`tr:has(th a[href="#/survey/${cell.method}"])`);
      links.set(cell, (await row.locator('.cell').nth(columns.indexOf(cell.setting)).getAttribute('href'))!);
    }
    for (const [{ method, setting, rate }, link] of links) {
      const { name } = surveyRows[method];
      await go(link);
      await soon(textOf('main:has(.credit) .crumbs')).toContain(`› ${name}`);
      await soon(textOf('main:has(.credit) .crumbs')).toMatch(new RegExp(`› ${COLUMNS[setting].name}$`));
      const headings = await page.locator('.rates h2').allTextContents();
      const ofCells = headings.filter((heading) => heading.startsWith('A stored rate: '));
      expect(ofCells, link).toEqual(rate ? [`A stored rate: ${name}, ${SETTINGS[setting]}`] : []);
      if (rate) expect(await textOf('.command code')()).toBe(`npx boundlab reproduce ${method}:${setting}`);
    }
  });

  it('shows what the address says after a pasted link, Back and Forward', async () => {
    await open('stored.html', '#/theorem/sharpness/lpf-sgd?claim=1');
    await soon(textOf('.claim')).toContain('convex');
    await go('#/theorem/sharpness/lpf-sgd?claim=2&parameters.T=7');
    await soon(textOf('.claim')).toContain('PL inequality');
    await soon(() => page.locator('.stage output').allTextContents()).toContain('T = 7');
    await page.goBack();
    await soon(textOf('.claim')).not.toContain('PL inequality');
    await soon(() => page.locator('.stage output').allTextContents()).not.toContain('T = 7');
    await page.goForward();
    await soon(textOf('.crumbs')).toMatch(/› PL$/);
  });

  it('gives the focus back to the cell that was opened', async () => {
    await open('stored.html', '#/');
    const cell = page.locator('a.cell[href$="cell=adam%3Aconvex"]');
    await cell.press('Enter');
    await page.locator('.credit').waitFor();
    await page.goBack();
    await soon(() => cell.evaluate((element) => element.matches(':focus'))).toBe(true);
  });

  it.each([...oneIn(4, surveyed), AT_ZERO])('answers at both ends of each slider of %s', async (id) => {
    if (!page.url().includes('stored.html')) await open('stored.html', '#/');
    await go(`#/theorem/${id}`);
    await soon(textOf('footer .mono')).toBe(id);
    await soon(verdict).toBeTruthy();
    const verdicts = await page.evaluate<string[]>(SLIDE_TO_ENDS);
    expect(verdicts.filter((text) => /Computing|no answer after|NaN|undefined|\{"|range shrank/.test(text))).toEqual(
      [],
    );
  });

  it('claims nothing outside the theorem, and has a reset', async () => {
    await open('stored.html', `#/theorem/${EXACT}?parameters.h=1.2`);
    await soon(verdict).toMatch(/^Outside the theorem.*Nothing is claimed here: h = 1\.2/);
    await page.getByRole('button', { name: 'Reset' }).click();
    await soon(verdict).toMatch(/^Attained/);
    await soon(async () => page.url()).not.toContain('parameters.h');
  });

  it('keeps a long counterexample within reach of the slider', async () => {
    await open('stored.html', `#/theorem/${LONG_RUN}?parameters.T=5`);
    await page.getByRole('slider', { name: 'Steps' }).press('End');
    await soon(() => page.locator('.stage output').allTextContents()).toContain('T = 300');
  });

  it('unpacks Plotly only for a figure, and saves that for a white slide in the dark theme', async () => {
    await open('stored.html', '#/', 'dark');
    await page.locator('.network').waitFor();
    expect(await page.evaluate('typeof Plotly')).toBe('undefined');
    await page.locator('a.cell[href$="cell=lpf-sgd%3Apl"]').click();
    await page.locator('.rates .plot-frame').first().scrollIntoViewIfNeeded();
    await page.locator('.interactive.drawn .nsewdrag').first().hover();
    const colors = await page.evaluate<string[]>(`[document.body, document.querySelector('.main-svg')].map(
      (element) => getComputedStyle(element).backgroundColor)`);
    expect(colors[1]).toBe(colors[0]);
    const { name, content } = await saved('.rates', 'Save as SVG');
    expect(name).toBe('lpf-sgd-pl.svg');
    for (const part of ['fill: rgb(255, 255, 255)', 'fill: rgb(29, 33, 38)', 'class="ytitle"', 'class="legendtext"'])
      expect(content.toString()).toContain(part);
    expect((await saved('.rates', 'Save as PNG')).content.subarray(1, 4).toString()).toBe('PNG');
    expect((await saved('.stage', 'Save as SVG')).content.toString()).toContain('class="ytitle"');
  });

  it('fits the words of pseudocode on a phone, and starts no line with a comma', async () => {
    await open('stored.html', `#/theorem/${IN_WORDS}`);
    await page.locator('.claim .lines').waitFor();
    await page.setViewportSize({ width: 390, height: 800 });
    await soon(() => page.evaluate(cutOff('.claim'))).toEqual([]);
    const texts = await page.locator('.sentence > span').allTextContents();
    const endsWithFormula = await page
      .locator('.sentence > span')
      .evaluateAll((spans) => spans.map((span) => span.lastChild?.nodeName === 'math'));
    expect(texts.filter((text, i) => endsWithFormula[i - 1] && /^[.,]/.test(text))).toEqual([]);
  });

  it('prints whole lines of code, and no label of a button', async () => {
    await open('stored.html', `#/theorem/${EXACT}`);
    await page.locator('.saving').first().waitFor();
    await page.evaluate(OPEN_FOLDS);
    // This page lacks the files of its theorems.
    const code = `<pre>${'a long line '.repeat(30)}</pre>`;
    await page.evaluate(`document.querySelector('main').insertAdjacentHTML('beforeend', '${code}')`);
    await page.emulateMedia({ media: 'print' });
    const clipped = (blocks: Element[]) => blocks.filter((block) => block.scrollWidth > block.clientWidth).length;
    expect(await page.locator('pre').evaluateAll(clipped)).toBe(0);
    expect(await page.locator('.facts dt:visible').allTextContents()).not.toContain('Figure');
  });

  it('saves the interval of a mean of eight or more runs', async () => {
    const keys = Object.keys(storedResults.cells).filter((key) => rows.includes(key.split(':')[0]));
    const { id, experiment, claimIndex } = keys
      .flatMap((key) => storedResults.cells[key].rate ?? [])
      .find(({ runs = 1, points }) => runs >= 8 && points.at(-1)!.low !== undefined)!;
    await open('stored.html', `#/theorem/${id}?claim=${claimIndex}&cell=${experiment}`);
    const last = (await saved('.rates', 'Save as CSV')).content.toString().trim().split('\n').at(-1)!;
    const [, measured, low, high] = last.split(',').slice(1).map(Number);
    expect([low < measured, measured < high]).toEqual([true, true]);
  });

  it('finds methods, and all cells of a column', async () => {
    await open('stored.html', '#/search?q=adam&f=kinks');
    await page.locator('#find[aria-busy=false] .theorems').waitFor();
    expect(await page.locator('#find .method-links a').allTextContents()).toContain('Adam');
    await go('#/search?q=generalization');
    const links = () =>
      page.locator('#find .theorems a').evaluateAll((all) => all.map((a) => a.getAttribute('href')!.split('?')[0]));
    await soon(textOf('#find .method-links, #find [role=status]')).not.toContain('Adam');
    if (await page.locator('#find .more').count()) await page.locator('#find .more button').click();
    const column = listCells(rows).filter(({ setting }) => setting === 'generalization');
    await soon(links).toEqual(expect.arrayContaining(column.map(({ theorem }) => `#/theorem/${theorem}`)));
  });
});

it.runIf(browser)('prints commands that measure the numbers of the page', { timeout: 600_000 }, async () => {
  const measured = byTier({ gate: ['lpf-sgd'], robustness: ['sgd', 'sam'] });
  const survey = ['survey', ...measured, '--seed', '2', '--plot', 'run.html', '--workers', '1'];
  expect((await boundlab(survey, folder)).status).toBe(0);
  await open('run.html', '#/');
  const links = await page.locator('a.cell:has(.drawn)').evaluateAll((all) => all.map((a) => a.getAttribute('href')!));
  expect(links.length).toBeGreaterThanOrEqual(byTier({ gate: 4, robustness: 10 }));
  for (const link of oneIn(3, links)) {
    await go(link);
    await soon(textOf('.command code')).toContain(`reproduce ${decodeURIComponent(link.split('cell=')[1])} `);
    const [, , ...args] = (await textOf('.command code')())!.split(' ');
    const { points } = JSON.parse((await boundlab([...args, '--json'], folder)).stdout);
    const lines = (await saved('.rates', 'Save as CSV')).content.toString().split('\n');
    const onPage = lines.filter((line) => line.startsWith('measured,')).map((line) => Number(line.split(',')[2]));
    expect(onPage.length).toBe(points.length);
    // The page keeps four digits.
    for (const [i, value] of onPage.entries())
      expect(Math.abs(value - points[i].measured), link).toBeLessThanOrEqual(1e-3 * Math.abs(value));
  }
});
