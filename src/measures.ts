/** `boundlab/measures`: the built-in quantities that claims can bound, such as `gap`. */
export * from './library/measures/index.generated.js';
