/** The problem on which bench/methods/timed.ts times the methods. */

import type { MethodContext, Step } from '../../src/model/definitions/methodContext.ts';
import { diagonalQuadratic } from '../../src/model/problems/functions/diagonalQuadratic.ts';
import { square } from '../../src/model/problems/functions/links.ts';
import { ridges } from '../../src/model/problems/functions/ridges.ts';
import { interpretFloat } from '../../src/model/simulation/setup/interpret.ts';
import { sharedArena } from '../../src/numerics/arena.ts';
import { seededStreams } from '../../src/numerics/random.ts';
import { floatsOf } from '../../src/numerics/spaces/float64.ts';
import { system } from '../simulation/leastSquares.ts';

export type Init = (context: MethodContext) => Step;

const arena = sharedArena();

/** Gaussian linear equations for methods that sample components, and a quadratic for the others. */
function problemOf(d: number) {
  const { rows, offsets, minimizer } = system('gaussian', d);
  const components = rows.slice(0, 50).map((row, i) => ridges(square, [row], [offsets[i]]));
  const objective = diagonalQuadratic(minimizer.map((_, i) => 0.1 + i / d));
  const start = minimizer.map((_, i) => 1 + (i % 5));
  return { problem: { dim: d, start, objective, components, facts: {} }, noise: { facts: {}, sampling: 'uniform' } };
}

/** Runs a method and returns its last iterate. Its vectors are freed afterwards. */
export type Run = (steps: number) => Float64Array;
export function runOf(init: Init, d: number): Run {
  const setup = problemOf(d);
  const { space, oracle, vectorFrom: place } = interpretFloat(setup as never, arena);
  const streams = seededStreams('methods');
  return (steps) =>
    arena.during(() => {
      const x = place(setup.problem.start);
      const step = init({ space, oracle, start: place(setup.problem.start), streams });
      for (let k = 0; k < steps; k++) step(x, k);
      return floatsOf(x).slice();
    });
}
