/** A computation that compares two runs of a method, for contraction. */

import type { ConfiguredMethod, Method } from '../../definitions/method.ts';
import { computation } from './computation.ts';

const tuned = (method: Method | ConfiguredMethod): ConfiguredMethod =>
  'method' in method ? method : { method, with: {} };

/**
 * Builds a computation that runs a method twice on one function, from its initial point and from another point, and
 * measures the distance between the runs at each iteration.
 *
 * @experimental
 * @example
 * coupledRuns(gradientDescent({ eta: '1/L' }));
 */
export function coupledRuns(of: Method | ConfiguredMethod) {
  const { method, with: parameters } = tuned(of);
  const runs = computation({
    instance: { other: '[-3, 3]^m', m: '1..3' },
    precision: 'any',
    run({ other }, { setup, machine, path, A }) {
      const { space } = machine();
      const { start } = setup.problem!;
      const firstPath = path(method, parameters, { start });
      const secondPath = path(method, parameters, { start: start.map((_, i) => other[i % other.length]) });
      const distances = firstPath.map((x, k) => {
        space.subtractScaled(x, A.of(1), secondPath[k]);
        return A.sqrt(space.dot(x, x));
      });
      return distances.map((distance, k) => ({ k, apart: distance, apart0: distances[0] }));
    },
  });
  Object.assign(runs.observe, { twoRunsOf: tuned(of) });
  return runs;
}
