/** The examples of the Ask page. */

import { EXAMPLES } from '../../../api/examples.ts';
import type { TheoremForm } from '../../session/askProtocol.ts';

export const DESCENT: TheoremForm = {
  assumes: 'convex\nL-smooth',
  method: 'x+ = x - ∇f(x)/L',
  where: '',
  claim: 'f(x) - f* <= ?',
};

/** The questions that the page can answer about one method. */
export const QUESTIONS: Readonly<Record<string, TheoremForm>> = {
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
};

/** One complete statement of each kind, as `boundlab new theorem` offers them. */
export const STATEMENTS: Readonly<Record<string, TheoremForm>> = Object.fromEntries(
  EXAMPLES.map(({ name, assumes, method, where, claim }) => [
    name,
    { assumes: assumes.join('\n'), method: method.join('\n'), where: where.join('\n'), claim },
  ]),
);
