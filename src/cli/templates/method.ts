import { method, on, theorem } from 'boundlab';
import { huber } from 'boundlab/scenarios';

// A custom method and a theorem about it. Check both with: boundlab check ./my-bound.ts
export const myMethod = method({
  title: 'my-bound: gradient descent with momentum',

  // The update rule: x+ is the next iterate and x- the previous one. Use a list for several lines. LaTeX is accepted
  // too.
  // Free symbols are parameters. A theorem gives them a range, or myMethod({ beta: '0.9' }) gives them a value.
  steps: 'x+ = x - eta*∇f(x) + beta*(x - x-)',
});

export default theorem({
  title: 'my-bound: the first step',
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: myMethod,
  parameters: { beta: '[0, 0.9]', eta: '1/L', T: '1' },
  claim: 'gap <= L*D^2/6 when k == 1',
  tightness: { ratio: 1, on: on(huber({ L: 1, kink: 1 / 3, start: 1 }), { beta: 0, T: 1 }) },
  mutants: { 'L*D^2/6.1': 'just below the exact constant' },
});
