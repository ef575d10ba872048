import { scenario } from 'boundlab/define';
import { generatedAs, list, positive, record } from 'boundlab/functions';
import { resistingSlopes } from '../shared/functions/resistingSlopes.ts';

/**
 * The worst convex 1-Lipschitz function for the subgradient method with the step sizes `steps`, in units of D/G. It has
 * the form `f(x) = max(0, max_i <g_i, x>)`, and the initial point is at distance 1 from the minimizer 0.
 *
 * @experimental
 * @see theorems/derivations/derivations.md, and the theorem schedule/any-schedule-last-iterate-exact.
 */
export const againstSchedule = scenario({
  title: 'Worst-case function of a step-size schedule',
  formula: 'f(x) = max(0, max_i (sum_{j<i} a_j*x_j + b_i*x_i - 1e-9*(i - 1)))',
  satisfies: ['convex', 'lipschitz(G)', 'minimizer'],
  instance: generatedAs(
    record({ steps: list('n', positive(0.01, 10)) }, { n: [1, 8] }),
    record({ steps: list('n', positive(1e-6, 1e6)) }, { n: [1, 200] }),
  ),
  // Tests of O(...) claims fill `steps` with the step sizes of the method under test.
  scaling: { steps: 'step sizes' },
  formulaData: ({ steps }) => ({ steps, ...resistingSlopes(steps).staircase }),

  build({ steps }) {
    const { objective, start, lipschitz } = resistingSlopes(steps);
    return {
      dim: start.length,
      start,
      minimizer: start.map(() => 0),
      minimum: 0,
      objective,
      constants: { G: lipschitz },
    };
  },
});
