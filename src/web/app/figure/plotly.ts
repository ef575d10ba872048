/** Loads Plotly when the first figure needs it, since unpacking it takes about a second. */

import type { Figure } from '../../../output/plots/figure.ts';
import { runPlotlyScript } from '../assets.ts';

export type ImageFormat = 'svg' | 'png';

interface Plotly {
  react(element: HTMLElement, data: Figure['data'], layout: object, config: object): Promise<unknown>;
  purge(element: HTMLElement): void;
  /** Returns a data URL. */
  toImage(figure: Figure, size: { format: ImageFormat; width: number; height: number; scale: number }): Promise<string>;
}

let loading: Promise<Plotly> | undefined;

export function loadPlotly(): Promise<Plotly> {
  loading ??= runPlotlyScript().then(() => (globalThis as unknown as { Plotly: Plotly }).Plotly);
  return loading;
}
