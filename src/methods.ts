/** `boundlab/methods`: the built-in optimization methods and learning-rate schedules. */
export * from './library/methods/index.generated.js';
export * from './library/schedules.js';
