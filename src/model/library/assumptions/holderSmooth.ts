/** The assumption that the gradient is Hölder continuous. */

import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';

export const holderSmooth = assumption({
  axis: 'objective',
  definition: 'Hölder smoothness with an exponent 0 < nu <= 1. The case nu = 1 is smoothness.',
  holds: '|∇f(x) - ∇f(y)| <= L*|x - y|^nu',
  constants: { L: 'upper', nu: 'exact' },
  ranges: { nu: 'nu > 0 and nu <= 1' },
  implies: [implication(['smooth'], 'holder-smooth', ([L]) => [L, 1])],
});
