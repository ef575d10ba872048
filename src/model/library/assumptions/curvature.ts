/** Assumptions for steepest descent in a general norm, and for the Frank-Wolfe method. */

import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';
import { roundedUp } from '../../problems/functions/noiseFacts.ts';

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

export const setCurvature = assumption({
  axis: 'objective',
  definition: 'Curvature constant C of the Frank-Wolfe method, along the segments of the feasible set.',
  holds: 'f(proj(x) + t*(proj(y) - proj(x))) <= f(proj(x)) + t*<∇f(proj(x)), proj(y) - proj(x)> + C/2*t^2 when t <= 1',
  constants: { C: 'upper' },
  implies: [implication(['smooth', 'bounded-set'], 'set-curvature', ([L], [diam]) => [roundedUp(L * diam * diam)])],
});
