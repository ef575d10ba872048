/** Tests in a real browser that the survey's page says the same about a claim everywhere, and that its work ends. */

import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { library } from '../../src/api/handbook.ts';
import { boundlab } from '../cli/boundlab.ts';
import { hasChromium, startChromium } from '../support/browser.ts';
import { byTier, sample } from '../support/tiers.ts';
import { GO } from './inPage.ts';

vi.setConfig({ testTimeout: 1_200_000 });
const browser = hasChromium('the claims of the page') ? await startChromium() : undefined;
const folder = mkdtempSync(join(tmpdir(), 'boundlab-claims-'));
/** SURVEY_PAGE names a page that `survey --plot` has already written. */
const file = process.env.SURVEY_PAGE ?? join(folder, 'survey.html');
/** Its ablation "without momentum" runs for many seconds. */
const SLOW = '#/theorem/adam/nonconvex-epsilon';
const errors: string[] = [];
let page: Page;

const soon = <T>(read: () => T) => expect.poll(read, { timeout: 60_000, interval: 20 });
const go = (hash: string, seen = '.answers'): Promise<unknown> =>
  page.evaluate(`(${GO})(${JSON.stringify(hash)}, ${JSON.stringify(seen)})`);
const lower = (text: string | null | undefined): string => (text ?? '').toLowerCase();
/** Returns the answers to whether the claim is true, whether it is tight, and what breaks it. */
const answers = async (): Promise<string[]> => (await page.locator('.answers > div > b').allTextContents()).map(lower);
const hasFocus = (selector: string) => page.locator(selector).evaluate((element) => element.matches(':focus'));

/** Goes straight to a theorem, which is much faster than `go`. */
const visit = (hash: string): Promise<unknown> =>
  page.evaluate(`(async () => {
    if (location.hash !== ${JSON.stringify(hash)})
      await new Promise((done) => {
        addEventListener('hashchange', done, { once: true });
        location.hash = ${JSON.stringify(hash)};
      });
    do await new Promise((done) => setTimeout(done));
    while (!document.querySelector('.answers'));
  })()`);

/** Loads the page. Without the engine, no figure is computed for the theorems that are only read. */
async function open({ hasEngine }: { hasEngine: boolean }): Promise<void> {
  await page?.close();
  page = await browser!.newPage({ offline: true, reducedMotion: 'reduce', viewport: { width: 1280, height: 800 } });
  page.on('pageerror', ({ message }) => errors.push(message));
  if (!hasEngine) await page.addInitScript('globalThis.Worker = class {}');
  await page.goto(pathToFileURL(file).href);
  await page.locator('#all').waitFor();
}

/** Opens the list of all theorems, and returns their addresses. */
async function listTheorems(): Promise<string[]> {
  await go('#/', '#all');
  await page.locator('#all summary').click();
  await page.locator('.areas a').first().waitFor();
  return page.locator('.areas a').evaluateAll((links) => links.map((link) => link.getAttribute('href')!));
}

beforeAll(async () => {
  if (!browser) return;
  if (!process.env.SURVEY_PAGE) expect((await boundlab(['survey', '--plot', file], folder)).status).toBe(0);
}, 900_000);

afterEach(() => expect(errors.splice(0)).toEqual([]));
afterAll(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true, force: true });
});

