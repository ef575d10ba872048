import { method, on, theorem } from 'boundlab';
import { huber } from 'boundlab/scenarios';

// A method of your own, with a theorem that it is tried in. Check both with:  boundlab check ./my-bound.ts
export const myMethod = method({
  title: 'my-bound: gradient descent that remembers its last step',

  // As a paper writes it: x+ is the next x, x- the one before. Several lines are a list, and LaTeX can be pasted. Letters that
  // are left open are parameters: a theorem gives them a range, or myMethod({ beta: '0.9' }) a value.
  steps: 'x+ = x - eta*∇f(x) + beta*(x - x-)',
});

export default theorem({
  title: 'my-bound: the first step',
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: myMethod,
  parameters: { beta: '[0, 0.9]', eta: '1/L', T: '1' },
  claim: 'gap <= L*D^2/6 when k == 1',
  attainedAt: on(huber({ L: 1, kink: 1 / 3, start: 1 }), { beta: 0, T: 1 }),
  mutants: { 'L*D^2/6.1': 'just below the exact constant' },
});
