import { accessSync, constants, statSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import type { Browser } from 'playwright-core';
import { BoundlabError } from '../../common/errors.js';

/** No Chromium is installed, or it does not start. */
export class BrowserError extends BoundlabError {}

const NAMES = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'chrome'];
/** Its suggestions are pages of their own, which take a second to start and which nobody sees. */
const WITHOUT_ADDRESS_BAR = '--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup';

/**
 * Starts an installed Chromium without a window.
 *
 * @throws BrowserError where there is none, or it does not start
 */
export async function startChromium(purpose: string): Promise<Browser> {
  const { chromium } = await driver(purpose);
  const executablePath = chromiumPath();
  if (executablePath === undefined)
    throw new BrowserError({
      where: purpose,
      problem: `this needs Chromium or Chrome, but none of ${NAMES.join(', ')} is on the path`,
      advice: 'Install one (Debian: apt install chromium), or set CHROME_PATH. HTML output needs no browser.',
    });
  try {
    return await chromium.launch({ executablePath, args: [WITHOUT_ADDRESS_BAR] });
  } catch (error) {
    throw new BrowserError({
      where: executablePath,
      problem: `Chromium did not start: ${(error as Error).message.split('\n')[0]}`,
    });
  }
}

/** What drives the browser: only pictures need it, so an installation of boundlab does not bring it. */
async function driver(purpose: string): Promise<typeof import('playwright-core')> {
  try {
    return await import('playwright-core');
  } catch {
    throw new BrowserError({
      where: purpose,
      problem: 'this needs the package playwright-core, which is not installed',
      advice: 'Run `npm install playwright-core`. HTML output does not need it.',
    });
  }
}

/** The Chromium that CHROME_PATH or CHROMIUM names, whether it is there or not; else the first on the path. */
export function chromiumPath(): string | undefined {
  const { CHROME_PATH, CHROMIUM, PATH = '' } = process.env;
  const named = CHROME_PATH || CHROMIUM;
  if (named) return named;
  const places = PATH.split(delimiter).flatMap((folder) => NAMES.map((name) => join(folder, name)));
  return places.find(isExecutable);
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
