/** Describes a measured curve with its bound and its controls. Rates and experiments have this form. */

import { FEWEST_RUNS_OF_BAND } from '../../../output/plots/cellPlot.ts';
import { type ExperimentPlot, loosestCurve } from '../../../output/plots/experiment.ts';
import type { Cells } from './Save.tsx';
import { numberText } from './scale.ts';

const allCurves = (plot: ExperimentPlot) => [
  plot,
  ...plot.others,
  ...plot.controls.map(({ name, points }, i) => ({ label: (i === 0 && plot.ablation) || name, points })),
];

/** Removes the intervals of a mean of few runs, which are too wide to say anything. */
export function withoutWideBand<Plot extends Pick<ExperimentPlot, 'runs' | 'points'>>(plot: Plot): Plot {
  if ((plot.runs ?? FEWEST_RUNS_OF_BAND) >= FEWEST_RUNS_OF_BAND) return plot;
  return { ...plot, points: plot.points.map(({ low: _, high: __, ...point }) => point) };
}

/** Writes the text alternative: the axes, and the last value of each curve. */
export function describeCurves(plot: ExperimentPlot): string {
  const ending = (label: string, value?: number | null): string[] =>
    typeof value === 'number' ? [`${label} ends at ${numberText(value, 2)}`] : [];
  const ends = allCurves(plot).flatMap(({ label, points }) => ending(label, points.at(-1)?.measured));
  const bound = ending(`the ${plot.boundLabel ?? 'bound'}`, loosestCurve([plot, ...plot.others]).points.at(-1)?.bound);
  return `${plot.yLabel} against ${plot.xLabel}: ${[...ends, ...bound].join('; ')}`;
}

/** Says how many runs a curve summarizes, if it is random. */
export function runsText({ runs, points }: ExperimentPlot): string | undefined {
  if (runs === undefined) return undefined;
  if (runs === 1) return 'The curve is a single random run, and not a mean.';
  const hasBand = points.some(({ low }) => low !== undefined);
  return hasBand ? `The curve is the mean of ${runs} runs, and the band is its 95% interval.` : `${runs} runs.`;
}

/** Lists the numbers of a figure, with one row for each point of each curve. */
export function cellsOf(plot: ExperimentPlot): Cells {
  const { xLabel, yLabel, boundLabel = 'bound' } = plot;
  const rows = allCurves(plot).flatMap(({ label, points }) =>
    points.map(({ x, measured, low, high, bound, published }: Partial<ExperimentPlot['points'][number]>) => [
      label,
      ...[x, measured, low, high, bound, published],
    ]),
  );
  const header = ['curve', xLabel, yLabel, '95% low', '95% high', boundLabel, 'published'];
  const table = [header, ...rows];
  // Few curves have a published bound beside their own.
  return plot.points.some(({ published }) => published !== undefined) ? table : table.map((row) => row.slice(0, -1));
}
