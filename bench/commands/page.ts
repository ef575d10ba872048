/** Measures the response times of the interactive page in a browser. */

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { startChromium } from '../../test/support/browser.ts';
import { table } from '../shared/table.ts';

const MAIN = fileURLToPath(new URL('../../dist/cli/main.js', import.meta.url));
const OPENED = 5;
/** The number of slider moves. */
const MOVES = 60;
const TYPED = 5;

/** The output folder of `check --out`. Without one, the handbook is checked first, which takes minutes. */
const RESULTS = process.env.BOUNDLAB_RESULTS;

/** Opens the page from disk, and times its loading, a slider and a question. */
export async function pageBench(): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'boundlab-page-'));
  const file = join(folder, 'handbook.html');
  const browser = await startChromium();
  try {
    const args = ['report', ...(RESULTS ? [RESULTS] : []), '--out', file, '--quiet'];
    const { status, stderr } = spawnSync('node', [MAIN, ...args], { encoding: 'utf8' });
    if (status === 2) throw new Error(stderr);
    const address = pathToFileURL(file).href;
    const rows = [
      ['first paint', median(await repeated(OPENED, () => firstPaint(browser, address))), 500],
      ['a link to a theorem, to its rate', median(await repeated(OPENED, () => firstFigure(browser, address))), 500],
      ['slider to figure, on the main thread', median(await onPage(browser, `${address}#/break`, timeSlider)), 16],
      ['"Break it" to the verdict', await onPage(browser, `${address}#/break`, timeBreakIt), 1000],
      ['typed question to sharp bound', median(await onPage(browser, `${address}#/ask`, timeQuestions)), 1000],
    ] as const;
    const shown = rows.map(([what, ms, goal]) => [what, ms.toFixed(1), `< ${goal}`]);
    return `${(statSync(file).size / 1e6).toFixed(1)} MB\n\n${table(['page', 'milliseconds', 'goal'], shown)}`;
  } finally {
    await browser.close();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function repeated(times: number, measure: () => Promise<number>): Promise<number[]> {
  const found: number[] = [];
  for (let i = 0; i < times; i++) found.push(await measure());
  return found;
}

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)];

async function onPage<T>(browser: Browser, address: string, measure: (page: Page) => Promise<T>): Promise<T> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' });
  const page = await context.newPage();
  await page.goto(address);
  await page.locator('h1').waitFor();
  const found = await measure(page);
  await context.close();
  return found;
}

const firstPaint = (browser: Browser, address: string): Promise<number> =>
  onPage(browser, address, (page) =>
    page.evaluate<number>(`new Promise((done) => new PerformanceObserver((list, observer) => {
      const paint = list.getEntriesByName('first-contentful-paint')[0];
      if (!paint) return;
      observer.disconnect();
      done(paint.startTime);
    }).observe({ type: 'paint', buffered: true }))`),
  );

/** Times how long the first figure of a theorem takes to appear. */
async function firstFigure(browser: Browser, address: string): Promise<number> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' });
  await context.addInitScript(`window.drawn = (async () => {
    while (!document.querySelector('.rates svg path')) await new Promise(requestAnimationFrame);
    return performance.now();
  })()`);
  const page = await context.newPage();
  await page.goto(`${address}#/theorem/sgd/pl-constant-step`);
  const found = await page.evaluate<number>('window.drawn');
  await context.close();
  return found;
}

/** Times each move of the slider until the figure is updated. */
const timeSlider = (page: Page): Promise<number[]> =>
  page.evaluate<number[]>(`(async () => {
    const slider = document.querySelector('.hero input[type=range]');
    const times = [];
    for (let i = 0; i < ${MOVES}; i++) {
      slider.value = 0.3 + i * 0.025;
      const began = performance.now();
      slider.dispatchEvent(new Event('input', { bubbles: true }));
      await new Promise((done) => queueMicrotask(done));
      times.push(performance.now() - began);
      await new Promise(requestAnimationFrame);
    }
    return times;
  })()`);

/** Times a click on "Break it" until the verdict appears. */
const timeBreakIt = (page: Page): Promise<number> =>
  page.evaluate<number>(`(async () => {
    const began = performance.now();
    [...document.querySelectorAll('.hero button')].find((button) => button.textContent === 'Break it').click();
    while (!document.querySelector('.hero .verdict.broken')) await new Promise(requestAnimationFrame);
    return performance.now() - began;
  })()`);

/** Times each question from its last keystroke to the tight bound. The first one only starts the engine. */
async function timeQuestions(page: Page): Promise<number[]> {
  const proved = page.getByText('in any dimension');
  const times: number[] = [];
  for (let i = 0; i < TYPED; i++) {
    await proved.waitFor();
    times.push(
      await page.evaluate<number>(`(async () => {
        const field = document.querySelector('textarea');
        const until = async (is) => {
          while (Boolean(document.querySelector('[data-says=bound]')) !== is) await new Promise((done) => setTimeout(done, 1));
        };
        field.value += ' ';
        const began = performance.now();
        field.dispatchEvent(new Event('input', { bubbles: true }));
        await until(false);
        await until(true);
        return performance.now() - began;
      })()`),
    );
  }
  return times;
}
