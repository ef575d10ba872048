/**
 * Assumptions on scale-invariant losses, such as those of networks with normalization layers.
 *
 * `axis` is the part of a problem that an assumption is about. A constant is 'upper' if any larger value is valid too.
 */

import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';

export const scaleInvariant = assumption({
  axis: 'objective',
  definition: 'Scale invariance, as for the weights before a normalization layer.',
  holds: 'f(c*x) = f(x) when c > 0',
  constants: {},
  implies: [implication(['scale-invariant@each'], 'scale-invariant', () => [])],
});

export const sphereSmooth = assumption({
  axis: 'objective',
  definition:
    'Smoothness on the unit sphere: for a scale-invariant loss, the smoothness constant at x is at most L/|x|^2.',
  holds: '|x|*|y|*|∇f(x) - ∇f(y)| <= L*|x - y|',
  constants: { L: 'upper' },
});
