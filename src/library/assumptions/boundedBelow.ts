import { assumption } from '../../problems/assumption.js';
import { implication } from '../../problems/facts.js';

export const boundedBelow = assumption({
  axis: 'objective',
  definition: 'f is bounded below, with f* known; it need not be attained.',
  holds: 'f(x) >= f*',
  implies: [implication(['minimizer'], 'bounded-below', () => [])],
});
