/** The assumption of (L0, L1)-smoothness, which lets the curvature grow with the gradient. */

import { assumption } from '../../problems/assumption.ts';
import { forEachFunction } from '../../problems/facts.ts';

export const generalizedSmooth = assumption({
  axis: 'objective',
  definition: 'Generalized (L0, L1)-smoothness: the local smoothness constant is at most L0 + L1 |grad f(x)|.',
  holds: '|∇f(x) - ∇f(y)| <= (L0 + L1*|∇f(x)|)*exp(L1*|x - y|)*|x - y|',
  constants: { L0: 'upper', L1: 'upper' },
  implies: forEachFunction('smooth', 'generalized-smooth', ([L]) => [L, 0]),
});
