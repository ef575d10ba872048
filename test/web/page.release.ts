/** Tests the interactive page in a real browser. */

import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import axe from 'axe-core';
import type { Locator, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { withChecksumLine } from '../../src/cli/files/checksums.ts';
import { mathml } from '../../src/common/mathml.ts';
import { mathText } from '../../src/common/mathText.ts';
import type { Theorem } from '../../src/model/definitions/theorem.ts';
import { stream } from '../../src/numerics/random.ts';
import { boundlab } from '../cli/boundlab.ts';
import { hasChromium, startChromium } from '../support/browser.ts';
import { byTier, oneIn, SEED } from '../support/tiers.ts';
import {
  BROKEN_WORDS,
  cutOff,
  type FirstScreen,
  firstScreens,
  GO,
  IS_WIDE,
  movedBy,
  OPEN_FOLDS,
  wordsIn,
} from './inPage.ts';

const EXACT = 'gd/convex-last-iterate-exact';
const ERRATUM = 'momentum/heavy-ball-counterexample';
const SINGLE = 'compression/qsgd-variance';
const NOISY = 'sgd/pl-constant-step';
/** Its bound is the longest of the handbook. */
const ADAM = 'adam/nonconvex-momentum';
/** The theorems that are checked. The others appear without a verdict. */
const IDS = [
  EXACT,
  ERRATUM,
  SINGLE,
  NOISY,
  'gd/strongly-convex-distance',
  'decentralized/gossip-linear-consensus',
  'adaptive/adagrad-damped-regret',
];

/** The built theorems, which load faster than their sources. */
const { theorems }: { theorems: Readonly<Record<string, Theorem>> } = await import(
  new URL('../../dist/index.js', import.meta.url).href
);
const HEADLINE = theorems[EXACT].title;
const ALL = Object.keys(theorems);
const random = stream(SEED, 'theorems of the page', 0);
const DRAWN = ALL.map((id) => [random.uniform(), id] as const)
  .sort(([a], [b]) => a - b)
  .slice(0, 40)
  .map(([, id]) => id);
const REFUTED = ALL.filter((id) => theorems[id].claims.some(({ expected }) => expected === 'violated'));

/** Search queries, each with the theorem that it should find. */
const QUERIES = {
  'Polyak-Lojasiewicz': 'gd/pl-linear',
  'cosine annealing': 'schedule/cosine-against-linear',
  'hevy ball': 'momentum/heavy-ball-quadratic',
  nestrov: 'momentum/nesterov-convex',
  '1608.04636': 'gd/pl-linear',
  'L D^2/(2k)': EXACT,
  'why does momentum help': 'momentum/nesterov-convex-simplified',
  'largest stable learning rate': 'gd/edge-of-stability-quadratic',
};
/** The page shows the command that checks it, which has no space or hyphen to break at. */
const LONG_ID = 'generalization/symmetrization';
const SHOWN = [...new Set([...IDS, ...DRAWN, ...REFUTED, ...Object.values(QUERIES), ADAM, LONG_ID])];

/** Timeouts in milliseconds, which allow for a busy machine. */
vi.setConfig({ testTimeout: 300_000 });
const soon = <T>(seen: () => T, message?: string) => expect.poll(seen, { timeout: 60_000, message });

const folder = mkdtempSync(join(tmpdir(), 'boundlab-report-'));
/** An optional folder for screenshots. */
const pictures = process.env.SCREENSHOTS;
const file = join(folder, 'handbook.html');
const address = pathToFileURL(file).href;
const site = join(folder, 'site');

const browser = hasChromium('the report in a browser') ? await startChromium() : undefined;

/** All tests share one page, because loading it takes longer than most tests. */
let page: Page;
/** Errors in the page, and network requests. */
const pageErrors: string[] = [];

beforeAll(async () => {
  if (!browser) return;
  if (pictures) mkdirSync(pictures, { recursive: true });
  const results = join(folder, 'results');
  const more = join(folder, 'more');
  const run = (...args: string[]) => boundlab([...args, '--quiet']);
  expect(await run('check', ...IDS, '--workers', '1', '--out', results)).toMatchObject({ status: 0, stderr: '' });
  expect(await run('report', results, '--site', site)).toMatchObject({ status: 0, stderr: '' });
  // The results of an interrupted check.
  cpSync(results, more, { recursive: true });
  const record = join(more, '.boundlab');
  writeFileSync(record, JSON.stringify({ ...JSON.parse(readFileSync(record, 'utf8')), theorems: SHOWN }));
  expect(await run('report', more, '--out', file)).toMatchObject({ status: 0, stderr: '' });

  const context = await browser.newContext({ reducedMotion: 'reduce' });
  context.on('request', (request) => {
    const url = request.url();
    if (!/^(blob|data):/.test(url) && url.split('#')[0] !== address) pageErrors.push(`request: ${url}`);
  });
  context.on('weberror', (error) => pageErrors.push(`error: ${error.error().message}`));
  context.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') pageErrors.push(`console: ${message.text()}`);
  });
  page = await context.newPage();
  await page.goto(address);
}, 300_000);

