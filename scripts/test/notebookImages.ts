/**
 * Converts the figures of a notebook to small PNG images. Jupyter hides SVG in a notebook that it does not trust, such
 * as any in a new clone, and Plotly's JSON would take thousands of lines.
 */
import { createHash } from 'node:crypto';
import { crc32, deflateSync } from 'node:zlib';
import { type RenderedImage, Resvg } from '@resvg/resvg-js';
import type { Output } from './notebookFormat.ts';

/** Pixels of the image per CSS pixel. */
const RESOLUTION = 1.5;
const COLORS = 256;
const SIGNATURE = Buffer.from('89504e470d0a1a0a', 'hex');
/** In the header of a PNG: 8 bits per pixel, which index a palette, and the default methods. */
const INDEXED = [8, 3, 0, 0, 0];

/** Returns an output of a cell with a PNG in place of all forms of its figure. */
export function withStoredImage(output: Output): Output {
  const svg = output.data?.['image/svg+xml'];
  if (!svg) return output;
  const markup = [svg].flat().join('');
  const image = new Resvg(markup, {
    background: 'white',
    font: { defaultFontFamily: 'DejaVu Sans' },
    fitTo: { mode: 'zoom', value: RESOLUTION },
  }).render();
  return {
    ...output,
    data: { 'image/png': indexedPng(image).toString('base64') },
    metadata: {
      'image/png': { width: Math.round(image.width / RESOLUTION) },
      // The pixels depend on the fonts of the machine, so a test compares this to find an outdated image.
      svgHash: createHash('sha256').update(markup).digest('hex').slice(0, 16),
    },
  };
}

const channels = (color: number): number[] => [color >> 16, (color >> 8) & 255, color & 255];

/** Encodes an image with its most frequent colors, which takes less than half of the bytes of true color. */
function indexedPng({ width, height, pixels }: RenderedImage): Buffer {
  const colors = Uint32Array.from({ length: width * height }, (_, i) => pixels.readUIntBE(4 * i, 3));
  const counts = new Map();
  for (const color of colors) counts.set(color, (counts.get(color) ?? 0) + 1);
  const frequent = [...counts.keys()].sort((a, b) => counts.get(b) - counts.get(a));
  const palette = frequent.slice(0, COLORS).map(channels);
  const indices = new Map(frequent.map((color) => [color, nearest(palette, channels(color))]));
  // Each row starts with the byte 0, for no filter.
  const rows = Buffer.alloc((width + 1) * height);
  for (const [i, color] of colors.entries()) rows[i + Math.floor(i / width) + 1] = indices.get(color)!;
  return Buffer.concat([
    SIGNATURE,
    chunk('IHDR', Buffer.concat([uint32(width), uint32(height), Buffer.from(INDEXED)])),
    chunk('PLTE', Buffer.from(palette.flat())),
    chunk('IDAT', deflateSync(rows, { level: 9 })),
    chunk('IEND', Buffer.alloc(0)),
  ]);
}

function nearest(palette: readonly number[][], [red, green, blue]: number[]): number {
  const distances = palette.map(([r, g, b]) => Math.hypot(r - red, g - green, b - blue));
  return distances.indexOf(distances.reduce((a, b) => Math.min(a, b)));
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}

function chunk(type: string, content: Buffer): Buffer {
  const typed = Buffer.concat([Buffer.from(type), content]);
  return Buffer.concat([uint32(content.length), typed, uint32(crc32(typed))]);
}
