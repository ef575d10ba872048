/** Finds and starts a headless Chromium, for the tests and benchmarks of the page. */

import { accessSync, constants, statSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { type Browser, chromium } from 'playwright-core';

const NAMES = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'chrome'];
/** The popups of the address bar take a second to start, and a headless browser never shows them. */
const WITHOUT_ADDRESS_BAR = '--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup';

/** Starts an installed Chromium without a window. */
export function startChromium(): Promise<Browser> {
  const executablePath = chromiumPath();
  if (!executablePath) throw new Error('Install Chromium (Debian: apt install chromium), or set CHROME_PATH.');
  return chromium.launch({ executablePath, args: [WITHOUT_ADDRESS_BAR] });
}

/** Tests whether Chromium is installed. If it is not, prints which tests are skipped. */
export function hasChromium(skipped: string): boolean {
  if (chromiumPath() !== undefined) return true;
  console.log(`${skipped}: skipped, no Chromium is installed (Debian: apt install chromium)`);
  return false;
}

/**
 * Returns the path in CHROME_PATH or CHROMIUM, even if it does not exist, and otherwise the first Chromium on the PATH.
 */
function chromiumPath(): string | undefined {
  const { CHROME_PATH, CHROMIUM, PATH = '' } = process.env;
  const configured = CHROME_PATH || CHROMIUM;
  if (configured) return configured;
  const candidates = PATH.split(delimiter).flatMap((folder) => NAMES.map((name) => join(folder, name)));
  return candidates.find(isExecutable);
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
