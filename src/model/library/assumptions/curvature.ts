/** Assumptions for steepest descent in a general norm. */

import { assumption } from '../../problems/assumption.js';

export const curvature = assumption({
  axis: 'objective',
  definition: 'Curvature constant C along the steepest descent directions of a norm.',
  holds: 'f(x + t*steepest(v)) <= f(x) + t*<∇f(x), steepest(v)> + C/2*t^2',
  constants: { C: 'upper' },
});

export const dualRatio = assumption({
  axis: 'objective',
  definition: 'Norm equivalence: the dual norm, which measures gradients, is at most rho times the Euclidean norm.',
  holds: '-<v, steepest(v)> <= rho*|v|',
  constants: { rho: 'upper' },
});
