/** The buttons that save a figure as an image, and its numbers as a table. */

import { useState } from 'preact/hooks';
import { csvText } from '../../../output/format/csv.ts';
import type { Figure } from '../../../output/plots/figure.ts';
import { type Theme, themeOf } from '../../../output/plots/theme.ts';
import { saveFile, saveUrl } from '../copy.ts';
import { type ImageFormat, loadPlotly } from './plotly.ts';

/** The size of a saved image in pixels. A PNG has twice as many. */
export const SAVED_SIZE = { width: 800, height: 500 } as const;

/** A header, and rows below it. */
export type Cells = readonly (readonly (string | number | null | undefined)[])[];

interface Props {
  /** The name of the files, without the extension. */
  readonly name: string;
  readonly draw: (theme: Theme) => Figure;
  readonly cells: () => Cells;
}

/** An image has the light theme, whatever the page's is, since it is meant for a paper or a slide. */
export function Save({ name, draw, cells }: Props) {
  const [busy, setBusy] = useState<ImageFormat>();
  const saveImage = async (format: ImageFormat): Promise<void> => {
    const figure = draw(themeOf('light'));
    setBusy(format);
    try {
      const plotly = await loadPlotly();
      const scale = format === 'png' ? 2 : 1;
      saveUrl(
        `${name}.${format}`,
        await plotly.toImage(figure, {
          format,
          scale,
          ...SAVED_SIZE,
          height: figure.layout.height ?? SAVED_SIZE.height,
        }),
      );
    } finally {
      setBusy(undefined);
    }
  };
  return (
    <>
      {(['svg', 'png'] as const).map((format) => (
        <button key={format} type="button" onClick={() => saveImage(format)}>
          {busy === format ? 'Saving…' : `Save as ${format.toUpperCase()}`}
        </button>
      ))}
      <button type="button" onClick={() => saveFile(`${name}.csv`, csvText(cells()), 'text/csv')}>
        Save as CSV
      </button>
    </>
  );
}
