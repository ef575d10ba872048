/** Helpers that the compressors share. */

import { InstanceError } from 'boundlab/define';
import type { ScenarioProblem } from 'boundlab/functions';
import { count } from 'boundlab/functions';

/** Returns the dimension of the compressed vectors, on which the constants of a compressor depend. */
export function dimensionOf(problem: ScenarioProblem | undefined): number {
  if (problem) return problem.dim;
  throw new InstanceError({
    where: 'compressor',
    expected: 'a problem whose gradients are compressed',
    received: 'none',
    advice: 'Name an objective in the theorem, or bring vectors of its own.',
  });
}

/**
 * The number of entries that a sparsifier keeps. Only small values are generated, because most problems have few
 * coordinates.
 */
export const entriesKept = count(1, 3);