describe.skipIf(!browser)('the labels of the survey’s page', () => {
  beforeAll(() => open({ hasEngine: false }));

  it('has at most 6 MB', () => expect(statSync(file).size).toBeLessThanOrEqual(6e6));

  it('gives each cell the evidence, the looseness and the author of its page and of its row', async () => {
    await go('#/', '#all');
    const cells = await page.locator('a.cell').evaluateAll((all) =>
      all.map((cell) => ({
        link: cell.getAttribute('href')!,
        evidence: cell.getAttribute('data-evidence')!,
        title: cell.getAttribute('title')!,
        author: cell.querySelector('.author')!.textContent!,
      })),
    );
    expect(cells.length).toBeGreaterThan(130);
    for (const { link, evidence, title, author } of cells) {
      await visit(link);
      const [truth, tightness] = await answers();
      expect.soft(truth, link).toBe(evidence === 'tested' ? 'no counterexample found' : evidence);
      const looseness = /\n(vacuous|loose)( in this run)?: /.exec(title)?.[1];
      expect.soft(/(vacuous|loose) in the measured run/.exec(tightness)?.[1], link).toBe(looseness);
      // The tooltip has the words of the row's list.
      expect.soft(/\(ours\b/.test(title.split('\n')[0]), link).toBe(author.startsWith('ours'));
      const hasDottedLine = title.includes('the dotted line is a second bound');
      if (hasDottedLine)
        await page.locator('.rates .curves').getByText('bound (').first().waitFor({ state: 'attached' });
    }
  });
});

describe.skipIf(!browser)('the runs and controls of the survey’s page', () => {
  const tightness = () => page.locator('.answers > div', { hasText: 'Is it tight?' });

  beforeAll(() => open({ hasEngine: true }));

  it('opens with each "See it" a run that has the stated ratio', async () => {
    const promises: string[] = [];
    await open({ hasEngine: false });
    for (const [link] of (await listTheorems()).map((address) => address.split('?')))
      for (const claim of library.theorems[link.replace('#/theorem/', '')].claims.keys()) {
        await visit(`${link}?claim=${claim}`);
        const links = tightness().getByText('See it');
        promises.push(...(await links.evaluateAll((all) => all.map((a) => a.getAttribute('href')!))));
      }
    await open({ hasEngine: true });
    expect(promises.length).toBeGreaterThan(100);
    for (const link of byTier({ gate: sample(6, promises), robustness: promises })) {
      await visit(link);
      const stated = (await tightness().locator('p').textContent())!;
      const shown = await page.locator('.stage[aria-busy=false] .verdict').textContent({ timeout: 90_000 });
      const closeness = /the closest run (.*? the bound)/.exec(stated)?.[1];
      if (/equality|if and only if/.test(stated)) expect.soft(shown, link).toMatch(/^Both sides agree/);
      else if (closeness) expect.soft(shown, link).toContain(closeness);
      else expect.soft(shown, link).toMatch(/^Attained|comes within 0\.0\d+ %/);
    }
  });

  it('shows that run on a click too', async () => {
    await go('#/theorem/sgd/pl-constant-step', '.stage svg');
    await tightness().getByText('See it').click();
    await soon(() => page.locator('.chooser option:checked').textContent()).toBe('closest run of the tests');
  });

  it('stops a long run, starts it again, and ends it when the reader leaves', async () => {
    // The page keeps an idle worker, such as the one that has printed a proof.
    await open({ hasEngine: true });
    await go(SLOW, '.stage svg');
    await page.locator('.answers').getByText('Without momentum').click();
    await page.getByRole('button', { name: 'Stop' }).waitFor();
    await soon(() => page.workers().length).toBe(1);
    const [worker] = page.workers();
    await page.getByRole('button', { name: 'Stop' }).click();
    await soon(() => page.workers()).not.toContain(worker);
    expect(await page.locator('.stage .verdict').textContent()).toBe('Stopped');
    expect((await answers())[0]).not.toContain('not without');
    await page.getByRole('button', { name: 'Run again' }).click();
    await soon(() => page.workers().length).toBe(1);
    await page.waitForTimeout(3000);
    await page.getByRole('button', { name: 'Stop' }).waitFor();
    await page.getByRole('link', { name: 'False claims' }).click();
    await expect.poll(() => page.workers().length, { timeout: 5000 }).toBe(0);
  });

  it('names both axes, and shows the iterate of Reddi et al. at the worst point', async () => {
    await go('#/theorem/adam/reddi-online-counterexample', '.stage svg');
    const texts = await page.locator('.stage svg text').allTextContents();
    expect(texts).toEqual(expect.arrayContaining(['iterate x', 'worst fixed point', 'steps k']));
    expect(await page.locator('.stage .y-title').last().textContent()).toContain('regret');
    expect(await page.locator('.others').textContent()).not.toContain('= 0 = 0');
  });

  it('filters by the method, says what it lacks, and ignores an unknown filter', async () => {
    await go('#/search?q=generalization&method=sgd', '.theorems');
    expect(await page.locator('.theorems a[href*="stability/sgd"]').count()).toBeGreaterThan(0);
    await go('#/search?q=Muon', '#find[aria-busy=false]');
    expect(await page.locator('.absent').textContent()).toMatch(/lacks \d+ theorems of the handbook, such as \S*muon/);
    await go('#/search?method=constructor', '.theorems');
  });

  it('moves a logarithmic slider of steps with the arrow keys', async () => {
    await go('#/theorem/adam/regret-as-printed?parameters.T=1', '.stage svg');
    await page.getByRole('slider', { name: 'Steps' }).press('ArrowRight');
    await soon(() => page.locator('.stage output').allTextContents()).toContain('T = 2');
  });

  it('returns to the open list and to the very link, and to a section twice', async () => {
    const link = (await listTheorems()).at(-1)!;
    const selector = `.areas a[href="${link}"]`;
    await page.locator(selector).click();
    await page.locator('.answers').waitFor();
    await page.goBack();
    await soon(() => hasFocus(selector)).toBe(true);
    for (const _ of [1, 2]) {
      await page.evaluate('scrollTo(0, 0)');
      await page.getByRole('link', { name: 'More', exact: true }).click();
      await soon(() => page.evaluate<number>('scrollY')).toBeGreaterThan(1000);
    }
  });
});
