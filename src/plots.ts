/**
 * `boundlab/plots`: Plotly figures as plain data.
 *
 * @module
 */
export * from './output/plots/index.js';
