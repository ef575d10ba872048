/** The assumption that the gradient is Hölder continuous. */

import { assumption } from '../../problems/assumption.js';
import { implication } from '../../problems/facts.js';

export const holderSmooth = assumption({
  axis: 'objective',
  definition: 'Hölder smoothness with an exponent 0 < nu <= 1. The case nu = 1 is smoothness.',
  holds: '|∇f(x) - ∇f(y)| <= L*|x - y|^nu',
  constants: { L: 'upper', nu: 'exact' },
  ranges: { nu: 'nu > 0 and nu <= 1' },
  implies: [implication(['smooth'], 'holder-smooth', ([L]) => [L, 1])],
});