afterEach(() => expect(pageErrors.splice(0)).toEqual([]));

afterAll(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true, force: true });
});

const DESKTOP = { width: 1280, height: 800 };
const TALL = { width: 1280, height: 900 };
const PHONE = { width: 390, height: 844 };

/** An element of each view, which shows that it has loaded. */
const SEEN: readonly (readonly [view: string, element: string])[] = [
  ['#/theorem', '.stage svg'],
  ['#/search?q', '.theorems'],
  ['#/ask', 'textarea'],
  ['#/break', '.hero svg'],
  ['#/false', '.false-claims'],
  ['#/', '#all'],
];

/** Opens a view in the light theme, and waits until it has loaded. */
async function open(
  hash: string,
  viewport = DESKTOP,
  seen = SEEN.find(([view]) => hash.startsWith(view))![1],
): Promise<void> {
  await page.emulateMedia({ media: 'screen', colorScheme: 'light' });
  await page.setViewportSize(viewport);
  await page.evaluate(`(${GO})(${JSON.stringify(hash)}, ${JSON.stringify(seen)})`);
}

/** Reopens the current address. */
const again = (seen = 'h1'): Promise<void> => open(new URL(page.url()).hash, DESKTOP, seen);

const picture = async (name: string): Promise<unknown> =>
  pictures && page.screenshot({ path: join(pictures, `${name}.png`), fullPage: true });

/** Whether all of an element lies on the first screen. */
async function isInView(locator: Locator): Promise<boolean> {
  const box = await locator.boundingBox();
  const { height, width } = page.viewportSize()!;
  return box !== null && box.y >= 0 && box.y + box.height <= height && box.x >= 0 && box.x + box.width <= width + 1;
}

const VIEWS = [
  ...['#/', '#/ask', '#/search?q=plateau', '#/false'],
  ...[`#/theorem/${EXACT}`, `#/theorem/${SINGLE}`, `#/theorem/${ERRATUM}`],
];

/** For views that resemble an earlier one, the parts that differ. */
const DIFFERS: Readonly<Record<string, string>> = {
  [`#/theorem/${SINGLE}`]: '.credit, .claim, .small-chips, .answers, .stage',
  [`#/theorem/${ERRATUM}`]: '.credit, .claim, .small-chips, .answers, .stage',
};

/** The accessibility rules of axe whose result can depend on the width. */
const OF_LAYOUT = [
  ...['scrollable-region-focusable', 'link-in-text-block', 'aria-hidden-focus', 'heading-order', 'region'],
  ...['button-name', 'link-name', 'label', 'select-name', 'empty-table-header', 'td-headers-attr'],
];

/** Opens a view with its answer and all its folded sections. */
async function openWhole(hash: string, viewport = DESKTOP): Promise<void> {
  await open(hash, viewport, hash === '#/ask' ? '[data-says=bound] svg' : undefined);
  await page.evaluate(OPEN_FOLDS);
}

const isNoFunction = (word: string): boolean =>
  !/^(min|max|sup|exp|log|mod|Var|det|diag|pinv|expm|rank|sign|sort|(arc)?(sin|cos|tan)h?)$/.test(word);

