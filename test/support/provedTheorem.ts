/** The bound of Drori and Teboulle (2014) for gradient descent, with its proof. */

import type { Rules, TheoremSpec } from '../../src/model/reader/fields/theoremSpec.ts';
import { theorem } from '../../src/model/reader/theorem.ts';

export const PROVED_BOUND = 'gap <= L*D^2/(4*k + 2)';

export const provedTheorem = (changes: TheoremSpec<Rules>) =>
  theorem({
    assumes: ['convex', 'smooth(L)'],
    method: 'x+ = x - ∇f(x)/L',
    claim: PROVED_BOUND,
    proof: {
      invariant: 'L*|x - x*|^2 + 2*k*gap + k*(1 + k)/L*|∇f(x)|^2 <= L*D^2',
      step: {
        'interpolation(x, x*)': '2',
        'interpolation(x+, x)': '2*(k + 1)*(k + 2)',
        'interpolation(x, x+)': '2*(k + 1)*(k + 1)',
      },
      conclusion: { scale: '4*k + 2', 'interpolation(x, x*)': '2*k + 2' },
    },
    ...changes,
  });
