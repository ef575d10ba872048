/** `boundlab/plots`: Plotly figures as plain data. */
export * from './api/format/plots/index.js';
