/** Renders figures as PNG or SVG images with Plotly in a headless Chromium. */

import type { Page } from 'playwright-core';
import { startChromium } from '../api/node/browser.js';
import { plotlyScript } from '../api/node/plotly.js';
import type { Figure } from '../plots/index.js';

export type ImageFormat = 'png' | 'svg';

/** The size of an image in CSS pixels. A PNG has twice this resolution. */
export interface ImageSize {
  readonly width: number;
  readonly height: number;
}

const DEFAULT_SIZE: ImageSize = { width: 900, height: 540 };

/** A running browser that can render many figures. */
export interface ImageRenderer {
  /** Returns the bytes of an image. On one machine they depend only on the arguments. */
  imageOf(figure: Figure, format: ImageFormat, size?: Partial<ImageSize>): Promise<Uint8Array>;
  close(): Promise<void>;
}

/**
 * Starts a browser and loads Plotly into it.
 *
 * @throws {@link BrowserError} if there is no Chromium.
 */
export async function openRenderer(purpose: string): Promise<ImageRenderer> {
  const browser = await startChromium(purpose);
  try {
    const page = await browser.newPage();
    await page.addScriptTag({ content: plotlyScript() });
    return {
      imageOf: (figure, format, size) => renderOnPage(page, figure, format, size),
      close: () => browser.close(),
    };
  } catch (error) {
    await browser.close();
    throw error;
  }
}

/**
 * Renders one figure, and returns the bytes of the image.
 *
 * @throws {@link BrowserError} if there is no Chromium.
 */
export async function imageOf(figure: Figure, format: ImageFormat, size?: Partial<ImageSize>): Promise<Uint8Array> {
  const renderer = await openRenderer(`a picture as ${format.toUpperCase()}`);
  try {
    return await renderer.imageOf(figure, format, size);
  } finally {
    await renderer.close();
  }
}

async function renderOnPage(
  page: Page,
  figure: Figure,
  format: ImageFormat,
  size: Partial<ImageSize> = {},
): Promise<Uint8Array> {
  const { width, height } = { ...DEFAULT_SIZE, height: figure.layout.height ?? DEFAULT_SIZE.height, ...size };
  const options = { format, width, height, scale: format === 'png' ? 2 : 1 };
  const url = await page.evaluate<string>(
    `(${reseed})(${seedOf([figure, options])}), Plotly.toImage(${JSON.stringify(figure)}, ${JSON.stringify(options)})`,
  );
  const [head, body] = [url.slice(0, url.indexOf(',')), url.slice(url.indexOf(',') + 1)];
  return head.endsWith(';base64') ? Buffer.from(body, 'base64') : Buffer.from(decodeURIComponent(body));
}

/**
 * Plotly generates the ids within an SVG with Math.random. Seeding it from the figure makes them reproducible, and
 * still different between the figures of one page.
 */
const reseed = `(seed) => {
  Math.random = () => {
    seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0;
    return seed / 2 ** 32;
  };
}`;

/** Computes the 32-bit FNV-1a hash of the JSON. "<" is escaped so that the ids in committed images stay the same. */
function seedOf(content: unknown): number {
  const text = JSON.stringify(content).replaceAll('<', '\\u003c');
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash >>> 0;
}
