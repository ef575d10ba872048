/**
 * `boundlab/plots`: Plotly figures as plain data.
 *
 * @module
 */
export {
  type CurvePlot,
  type ExperimentFigureOptions,
  type ExperimentPlot,
  experimentFigure,
} from './output/plots/experiment.ts';
export type { Figure } from './output/plots/figure.ts';
export { type ResultsFigureOptions, resultsFigure } from './output/plots/results.ts';
export { type SvgSize, toSvg } from './output/plots/svg.ts';
export { type VerdictFigureOptions, verdictFigure } from './output/plots/verdict.ts';
export { type HorizonPoint, type WorstCaseFigureOptions, worstCaseFigure } from './output/plots/worstCase.ts';
