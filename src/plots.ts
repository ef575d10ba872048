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
} from './output/plots/experiment.js';
export type { Figure } from './output/plots/figure.js';
export { type ResultsFigureOptions, resultsFigure } from './output/plots/results.js';
export { type SvgSize, toSvg } from './output/plots/svg.js';
export { type VerdictFigureOptions, verdictFigure } from './output/plots/verdict.js';
export { type HorizonPoint, type WorstCaseFigureOptions, worstCaseFigure } from './output/plots/worstCase.js';
