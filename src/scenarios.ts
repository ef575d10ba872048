/**
 * `boundlab/scenarios`: the built-in scenarios.
 *
 * A scenario is a family of objectives, noises, networks or compressors. Call it with an instance to get a test case,
 * as in `on(quadratic({ spectrum: [1], start: [1] }), { T: 5 })`. The field `start` is the initial point. L, mu and G
 * are the certified smoothness, strong convexity and Lipschitz constants, and f0 is the initial function value.
 *
 * @module
 */
export { loadDataset } from '../scenarios/data/shared/tables.ts';
export * from '../scenarios/index.ts';
export { worstCaseInstanceFor } from './api/worstCaseInstance.ts';
export { rounding } from './model/library/assumptions/pairs.ts';
