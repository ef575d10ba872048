import { assumption } from '../../problems/assumption.js';
import { implication } from '../../problems/facts.js';

export const scaleInvariant = assumption({
  axis: 'objective',
  definition: 'Weights that feed a normalization: only their direction matters.',
  holds: 'f(c*x) = f(x) when c > 0',
  constants: {},
  implies: [implication(['scale-invariant@each'], 'scale-invariant', () => [])],
});

export const sphereSmooth = assumption({
  axis: 'objective',
  definition: 'The curvature is at most L/||x||^2. Of a loss that ignores the scale: at most L on the unit sphere.',
  holds: '|x|*|y|*|∇f(x) - ∇f(y)| <= L*|x - y|',
  constants: { L: 'upper' },
});
