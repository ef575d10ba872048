/** Tests the size of the report of the whole handbook. */

import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { compress } from '../../src/cli/pages/compress.ts';
import { reportData, searchTexts, theoremEntries } from '../../src/web/data/assemble.ts';
import { shareParts } from '../../src/web/data/sharedParts.ts';
import { onePage } from '../../src/web/onePage.ts';
import { THEOREMS_PER_BUNDLE, toColumns } from '../../src/web/packing.ts';
import { library } from '../support/library.ts';
import { builtParts } from './builtParts.ts';

const ids = Object.keys(library.theorems);
const input = { version: '0', seed: 1, level: 'default', library, verdicts: new Map(), ids };
const entries = theoremEntries(input);

it('compresses the entries of all theorems to at most 1.65 MB', () => {
  let size = 0;
  for (let i = 0; i < entries.length; i += THEOREMS_PER_BUNDLE)
    size += gzipSync(toColumns(entries.slice(i, i + THEOREMS_PER_BUNDLE).map(shareParts))).toBase64().length;
  expect(size).toBeLessThan(1_650_000);
});

it('fits the whole handbook into one file of 4.6 MB, with its engine and besides Plotly', () => {
  const parts = { ...builtParts(), gzippedPlotly: new Uint8Array() };
  const html = onePage({ data: reportData(input), search: searchTexts(input), entries }, parts, compress);
  // Verdicts and files for Lean, which are missing here, take a third of a megabyte.
  expect(Buffer.byteLength(html)).toBeLessThan(4_250_000);
});
