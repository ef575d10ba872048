/** Converts SVG images to PNG with resvg, which is an optional dependency because it contains native code. */

import { createRequire } from 'node:module';
import { BoundlabError } from '../common/errors.ts';

/** Pixels of a PNG per CSS pixel. */
const RESOLUTION = 2;
/** Most Linux systems have none of the fonts that the figures name, and resvg would then take an arbitrary one. */
const FONT = { defaultFontFamily: 'DejaVu Sans' };
/** Has text and nothing else, so it is blank if no font is found. */
const FONT_SAMPLE = '<svg xmlns="http://www.w3.org/2000/svg" width="20" height="20"><text y="15">x</text></svg>';

/**
 * Renders an SVG image as PNG, with the fonts of the system.
 *
 * @throws {@link BoundlabError} if resvg is not installed, or if the system has no font.
 */
export function toPng(svg: string): Uint8Array {
  const { Resvg } = loadResvg();
  // Without a font, resvg silently omits all text.
  if (new Resvg(FONT_SAMPLE).render().pixels.every((channel) => channel === 0))
    throw new BoundlabError({
      where: 'PNG output',
      problem: 'no font is installed for the labels',
      advice: 'Install one (Debian: apt install fontconfig fonts-dejavu-core), or use SVG.',
    });
  return new Resvg(svg, { font: FONT, fitTo: { mode: 'zoom', value: RESOLUTION } }).render().asPng();
}

function loadResvg(): typeof import('@resvg/resvg-js') {
  try {
    return createRequire(import.meta.url)('@resvg/resvg-js');
  } catch {
    throw new BoundlabError({
      where: 'PNG output',
      problem: 'cannot load the optional package @resvg/resvg-js',
      advice: 'Run `npm install @resvg/resvg-js`, or use SVG.',
    });
  }
}
