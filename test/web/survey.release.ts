/** Tests the page of `survey` in a real browser. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import axe from 'axe-core';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { library } from '../../src/api/handbook.ts';
import { surveyKey } from '../../src/api/survey/rows.ts';
import type { SurveyResult } from '../../src/api/survey/survey.ts';
import { listSurvey } from '../../src/api/survey/theorems.ts';
import { compress } from '../../src/cli/pages/compress.ts';
import { report } from '../../src/web/data/report.ts';
import { storedResults } from '../../src/web/data/storedSurvey.ts';
import { surveyOfRun } from '../../src/web/data/survey.ts';
import { onePage } from '../../src/web/onePage.ts';
import { boundlab, start } from '../cli/boundlab.ts';
import { hasChromium, startChromium } from '../support/browser.ts';
import { IS_POSIX } from '../support/platform.ts';
import { builtParts } from './builtParts.ts';
import { cutOff, IS_WIDE, OPEN_FOLDS } from './inPage.ts';

const browser = hasChromium('the survey’s page') ? await startChromium() : undefined;
const folder = mkdtempSync(join(tmpdir(), 'boundlab-survey-'));
let page: Page;

afterAll(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true, force: true });
});

async function open(file: string, hash = '#/', width = 1280): Promise<void> {
  await page?.close();
  page = await browser!.newPage({ offline: true, viewport: { width, height: 800 } });
  await page.goto(pathToFileURL(join(folder, file)).href + hash);
  await page.locator('h1').waitFor();
}

const cell = (row: string, column: number) => page.locator(`tr:has(th a[href="#/survey/${row}"]) .cell`).nth(column);
const textOf = (selector: string) => page.locator(selector).first().textContent();

describe.skipIf(!browser)('a run of one row', () => {
  beforeAll(async () => {
    expect((await boundlab(['survey', 'sgd-decaying', '--plot', 'sgd.html', '--workers', '1'], folder)).status).toBe(0);
  }, 300_000);

  it('says that it is partial, and has less than 4 MB besides Plotly', async () => {
    await open('sgd.html');
    expect(await textOf('.warning')).toMatch(/^This run covers 1 of/);
    expect(readFileSync(join(folder, 'sgd.html')).length).toBeLessThan(
      4e6 + (4 / 3) * builtParts().gzippedPlotly.length,
    );
  });

  it('marks the bounds on a network as stored', async () => {
    await open('sgd.html');
    expect(await textOf('.network p')).toMatch(/^Stored/);
    expect(await textOf('.network svg')).toContain('MATCHA');
  });

  it('leads from a cell to all the evidence by the keyboard', async () => {
    await open('sgd.html');
    await cell('sgd-decaying', 2).press('Enter');
    await page.getByText('The whole proof').waitFor();
    await page.evaluate(OPEN_FOLDS);
    const expected = [
      'the PL inequality',
      'The measured rate: SGD (η decays), PL',
      'concave dents',
      "property('sgd/bottou",
      'Theorem 4.7',
      'export default theorem',
    ];
    for (const text of expected) expect(await textOf('main')).toContain(text);
    expect(await page.locator('.scenarios tbody tr').count()).toBeGreaterThan(1);
  });

  it('shows a method with its rule, six cells, and the source of its dashed line', async () => {
    await open('sgd.html', '#/survey/sgd-decaying');
    expect(await textOf('.rule')).toContain('xk+1=xk−ηk');
    expect(await page.locator('.cell').count()).toBe(6);
    expect(await textOf('.dashed-line')).toMatch(/≤.*Theorem 4\.7/s);
    expect(await page.locator('.curves > svg').getAttribute('aria-label')).toContain('the bound ends at');
  });

  it('has its first plot on the first screen of a phone, under a legend of three lines', async () => {
    await open('sgd.html', '#/', 390);
    const { y, height } = (await page.locator('.cell .plot').first().boundingBox())!;
    expect(y + height).toBeLessThan(800);
    expect(await page.locator('.grid-key li').count()).toBe(3);
  });

  it('says how many runs a figure averages, and saves its numbers without an interval from so few', async () => {
    await open('sgd.html');
    await cell('sgd-decaying', 2).click();
    const saving = page.waitForEvent('download');
    await page.getByText('Save as CSV').first().click();
    const [header, ...rows] = readFileSync(await (await saving).path(), 'utf8')
      .trim()
      .split('\n');
    expect(header).toMatch(/^curve,iteration[^,]*,[^,]*gap[^,]*,95% low,95% high,bound$/);
    const [x, measured, low, high, bound] = rows.at(-1)!.split(',').slice(1);
    expect([x, low, high, Number(measured) < Number(bound)]).toEqual(['8000', '', '', true]);
    expect(await textOf('.rates')).toMatch(/Runs[2-7] runs/);
  });

  it('says at which iteration a bound is tight, how far it is at the end, and tries it on a long run', async () => {
    await open('sgd.html');
    await cell('sgd-decaying', 2).click();
    await page.locator('.stage[data-answer]').waitFor();
    expect(await textOf('.answers')).toMatch(/8,?000\), the bound is 14 times the measured value.*at k\s=\s\d/);
    expect(await textOf('.stage')).toContain('T = 40');
  });

  it.each([
    ['#/', 1280, 'light'],
    ['#/', 390, 'dark'],
    ['#/survey/sgd-decaying', 1280, 'dark'],
    ['#/survey/sgd-decaying', 390, 'light'],
  ] as const)('satisfies axe and fits at %s, %i pixels, %s', async (hash, width, colorScheme) => {
    await open('sgd.html', hash, width);
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await page.evaluate(axe.source);
    const { violations } = await page.evaluate<axe.AxeResults>('axe.run()');
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`)).toEqual([]);
    expect(await page.evaluate(IS_WIDE)).toBe(false);
    expect(await page.evaluate(cutOff('main'))).toEqual([]);
  });
});

describe.skipIf(!browser)('the states of a cell', () => {
  const rows = ['gd', 'adagrad', 'newton', 'cubic-newton', 'al-dsgd'];
  const changes: Readonly<Record<string, object>> = {
    'gd/strongly-convex-distance': { verdict: undefined, rate: undefined },
    'gd/convex-last-iterate-exact': { verdict: undefined },
    'gd/pl-linear': { rate: { ...storedResults.cells['gd:pl:gd/pl-linear'].rate, status: 'slower' } },
    'gd/nonconvex-min-gradient': { stored: true },
    'adaptive/adagrad-pl': {
      rate: { ...storedResults.cells['adagrad:pl:adaptive/adagrad-pl'].rate, runs: 1, singleRun: true },
    },
    // This claim is not the principal one of its cell.
    'adaptive/adagrad-norm-damped-regret': { verdict: 'violated' },
    'second-order/newton-local-quadratic': { verdict: 'inconclusive' },
    'second-order/cubic-regularization-nonconvex': { rate: undefined, vacuous: true },
  };

  beforeAll(async () => {
    const entries = listSurvey(rows).map((entry) => ({
      ...entry,
      seed: 1,
      ...storedResults.cells[surveyKey(entry)],
      ...changes[entry.id],
    }));
    const survey = surveyOfRun(rows, [{ entries } as unknown as SurveyResult]);
    const ids = ['gd/nonconvex-min-gradient', 'decentralized/al-dsgd'];
    const content = report({ library, ids, seed: 1, level: 'default', verdicts: [], survey }, { version: '0' });
    writeFileSync(join(folder, 'states.html'), onePage(content, { ...builtParts(), engine: '' }, compress));
    await open('states.html');
  }, 300_000);

  it.each([
    ['gd', 0, /not run/],
    ['gd', 1, /k−1\.00.*not tested/],
    ['gd', 2, /0\.9\d+k.*failed/],
    ['gd', 3, /extends Nesterov 2018 proved by machine from an earlier run$/],
    ['adagrad', 1, /failed/],
    ['al-dsgd', 4, /^no bound known to us$/],
    ['newton', 4, /^as for any minimizer; see /],
    ['adagrad', 2, /single run.*ours, after Xie et al\. 2020 tested, no machine proof loose bound$/],
    ['adagrad', 3, /ours, after Défossez et al\. 2022 tested, no machine proof dotted: published, vacuous$/],
    ['newton', 0, /inconclusive/],
    ['cubic-newton', 1, /Lipschitz Hessian.*Nesterov 2018 tested/],
    ['cubic-newton', 2, /Δ0\.25/],
    ['cubic-newton', 3, /no rate measured.*vacuous in the tested range$/],
    ['al-dsgd', 0, /^see PL$/],
    ['al-dsgd', 1, /variant: fixed graph.*as for D-PSGD/],
  ])('says in words: %s, column %i, %s', async (row, column, expected) => {
    expect(await cell(row, column).textContent()).toMatch(expected);
  });

  it.each([1280, 1000])('lines up the plots of each row at %i pixels, although some orders wrap', async (width) => {
    await open('states.html', '#/', width);
    for (const row of rows) {
      const plots = await page.locator(`tr:has(th a[href="#/survey/${row}"]) .plot`).all();
      const boxes = await Promise.all(plots.map((plot) => plot.boundingBox()));
      expect(new Set(boxes.map((box) => Math.round(box!.y))).size, row).toBe(1);
    }
  });

  it('has a large figure of the scaling cell on the page of its method', async () => {
    await open('states.html', '#/survey/al-dsgd');
    await page.locator('.row-theorems').waitFor();
    expect(await page.locator('.curves > svg[aria-label*="against weight of the leader"]').count()).toBe(1);
  });

  it('names the failed rows at the top, and counts no failed cell in its conclusions', async () => {
    await open('states.html');
    expect(await textOf('.warning')).toMatch(/^Failed: GD; AdaGrad\. Inconclusive: Newton\./);
    expect(await textOf('.conclusions')).toMatch(/Nearly attained: \d+ of 11 upper bounds/);
  });

  it('has on the page of a cell the remarks for which the cell has no room', async () => {
    await open('states.html');
    await cell('al-dsgd', 1).click();
    await page.getByText('In the survey').waitFor();
    expect(await textOf('main')).toContain('the curve is then that of D-PSGD');
    await open('states.html');
    await cell('gd', 3).click();
    await page.getByText('In the survey').waitFor();
    expect(await textOf('main')).toContain('stored by an earlier run');
  });

  it('lists a theorem with several claims once, with typeset formulas', async () => {
    await open('states.html', '#/survey/al-dsgd');
    await page.locator('.row-theorems').waitFor();
    const titles = await page.locator('.row-theorems li > a').allTextContents();
    expect(titles).toEqual([...new Set(titles)]);
    expect(await page.locator('.row-theorems math').count()).toBeGreaterThan(0);
  });

  it.each([
    ['gd', 3, 'A stored rate: GD, non-convex'],
    ['al-dsgd', 2, 'The measured rate: AL-DSGD, PL'],
  ])('opens %s, column %i, with "%s"', async (row, column, heading) => {
    await open('states.html');
    await cell(row, column).click();
    expect(await textOf('.rates h2')).toBe(heading);
  });
});

it.runIf(browser && IS_POSIX)('writes the page of an interrupted run, which does not pass', async () => {
  const { process: child, ended } = start(['survey', 'gd', 'matcha', '--plot', 'part.html', '--workers', '1'], folder);
  child.stderr?.once('data', () => child.kill('SIGINT'));
  expect((await ended).status).toBe(130);
  await open('part.html');
  expect(await textOf('.warning')).toContain('This run is incomplete');
  expect(await textOf('main')).not.toContain('PASS');
  expect(await cell('matcha', 1).textContent()).toContain('not tested');
});
