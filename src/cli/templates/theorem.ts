import { on, theorem } from 'boundlab';
import { gradientDescent } from 'boundlab/methods';
import { huber, quadratic } from 'boundlab/scenarios';

/** The Huber function whose kink sits where the last step lands: the bound is attained there. */
const kinked = (h: number, T: number) => on(huber({ L: 1, kink: 1 / (2 * T * h + 1), start: 1 }), { h, T });

// A theorem of your own. Check it with:  boundlab check ./my-bound.ts
// It is tried on every scenario that satisfies what it assumes. `boundlab builtins` lists what you can write here.
export default theorem({
  title: 'my-bound: gradient descent, convex',
  summary: 'Ten times the steps, a tenth of the gap',
  source: 'notes: where the claim stands, or how it was derived',

  // Properties of the problem, with the letters that formulas know their constants by.
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: gradientDescent,

  // Drawn from a range, edges included unless they are open, or computed by a formula.
  parameters: { h: '(0, 1]', eta: 'h/L' },

  // In every run, at every step k. Known here as well: D = |x_0 - x*|, Delta = f(x_0) - f*, d, and T steps planned.
  // Other forms: 'E[gap] <= ...', 'P[gap <= ...] >= 1 - delta', '... when k >= 1'.
  claim: 'gap <= L*D^2 / (4*k*h + 2)',

  // Where the bound is attained, if you know: then one a thousandth smaller must be refuted there.
  attainedAt: [kinked(1, 10), kinked(0.5, 4)],

  // Optional mutants: false variants that the check must refute, which shows that it is able to fail.
  mutants: { 'L*D^2 / (2*k + 1)^2': 'an accelerated rate' },

  // What fails when an assumption is dropped, or a parameter leaves its range.
  without: {
    h: {
      counterexample: on(quadratic({ spectrum: [1], start: [1] }), { h: 2.1, T: 5 }),
      reason: 'steps beyond 2/L diverge',
    },
  },
});