describe.skipIf(!browser)('the acceptance criteria of the page', () => {
  it('1. breaks a theorem on the first screen with one press, or by nine keys', async () => {
    await page.setViewportSize(DESKTOP);
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    onTestFinished(() => page.emulateMedia({ reducedMotion: 'reduce' }));
    const hero = page.locator('.hero');
    const verdict = hero.locator('.verdict b');
    for (const part of ['h1', 'svg', '.verdict', 'input[type=range]'])
      expect(await isInView(hero.locator(part).first()), part).toBe(true);
    expect(await verdict.textContent()).toContain('It holds');
    let keys = 1;
    for (; keys < 9; keys++) {
      await page.keyboard.press('Tab');
      if (await page.evaluate<boolean>("document.activeElement.textContent === 'Break it'")) break;
    }
    await page.keyboard.press('Enter');
    expect(keys + 1).toBeLessThanOrEqual(9);
    await soon(() => verdict.textContent()).toBe('Above the bound');
    await soon(() => page.url()).toContain('h=1.9');
    await picture('front-broken');
  });

  it('2. is broken with the thumb on a phone, the verdict in sight while it slides', async () => {
    await open('#/', PHONE);
    const slider = page.locator('.hero input[type=range]');
    const short = page.locator('.hero .short');
    const { x, y, width, height } = (await slider.boundingBox())!;
    expect(await short.textContent()).toContain('It holds');
    await page.mouse.move(x + width * 0.46, y + height / 2);
    await page.mouse.down();
    for (const share of [0.6, 0.75, 0.9]) {
      await page.mouse.move(x + width * share, y + height / 2);
      expect(await isInView(short)).toBe(true);
      expect(await isInView(slider)).toBe(true);
    }
    await soon(() => short.textContent()).toContain('Above the bound');
    await page.mouse.up();
    await picture('front-390');
  });

  it.each([EXACT, SINGLE, 'gd/strongly-convex-distance', 'decentralized/gossip-linear-consensus'])(
    '3. says on the first screen of %s what is claimed, whether it is true and tight, and what breaks it',
    async (id) => {
      await open(`#/theorem/${id}`);
      const answers = page.locator('.answers > div');
      await soon(() => answers.count()).toBe(3);
      for (const part of [page.locator('h1'), page.locator('.claim math').first(), ...(await answers.all())])
        expect(await isInView(part)).toBe(true);
      expect(await answers.allTextContents()).toEqual([
        expect.stringMatching(id === SINGLE ? /^Is it true\?No counterexample found/ : /^Is it true\?Proved/),
        expect.stringMatching(/^Is it tight\?./),
        expect.stringMatching(/^What breaks it\?./),
      ]);
      const said = await page.evaluate<string>("document.querySelector('main').innerText");
      for (const word of ['sensitivity', 'quantifier']) expect(said.toLowerCase()).not.toContain(word);
      await page.locator('.stage svg :is(circle, .cross)').first().waitFor();
      await picture(`theorem-${id.replace('/', '-')}`);
    },
  );

  it('4. sets every formula in the font that it brings, and cuts none off', async () => {
    for (const viewport of [DESKTOP, PHONE]) {
      await openWhole(`#/theorem/${EXACT}`, viewport);
      expect(await page.evaluate(cutOff('main'))).toEqual([]);
    }
    // Browsers tell which fonts they took, also for single signs.
    const session = await page.context().newCDPSession(page);
    await session.send('DOM.enable');
    await session.send('CSS.enable');
    const { root } = await session.send('DOM.getDocument');
    const { nodeIds } = await session.send('DOM.querySelectorAll', {
      nodeId: root.nodeId,
      selector: '.claim math *, .symbols math *',
    });
    const used = new Set<string>();
    for (const nodeId of nodeIds) {
      const { fonts } = await session.send('CSS.getPlatformFontsForNode', { nodeId });
      for (const { familyName, isCustomFont } of fonts) used.add(`${familyName} ${isCustomFont}`);
    }
    expect([...used]).toEqual([expect.stringMatching(/Pagella.* true$/)]);
    await session.detach();
  });

  it('5. distinguishes violated from holding without color', async () => {
    await open('#/');
    const hero = page.locator('.hero');
    const crosses = hero.locator('path.cross');
    expect(await crosses.count()).toBe(0);
    await hero.getByRole('button', { name: 'Break it' }).click();
    await soon(() => crosses.count()).toBeGreaterThan(0);
    expect(await hero.locator('.verdict b').textContent()).toBe('Above the bound');
    expect(await hero.locator('svg').first().textContent()).toContain('above the bound');
    const [ball, ceiling] = await Promise.all(
      ['circle.ball', 'path.bound'].map((selector) => hero.locator(`svg ${selector}`).first().boundingBox()),
    );
    expect(ball!.y + ball!.height / 2).toBeLessThan(ceiling!.y);
  });

  it('6. restores the function, the step size, the horizon, the bound and the search from its address', async () => {
    await open(`#/theorem/${EXACT}`);
    const stage = page.locator('.stage');
    await stage.getByRole('radio', { name: 'f not convex' }).check();
    await soon(() => stage.locator('.verdict b').textContent()).toBe('Above the bound');
    for (const name of ['Step size', 'Steps'])
      await stage.getByRole('slider', { name, exact: true }).press('ArrowLeft');
    const shown = (): Promise<string[]> => stage.locator('output').allTextContents();
    const turned = await shown();
    await soon(() => page.url()).toMatch(/on=drops.*parameters\.h=.*parameters\.T=/);
    // Once with nothing but the address.
    await page.reload();
    await soon(shown).toEqual(turned);
    await soon(() => stage.locator('.chips input:checked + span').textContent()).toBe('f not convex');

    await open('#/');
    await page.getByRole('searchbox').fill('descent');
    await page.keyboard.press('Enter');
    const names = (): Promise<string[]> => page.locator('.theorems .name').allTextContents();
    await soon(names).toContain(HEADLINE);
    await page.getByRole('radio', { name: 'strongly convex or PL' }).check();
    await soon(names).not.toContain(HEADLINE);
    const found = await names();
    for (const id of ['gd/strongly-convex-distance', 'gd/pl-linear']) expect(found).toContain(theorems[id].title);
    await soon(() => page.url()).toMatch(/q=descent.*f=strong/);
    await again();
    await soon(names).toEqual(found);
  });

  it('6. finds theorems by formulas and mistyped names, and the nearest where nothing is found', async () => {
    await open('#/search?q=x');
    const first = page.locator('#find table .name').first();
    await page.getByRole('searchbox').fill('L D^2/(2k)');
    await soon(() => first.textContent()).toBe(HEADLINE);
    // The seed decides which further theorems on this method the page has.
    await page.getByRole('searchbox').fill('hevy ball');
    await soon(() => first.textContent()).toMatch(/^Heavy ball/);
    await page.getByRole('searchbox').fill('xyzzy');
    await soon(() => page.locator('#find [role=status]').textContent()).toContain('The closest are');
    expect(await page.locator('#find table .name').count()).toBe(3);
  });

  it('7. moves nothing but its figure while a slider moves', async () => {
    await open('#/');
    const others = 'h1, h2, .hero :is(.verdict, .pull, button, .figure)';
    const steps = Array.from({ length: 20 }, (_, i) => 0.5 + i * 0.08);
    expect(await page.evaluate(movedBy('.hero input[type=range]', others, steps))).toEqual([]);
  });

  it('9. prints with claim, symbols, answers and figure on page one', async () => {
    // A4 without its margins, at 96 dots an inch.
    const width = 688;
    const height = 1017;
    await open(`#/theorem/${EXACT}`, { width, height });
    await page.locator('.stage svg').waitFor();
    await page.emulateMedia({ media: 'print', colorScheme: 'light' });
    await page.evaluate("dispatchEvent(new Event('beforeprint'))");
    for (const part of ['.claim .formula', '.symbols', '.answers', '.rates .curves > svg'])
      await soon(() => isInView(page.locator(part).first()), part).toBe(true);
    expect(await page.locator('details:not([open])').count()).toBe(0);
    // That Lean checked it is a piece of a sentence, on paper too.
    for (const part of ['button:not(.lean)', 'input', 'nav'])
      for (const element of await page.locator(`main ${part}:visible, .mast ${part}:visible`).all())
        expect(await element.evaluate((node) => (node as unknown as { outerHTML: string }).outerHTML)).toBe('');
    await picture('print');
    await page.evaluate("dispatchEvent(new Event('afterprint'))");
  });

  it.each(oneIn(4, VIEWS))(
    '10. satisfies axe at %s in light, in dark and on a phone, and breaks no word at twice the text size',
    async (hash) => {
      await openWhole(hash);
      if (await page.evaluate("typeof axe === 'undefined'")) await page.evaluate(axe.source);
      const expectSound = async (how: string, runOnly?: readonly string[]): Promise<void> => {
        const faults = await page.evaluate<string[]>(`axe
        .run(${JSON.stringify(DIFFERS[hash] ?? 'html')}, ${JSON.stringify({ resultTypes: ['violations'], runOnly })})
        .then(({ violations }) => violations.map(({ id, nodes }) => id + ': ' + nodes.map(({ html }) => html).join(' ')))`);
        expect(faults.join('\n'), how).toBe('');
        expect(await page.evaluate(IS_WIDE), how).toBe(false);
        await picture(`${how}${hash.replaceAll(/\W+/g, '-')}`);
      };
      await expectSound('light');
      expect(await page.locator('h1').count()).toBe(1);
      await page.emulateMedia({ colorScheme: 'dark' });
      await expectSound('dark', ['color-contrast']);
      await page.setViewportSize(PHONE);
      await page.evaluate(OPEN_FOLDS);
      await expectSound('phone', OF_LAYOUT);
      expect(await page.evaluate(cutOff('main'))).toEqual([]);

      const session = await page.context().newCDPSession(page);
      const setText = (standard: number) => session.send('Page.setFontSizes', { fontSizes: { standard } });
      onTestFinished(() => setText(16).then(() => session.detach()));
      await setText(32);
      for (const viewport of [DESKTOP, PHONE]) {
        await page.setViewportSize(viewport);
        await page.evaluate(OPEN_FOLDS);
        expect(await page.evaluate('getComputedStyle(document.body).fontSize')).toBe('34px');
        expect(await page.evaluate(BROKEN_WORDS), `${viewport.width}`).toEqual([]);
        expect(await page.evaluate(IS_WIDE), `${viewport.width}`).toBe(false);
      }
    },
  );
});

