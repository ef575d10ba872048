/**
 * `boundlab/plots`: Plotly figures as plain data.
 *
 * @module
 */
export * from './plots/index.js';
