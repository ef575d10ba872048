/** The examples of the Ask page. */

import type { TheoremForm } from '../../session/askProtocol.js';

export const DESCENT: TheoremForm = {
  assumes: 'convex\nL-smooth',
  method: 'x+ = x - ∇f(x)/L',
  where: '',
  claim: 'f(x) - f* <= ?',
};

export const EXAMPLES: Readonly<Record<string, TheoremForm>> = {
  'How fast?': DESCENT,
  'With momentum?': { ...DESCENT, method: 'y = x + (k - 1)/(k + 2)*(x - x-)\nx+ = y - ∇f(y)/L' },
  'Which step is best?': {
    assumes: 'μ-strongly convex\nL-smooth',
    method: 'x+ = x - ?*∇f(x)',
    where: '',
    claim: '|x - x*| <= ?',
  },
  'Is this true?': { ...DESCENT, claim: 'f(x) - f* <= L*D^2/(k + 1)^2' },
  'Up to a constant': { ...DESCENT, claim: 'f(x) - f* = O(L*D^2/k)' },
  'SGD in LaTeX': {
    assumes: ['\\mu-strongly convex', 'L-smooth', 'unbiased', 'E\\|g_t - \\nabla f(x_t)\\|^2 \\le \\sigma^2'].join(
      '\n',
    ),
    method: 'x_{t+1} = x_t - \\eta g_t',
    where: '\\eta \\le 1/L',
    claim: 'E\\|x_t - x^*\\|^2 \\le (1 - \\eta\\mu)^t \\|x_0 - x^*\\|^2 + \\frac{\\eta\\sigma^2}{\\mu}',
  },
};
