import { extname } from 'node:path';
import { type Figure, seriesFigure, type ThemeName } from '../api/format/plots/index.js';
import { imageOf } from '../api/node/image.js';
import type { Series } from '../api/seriesData.js';
import { expectWritable, writeWhole } from './files.js';
import { figurePage } from './page.js';
import { UsageError } from './usage.js';

const FORMATS = ['html', 'png', 'svg'] as const;
export type PlotFormat = (typeof FORMATS)[number];

/**
 * The format a plot's file name asks for.
 *
 * @throws UsageError for any other ending, FileError where nothing can be written
 */
export function plotFormat(file: string): PlotFormat {
  const format = FORMATS.find((known) => extname(file).toLowerCase() === `.${known}`);
  if (!format)
    throw new UsageError({
      where: '--plot',
      problem: `cannot tell the image format from the name "${file}"`,
      advice: `Use one of the extensions ${FORMATS.map((known) => `.${known}`).join(', ')}.`,
    });
  expectWritable(file);
  return format;
}

/** Writes the plots of some claims: all of them on a page, or the first as a picture. */
export async function writePlot(file: string, format: PlotFormat, all: readonly Series[]): Promise<void> {
  const figure = (series: Series, theme: ThemeName) => seriesFigure(series, { title: series.title, theme });
  await writeFigures(file, format, all[0].title, (theme) => all.map((series) => figure(series, theme)));
}

/** Writes figures: all of them on a page, or the first as a picture. */
export async function writeFigures(
  file: string,
  format: PlotFormat,
  title: string,
  figures: (theme: ThemeName) => readonly Figure[],
): Promise<void> {
  writeWhole(file, format === 'html' ? figurePage(title, figures) : await imageOf(figures('light')[0], format));
}
