/**
 * `boundlab/measures`: the built-in quantities that claims can bound, such as `gap`.
 *
 * A claim uses a measure by its symbol, without an import. Units are in terms of F (function value) and X (distance).
 *
 * @module
 */
export * from './model/library/measures/index.generated.js';
