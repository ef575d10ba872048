/** Writes the file of `--plot` as an HTML page or as an image. */

import { extname } from 'node:path';
import type { ResultTable } from '../../engines/reproduce/result/resultTable.ts';
import { toPng } from '../../integrations/image.ts';
import type { Figure } from '../../output/plots/figure.ts';
import { resultsFigure } from '../../output/plots/results.ts';
import { toSvg } from '../../output/plots/svg.ts';
import type { ThemeName } from '../../output/plots/theme.ts';
import { withPngMark } from '../files/fileFormats.ts';
import { expectWritable, writeMarkup, writeOutput } from '../files/files.ts';
import { UsageError } from '../terminal/usage.ts';
import { figurePage } from './figurePage.ts';

const FORMATS = ['html', 'png', 'svg'] as const;
export type PlotFormat = (typeof FORMATS)[number];

/**
 * Determines the format from the extension of the file name.
 *
 * @throws UsageError for an unknown extension, or FileError if the file cannot be written
 */
export function plotFormat(file: string): PlotFormat {
  const format = FORMATS.find((candidate) => extname(file).toLowerCase() === `.${candidate}`);
  if (!format)
    throw new UsageError({
      where: '--plot',
      problem: `cannot tell the image format from the name "${file}"`,
      advice: `Use one of the extensions ${FORMATS.map((candidate) => `.${candidate}`).join(', ')}.`,
    });
  expectWritable(file);
  return format;
}

/** Plots both sides of each claim against the iteration. */
export function writePlot(file: string, format: PlotFormat, all: readonly ResultTable[]): void {
  writeFigures(file, format, all[0].title, (theme) => all.map((table) => resultsFigure(table, { theme })));
}

/** Writes all figures to an HTML page, or only the first figure to an image. */
export function writeFigures(
  file: string,
  format: PlotFormat,
  title: string,
  figures: (theme: ThemeName) => readonly Figure[],
): void {
  const markup = format === 'html' ? figurePage(title, figures) : toSvg(figures('light')[0]);
  if (format === 'png') writeOutput(file, withPngMark(toPng(markup)));
  else writeMarkup(file, markup);
}
