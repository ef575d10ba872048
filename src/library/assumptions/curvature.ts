import { assumption } from '../../problems/assumption.js';

export const curvature = assumption({
  axis: 'objective',
  definition: 'Steps are measured in a norm, and along the steepest directions in that norm f curves by at most C.',
  holds: 'f(x + t*steepest(v)) <= f(x) + t*<∇f(x), steepest(v)> + C/2*t^2',
  constants: { C: 'upper' },
});

export const dualRatio = assumption({
  axis: 'objective',
  definition:
    'Steps are measured in a norm, whose dual norm, which measures gradients, is at most rho times the Euclidean length.',
  holds: '-<v, steepest(v)> <= rho*|v|',
  constants: { rho: 'upper' },
});
