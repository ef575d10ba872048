/** `boundlab/functions`: building blocks for the objective functions of scenarios. */
export * from './problems/functions/index.generated.js';
