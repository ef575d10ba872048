/** Checks theorems in the page, in a real browser, and compares the results with those of the command line. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Command } from 'commander';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { FIELDS, type TheoremForm } from '../../src/web/session/askProtocol.ts';
import { boundlab, writeText } from '../cli/boundlab.ts';
import { PAGES, splitWords, withoutLongSearch } from '../cli/examples.ts';
import { hasChromium, startChromium } from '../support/browser.ts';
import { library } from '../support/library.ts';
import { oneIn } from '../support/tiers.ts';

const DOCUMENTED = [
  ...new Set(PAGES.flatMap((text) => text.match(/(?<=^(\$ )?(npx )?boundlab check ).* --claim .*/gm) ?? [])),
];
/** The form takes a method, and not the id of a theorem. */
const COMMANDS = DOCUMENTED.filter((command) => !Object.hasOwn(library.theorems, splitWords(command)[0]));

/** Distributes the arguments of a command over the fields. It throws if a flag has no counterpart in the page. */
function formOf(command: string): TheoremForm {
  const parser = new Command().exitOverride().argument('[method]');
  for (const flag of ['--assume <texts...>', '--where <texts...>', '--claim <text>', '--quick']) parser.option(flag);
  const { assume = [], where = [], claim, quick } = parser.parse(splitWords(command), { from: 'user' }).opts();
  return { assumes: assume.join('\n'), method: parser.args[0] ?? '', where: where.join('\n'), claim, quick };
}

const DESCENT = { assumes: 'convex', method: 'x+ = x - ∇f(x)/L', where: '' };
const FALSE_CLAIM = 'f(x) - f* <= L*D^2/(5*k + 2)';

const browser = hasChromium('check in a browser') ? await startChromium() : undefined;
const folder = mkdtempSync(join(tmpdir(), 'boundlab-page-'));
const address = pathToFileURL(join(folder, 'handbook.html')).href;
const pageErrors: string[] = [];
let page: Page;

beforeAll(async () => {
  if (!browser) return;
  const spec = { assumes: ['convex', 'smooth(L)', 'minimizer'], method: DESCENT.method, claim: FALSE_CLAIM };
  const source = `import { theorem } from 'boundlab';\nexport default theorem(${JSON.stringify(spec)});`;
  const ended = await boundlab(['report', writeText(folder, 'mine.ts', source), '--quiet'], folder);
  expect(ended).toMatchObject({ status: 1, stderr: '' });
  page = await browser.newPage();
  page.setDefaultTimeout(240_000);
  page.on('pageerror', (error) => pageErrors.push(error.message));
});

afterEach(() => expect(pageErrors.splice(0)).toEqual([]));

afterAll(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true, force: true });
});

/** The claim is entered last, so that no check starts on half a theorem. */
async function enter(form: TheoremForm): Promise<void> {
  await page.goto(`${address}#/ask?assumes=convex`);
  await page.getByLabel('Claim').fill('');
  await page.getByLabel('Quick').setChecked(form.quick ?? false);
  for (const field of FIELDS) await page.locator(`#field-${field}`).fill(form[field]);
}

const textOf = (selector: string): Promise<string | null> => page.locator(selector).textContent();
/** Looks in every frame, since a check can end between two looks of a locator. */
const progressShown = () =>
  page.evaluate(`new Promise(function look(done) {
    if (document.querySelector('.progress .step:not(:empty)')) done();
    else requestAnimationFrame(() => look(done));
  })`);
const verdict = (): Promise<string | null> => textOf('.checked h2, .form-error');

it('finds ten inline examples of check in the documentation, three of them stochastic', () => {
  expect(new Set(COMMANDS.map((command) => command.replace(' --quick', ''))).size).toBeGreaterThanOrEqual(10);
  expect(COMMANDS.filter((command) => /\bE\b/.test(formOf(command).claim)).length).toBeGreaterThanOrEqual(3);
});

describe.skipIf(!browser)('check in the page', { timeout: 300_000 }, () => {
  it.each(oneIn(8, COMMANDS))('gives the verdict of boundlab check %s', async (documented) => {
    const command = withoutLongSearch(`check ${documented}`).slice('check '.length);
    await enter(formOf(command));
    const { stdout } = await boundlab(['check', ...splitWords(command), '--quiet'], folder);
    expect(await verdict()).toBe(stdout.split('  ')[0]);
  });

  it('shows its progress, stops its worker, and runs again', async () => {
    await enter({ ...DESCENT, claim: 'f(x) - f* = O(L*D^2/k^2)' });
    await progressShown();
    const closed = Promise.race(page.workers().map((worker) => new Promise((done) => worker.once('close', done))));
    await page.getByRole('button', { name: 'Stop' }).dispatchEvent('click');
    await closed;
    expect(await page.locator('.checked').count()).toBe(0);
    await page.getByRole('button', { name: 'Run again' }).click();
    expect(await verdict()).toBe('GROWS');
  });

  it('answers only the new claim if the text is replaced during a run', async () => {
    await enter({ ...DESCENT, claim: 'f(x) - f* = O(L*D^2/k)' });
    await progressShown();
    for (const claim of ['', 'some words', FALSE_CLAIM]) await page.getByLabel('Claim').fill(claim);
    expect(await textOf('.checked h2')).toBe('VIOLATED');
    expect(await textOf('.read .formula')).toContain('5k+2');
    expect(await textOf('.read .defaults')).toContain('minimizer');
  });

  it('shows the message and the hint of the command line below the field, and marks the place', async () => {
    const claim = 'f(x) - f* <= sqr(k, 2)';
    await enter({ ...DESCENT, claim });
    const { stderr } = await boundlab(['check', DESCENT.method, '--assume', 'convex', '--claim', claim], folder);
    for (const part of ['.problem', '.advice'])
      expect(stderr.toLowerCase()).toContain((await textOf(`#error-claim ${part}`))!.toLowerCase());
    expect(await textOf('#error-claim mark')).toMatch(/^sqr/);
  });

  it('shows each independent error below its own field', async () => {
    await enter({ ...DESCENT, where: 'c <= 1/(L', claim: 'gap <= Dleta' });
    // The errors of the text before stay until the new ones arrive.
    await page.locator('#error-claim mark', { hasText: 'Dleta' }).waitFor();
    expect(await textOf('#error-where .problem')).toContain('close the bracket');
  });

  it("does not call a user's violated theorem tight, and reruns it", async () => {
    await page.goto(`${address}#/theorem/mine`);
    // The precomputed figure has the number 0.
    await page.locator('.stage[data-answer]:not([data-answer="0"])').waitFor();
    expect(await textOf('.answers')).toContain('Is it true?No');
    expect(await textOf('main')).not.toContain('Attained');
  });
});