describe.skipIf(!browser)('a theorem', () => {
  it('is above its bound when an assumption is dropped', async () => {
    await open(`#/theorem/${EXACT}`);
    await page.getByRole('button', { name: 'convex', exact: true }).click();
    await soon(() => page.locator('.stage .verdict b').textContent()).toBe('Above the bound');
    await soon(() => page.url()).toContain('on=drops');
  });

  it('opens on its true claim, and shows its known false claim in a labeled box', async () => {
    await open(`#/theorem/${ERRATUM}`);
    const answers = page.locator('.answers > div');
    await soon(() => answers.count()).toBe(3);
    expect(await answers.first().textContent()).toMatch(/^Is it true\?No counterexample found/);
    expect(await page.locator('.claim s').count()).toBe(0);
    await page.locator('.false-claim', { hasText: 'Known false claim' }).getByRole('button').first().click();
    await soon(() => page.locator('.claim s').count()).toBe(1);
    expect(await answers.allTextContents()).toEqual([
      expect.stringMatching(/^Is the crossed-out claim true\?No/),
      expect.stringMatching(/^What is true\?./),
      expect.stringMatching(/^Who refuted it\?Lessard, Recht, Packard 2016/),
    ]);
    expect(await page.locator('.claim').textContent()).toMatch(
      /^Known false claim: “The heavy ball has its accelerated rate.*” \(folklore\)/,
    );
    await soon(() => page.locator('.stage .verdict b').textContent()).toBe('Violated');
    await picture('theorem-false');
  });
});

