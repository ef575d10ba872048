/** The assumption that the Hessians of the components f_i stay near their mean. */

import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';

export const similarHessians = assumption({
  axis: 'objective',
  definition: 'Bounded Hessian dissimilarity of the components, in mean square.',
  holds: 'mean_i |∇f_i(x) - ∇f_i(y) - ∇f(x) + ∇f(y)|^2 <= delta^2*|x - y|^2',
  constants: { delta: 'upper' },
  implies: [implication(['strongly-convex@each', 'smooth@each'], 'similar-hessians', ([mu], [L]) => [(L - mu) / 2])],
});
