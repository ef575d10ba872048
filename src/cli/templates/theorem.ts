import { on, theorem } from 'boundlab';
import { gradientDescent } from 'boundlab/methods';
import { huber, quadratic } from 'boundlab/scenarios';

/** The Huber function that attains the bound after T iterations with step size h/L. */
const worstCase = (h: number, T: number) => on(huber({ L: 1, kink: 1 / (2 * T * h + 1), start: 1 }), { h, T });

// A theorem to adapt. Check it with: boundlab check ./my-bound.ts
// It is tested on every scenario that satisfies its assumptions. `boundlab builtins` lists the names that you can use.
export default theorem({
  title: 'my-bound: gradient descent, convex',
  summary: 'With step size h/L and h <= 1, the optimality gap decreases as O(1/k).',

  // The assumptions. Their constants, such as L, can be used in the formulas below.
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: gradientDescent,

  // Each parameter is sampled from an interval, or computed by a formula.
  parameters: { h: '(0, 1]', eta: 'h/L' },

  // The claim must hold in every run and at every iteration k.
  // Predefined symbols: D = |x_0 - x*|, Delta = f(x_0) - f*, the dimension d and the horizon T.
  // Other forms: 'E[gap] <= ...', 'P[gap <= ...] >= 1 - delta', '... when k >= 1'.
  claim: 'gap <= L*D^2 / (4*k*h + 2)',

  source: 'notes: where the claim is published, or how it was derived',

  // Optional test cases on which measured/bound reaches a ratio. With 1, a bound that is 0.1% smaller must be refuted.
  tightness: { ratio: 1, on: [worstCase(1, 10), worstCase(0.5, 4)] },

  // Optional mutants: false variants that the check must refute, which shows that it is able to fail.
  mutants: { 'L*D^2 / (2*k + 1)^2': 'an accelerated rate' },

  // Optional counterexamples for the claim without an assumption, or with a parameter outside its range.
  without: {
    h: {
      counterexample: on(quadratic({ spectrum: [1], start: [1] }), { h: 2.1, T: 5 }),
      reason: 'steps beyond 2/L diverge',
    },
  },
});