describe.skipIf(!browser)('the page of a theorem', () => {
  it.each([EXACT, NOISY, 'gd/strongly-convex-distance', ERRATUM])(
    'has on the first screen of %s the method, every assumption, the bound and a source',
    async (id) => {
      await open(`#/theorem/${id}`, TALL);
      await page.locator('.credit').waitFor();
      const statement = page.locator('.claim').first();
      expect(await statement.textContent()).toMatch(/^Let .*smooth.* run for .*k\+1.*Then/s);
      for (const part of ['.sentence', '.claim .formula', '.credit'])
        expect(await isInView(page.locator(part).first()), part).toBe(true);
      expect(await page.locator('.credit').textContent()).toMatch(/\d{4}.*Cite it/);
    },
  );

  it('shows random theorems with symbols instead of words, and a described figure', async () => {
    const ids = DRAWN.slice(0, byTier({ gate: 12, robustness: 40 }));
    await open('#/false', TALL);
    const screens = await page.evaluate<FirstScreen[]>(firstScreens(ids));
    expect(screens).toHaveLength(ids.length);
    for (const { id, sentence, source, statementEnds, description: words, figureName } of screens) {
      const { method, assumptions, claims } = theorems[id];
      expect(sentence, id).toMatch(assumptions.length > 0 ? /Let / : /Then|^Given /);
      if (method) expect(sentence, id).toMatch(/([Rr]un |follow|Take any points).*Then/s);
      expect(source, id).toMatch(/\w.*\. Cite it/);
      expect(statementEnds, id).toBeLessThanOrEqual(TALL.height);
      expect(words.filter(isNoFunction), id).toEqual([]);
      if (claims.every(({ is }) => is !== '<=>')) expect(figureName, id).toMatch(/The value is .*\d.*, the bound .*\d/);
    }
  });

  it('cuts no formula off on a phone', async () => {
    await open('#/false', PHONE);
    const screens = await page.evaluate<FirstScreen[]>(
      firstScreens([...new Set([...DRAWN.slice(0, 12), ...IDS, ADAM, LONG_ID])]),
    );
    expect(screens.filter(({ cutOff, isWide }) => cutOff.length > 0 || isWide)).toEqual([]);
  });

  it('breaks the longest formulas into lines on a phone without losing symbols, and joins them on a wide screen', async () => {
    const letters = async (): Promise<string> =>
      (await page.locator('main math').allTextContents()).join('').replaceAll(/[^\p{L}\d]/gu, '');
    await openWhole(`#/theorem/${ADAM}`, PHONE);
    expect(await page.evaluate(cutOff('main'))).toEqual([]);
    expect(await page.locator('.cut > math + math').count(), 'pieces that Firefox keeps on one line').toBe(0);
    const pieces = await page.locator('main math').count();
    const narrow = await letters();
    await page.setViewportSize(DESKTOP);
    await soon(() => page.locator('main math').count()).toBeLessThan(pieces);
    expect(await letters()).toBe(narrow);
  });

  it('opens a refuted claim with a cross beyond its bound', async () => {
    await open('#/false');
    expect(REFUTED).toContain('adam/regret-as-printed');
    for (const id of oneIn(4, REFUTED)) {
      const claim = theorems[id].claims.findIndex(({ expected }) => expected === 'violated');
      await open(`#/theorem/${id}?claim=${claim}`);
      await page.locator('.stage svg .cross').first().waitFor();
    }
  });

  it('has words as one name each for a screen reader', async () => {
    await openWhole(`#/theorem/${NOISY}`);
    const spoken = await page.locator('main').ariaSnapshot();
    expect(spoken).toContain('noise floor');
    expect(await page.locator('main mi').allTextContents()).toContain('max');
    expect(await page.locator('main').innerHTML()).not.toMatch(/(<mi mathvariant="normal">[a-z]<\/mi>){2}/i);
  });

  it('drops an assumption by mouse or keyboard, highlights the change, and restores it', async () => {
    await open(`#/theorem/${NOISY}`);
    const piece = page.getByRole('button', { name: /the PL inequality/ });
    const colours = (): Promise<string[]> =>
      page.evaluate(
        `[...document.querySelectorAll('.claim .term:first-child math, .argument .line math')].map((element) => getComputedStyle(element).color)`,
      );
    const before = await colours();
    expect(before).toEqual(Array(5).fill(before[0]));
    const expectStruck = async (isStruck: boolean): Promise<void> => {
      expect(await piece.getAttribute('aria-pressed')).toBe(String(!isStruck));
      // The theorem has several claims, so the formula turns orange only once the run has refuted this one.
      await soon(async () => (await colours()).map((colour) => colour !== before[0])).toEqual([
        isStruck,
        false,
        false,
        isStruck,
        false,
      ]);
      expect(await page.locator('.argument .fails .by').allTextContents()).toEqual(
        isStruck ? [expect.stringMatching(/^fails: the PL inequality/)] : [],
      );
      expect((await page.locator('.answers').textContent())!.includes('Not without this assumption')).toBe(isStruck);
    };
    await piece.click();
    await expectStruck(true);
    await soon(() => page.locator('.stage .verdict').textContent()).toMatch(/^Above the boundThe mean reaches/);
    await picture('theorem-without');
    await piece.click();
    await expectStruck(false);
    await page.keyboard.press('Space');
    await expectStruck(true);
    await page.keyboard.press('Enter');
    await expectStruck(false);
  });

  it('shows its proof, and a Lean file only if Lean accepted it', async () => {
    await open(`#/theorem/${EXACT}`);
    expect(await page.locator('.argument .by').allTextContents()).toEqual([
      'the interpolation inequality',
      expect.stringMatching(/^holds for every .*, by induction$/),
    ]);
    const mark = page.getByRole('button', { name: 'checked by Lean' });
    const [saved] = await Promise.all([page.waitForEvent('download'), mark.click()]);
    const written = join(folder, 'written.lean');
    vi.stubEnv('BOUNDLAB_LEAN', 'none');
    onTestFinished(() => void vi.unstubAllEnvs());
    await boundlab(['prove', EXACT, '--claim-index', '0', '--lean', written, '--standalone', '--quiet']);
    expect(withChecksumLine(readFileSync(await saved.path(), 'utf8'), 'lean')).toBe(readFileSync(written, 'utf8'));
    await open(`#/theorem/${SINGLE}`);
    expect(await page.locator('main').textContent()).not.toContain('Lean');
  });

  it('shows a setting and an idea, marked as unchecked, if it has neither a method nor a proof', async () => {
    await open(`#/theorem/${SINGLE}`);
    expect(await page.locator('.sentence').textContent()).toMatch(/^Let each entry .* Then$/);
    expect(await page.locator('.idea li').count()).toBe(3);
    expect(await page.getByRole('region', { name: 'Why' }).textContent()).toContain('No machine has checked it');
  });

  it('copies the LaTeX of what it shows', async () => {
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await open(`#/theorem/${NOISY}`);
    await page.getByRole('button', { name: 'Cite it' }).click();
    await page.getByRole('button', { name: 'Copy only the formula' }).click();
    const shown = (await page.locator('.claim .formula math').allTextContents()).join('');
    await soon(async () =>
      mathml(await page.evaluate('navigator.clipboard.readText()')).replaceAll(/<[^>]*>/g, ''),
    ).toBe(shown);
  });

  it('exports the theorem as LaTeX', async () => {
    await open(`#/theorem/${EXACT}`);
    await page.getByRole('button', { name: 'Cite it' }).click();
    expect(await page.locator('.credit pre').textContent()).toMatch(
      /^% Gradient descent.*\\begin\{theorem\}\[\{Drori, .*\\\[ f\(x_k\) - f\^\\star \\le \\frac\{L D\^\{2\}\}\{4 k h \+ 2\} \\\]/s,
    );
  });
});

describe.skipIf(!browser)('the search field', () => {
  it('is reached by / from every page, and Enter finds theorems', async () => {
    const views = ['#/', `#/theorem/${EXACT}`, '#/break', '#/false'];
    for (const [i, [typed, id]] of Object.entries(QUERIES).entries()) {
      await open(views[i % views.length]);
      await page.keyboard.press('/');
      await page.keyboard.insertText(typed);
      await page.keyboard.press('Enter');
      await page.locator('.search-page #find[aria-busy=false]').waitFor();
      const found = await page.evaluate<string[]>(
        "[...document.querySelectorAll('.theorems .name')].map(({ hash }) => hash.split('?')[0])",
      );
      expect(found.slice(0, 3), typed).toContain(`#/theorem/${id}`);
    }
  });

  it('keeps the focus while a view is loading', async () => {
    await open('#/break');
    await page.keyboard.press('/');
    await open('#/false');
    await soon(() => page.title()).toContain('Known false claims');
    expect(await page.evaluate('document.activeElement.type')).toBe('search');
    await page.getByRole('searchbox').blur();
  });

  it('lists results with symbols instead of words, and restores its scroll position', async () => {
    await open('#/search?q=gradient');
    expect((await page.evaluate<string[]>(wordsIn('.theorems'))).filter(isNoFunction)).toEqual([]);
    const link = page.locator('.theorems .name').last();
    await link.scrollIntoViewIfNeeded();
    const top = (await link.boundingBox())!.y;
    expect(await page.evaluate('scrollY')).toBeGreaterThan(DESKTOP.height);
    await link.click();
    await page.locator('.claim').first().waitFor();
    await soon(() => page.evaluate('scrollY')).toBe(0);
    await page.goBack();
    await soon(async () => Math.abs((await link.boundingBox())!.y - top)).toBeLessThan(5);
  });

  const summary = (text: string) => soon(() => page.locator('.result-of h2').textContent()).toBe(text);
  const formula = async (): Promise<string> => (await page.locator('.inferred').textContent())!;

  it('replaces ? by the tight bound, and corrects a loose or false bound', async () => {
    await open('#/ask');
    await summary('Tight bound');
    expect(await formula()).toContain('LD24k+2');
    const field = page.getByLabel('Claim');
    const infer = (): Promise<void> =>
      page.getByRole('button', { name: 'Infer the tight bound' }).click({ timeout: 120_000 });
    const ask = (claim: string): Promise<void> => field.fill(claim).then(infer);
    await page.getByLabel('Quick').check();
    await ask('f(x) - f* <= L*D^2/(2*k)');
    await summary('No counterexample found, but not tight');
    await ask('f(x) - f* <= L*D^2/(k + 1)^2');
    await summary('It is false');
    expect(await page.locator('.result-of').textContent()).toContain('After 3 steps');
    await picture('ask-false');
    await page.getByRole('button', { name: 'Use this' }).click();
    await infer();
    await summary('Matches the worst case');
    await soon(() => page.url()).toContain('4*k');
    const typed = await field.inputValue();
    await again();
    expect(await field.inputValue()).toBe(typed);
    await infer();
    await summary('Matches the worst case');
  });

  it('is linked from the first page, and shows the function that attains its answer', async () => {
    await open('#/');
    await page.getByRole('link', { name: 'Check your bound' }).click();
    await summary('Tight bound');
    expect(await page.locator('.result-of svg .curve').count()).toBe(1);
    // No Lean has run: the point is open.
    await soon(() => page.locator('.evidence .is-inconclusive').textContent()).toContain('Lean');
  });

  it('shows the best step size with its bound', async () => {
    await open('#/ask');
    await page.getByRole('button', { name: 'Which step is best?' }).click();
    await soon(() => page.locator('.inferred').textContent()).toMatch(/η=2(μ\+L|L\+μ)/);
    expect(await formula()).toContain('L−μ');
  });

  it('gives the same answer for LaTeX, and shows the gain of momentum', async () => {
    const query = new URLSearchParams({
      assumes: 'convex',
      method: String.raw`x_{k+1} = x_k - \frac{1}{L}\nabla f(x_k)`,
      claim: String.raw`f(x_k) - f^\star \le ?`,
    });
    await open(`#/ask?${query}`);
    await summary('Tight bound');
    expect(await formula()).toContain('LD24k+2');
    await page.getByRole('button', { name: 'With momentum?' }).click();
    await soon(formula).toContain('2LD2k2+5k+6');
  });
});

describe.skipIf(!browser)('false claims', () => {
  it('are called published only if they have a source', async () => {
    await open('#/false');
    const list = (name: string) => page.getByRole('region', { name }).textContent();
    expect(await list('Slips')).toContain('A claim of Mukkamala, Hein 2017, Theorem 2.1');
    // A typeset formula has no spaces in its text.
    const summary = mathText(theorems[ERRATUM].summary!).replaceAll(' ', '');
    expect((await list('Common beliefs'))!.replaceAll(' ', '')).toContain(summary);
  });
});

describe.skipIf(!browser)('links from other versions', () => {
  it.each([
    ['#/theorem/gd/convex-last-iterate', 'This theorem is not here'],
    [`#/theorem/${EXACT}?on=gone&claim=77&seed=x&parameters.gone=1`, HEADLINE],
    ['#/gone/for/ever?h=x&f=gone', 'Break a theorem'],
  ])('%s leads to "%s"', async (hash, title) => {
    await open(hash, DESKTOP, 'h1');
    await soon(() => page.locator('h1').textContent()).toBe(title);
    if (hash.startsWith('#/theorem/gd/convex-last-iterate') && !hash.includes('?'))
      expect(await page.locator(`a[href="#/theorem/${EXACT}"]`).count()).toBeGreaterThan(0);
    if (title === HEADLINE) await soon(() => page.locator('.stage .verdict b').textContent()).not.toBe('');
  });
});

describe.skipIf(!browser)('without scripts', () => {
  let plain: Page;
  beforeAll(async () => {
    plain = await browser!.newPage({ javaScriptEnabled: false });
  });

  it('the page lists every theorem with its bound', async () => {
    await plain.goto(address);
    expect(await plain.locator('h1').textContent()).toBe('Theorems of optimization, tested');
    expect(await plain.locator('li').count()).toBe(SHOWN.length);
    expect(await plain.locator('li code').first().isVisible()).toBe(true);
  });

  it('the site is readable, and loads the engine once if scripts are enabled', async () => {
    const asked: string[] = [];
    const server = createServer((request, response) => {
      const path = new URL(request.url!, 'http://localhost').pathname.replace(/\/$/, '/index.html');
      asked.push(path);
      const type = { html: 'text/html', css: 'text/css', js: 'text/javascript', json: 'application/json' }[
        path.split('.').at(-1)!
      ];
      if (!type || !existsSync(join(site, path))) response.writeHead(404).end();
      else response.writeHead(200, { 'content-type': type }).end(readFileSync(join(site, path)));
    });
    await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
    const root = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
    const live = await browser!.newContext({ reducedMotion: 'reduce' });
    onTestFinished(async () => {
      await live.close();
      server.close();
    });
    await plain.goto(root);
    await plain.locator(`a[href$="${EXACT}.html"]`).click();
    expect(await plain.locator('h1').textContent()).toBe(HEADLINE);
    expect(await plain.locator('main').textContent()).toContain('f not convex');
    expect(await plain.locator('meta[name=description]').getAttribute('content')).toContain('Proved.');

    const page = await live.newPage();
    await page.goto(`${root}theorem/${EXACT}.html`);
    const verdict = page.locator('.stage .verdict b');
    await page.locator('.switch').first().click();
    await soon(() => verdict.textContent()).toBe('Above the bound');
    await page.evaluate(`location.hash = '#/theorem/gd/strongly-convex-distance?parameters.T=7'`);
    await soon(() => page.locator('.stage output').allTextContents()).toContain('T = 7');
    expect(asked.filter((path) => path === '/engine.js')).toHaveLength(1);
  });
});
