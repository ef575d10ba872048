/**
 * `boundlab/methods`: the built-in optimization methods and learning-rate schedules.
 *
 * Pass a method as a theorem's `method`, or call it to set parameters to numbers or formulas, as in
 * `heavyBall({ beta: 0.9 })`. A parameter without a value or a default is a symbol of the theorem. In the update rules,
 * `x+` is the next iterate, `x-` the previous one, `g(x)` a stochastic gradient, and `x_i` the copy of worker i. A step
 * size that multiplies a gradient is in units of distance^2 / function value.
 *
 * @module
 */
export * from './model/library/methods/index.generated.ts';
export * from './model/library/schedules.ts';
