/** Builds a problem whose initial point is not that of its scenario. */

import { formatValue, InstanceError } from '../../../common/errors.ts';
import { plainKernels } from '../../../numerics/kernels.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import { restrictsStart } from '../../problems/assumption.ts';
import type { Problem } from '../../problems/problem.ts';
import type { Library } from './registry.ts';

/**
 * Returns the problem from another initial point, with those of its properties that are not about that point.
 *
 * @throws {@link InstanceError} if `start` is no feasible point of the problem.
 */
export function withStart(library: Library, problem: Problem, start: readonly number[]): Problem {
  if (!Array.isArray(start) || start.length !== problem.dim || !start.every(Number.isFinite))
    throw new InstanceError({
      where: 'instance, initialPoint',
      expected: `a vector of length ${problem.dim}`,
      received: formatValue(start),
    });
  // A search that shrinks the feasible set leaves the start where it is. A barrier is infinite at most points.
  const value = problem.objective?.float64(plainKernels).value(plainKernels.copyIn(start)) ?? 0;
  if (!isFeasible(problem, start) || !Number.isFinite(value))
    throw new InstanceError({
      where: 'instance, initialPoint',
      problem: 'this point is outside the feasible set or the domain of the objective',
    });
  const kept = Object.entries(problem.facts).filter(([fact]) => {
    const [name] = fact.split('@');
    return name in library.assumptions && !restrictsStart(library.assumptions[name]);
  });
  return { ...problem, start, facts: Object.fromEntries(kept) };
}

export const isFeasible = ({ proximal }: Problem, point: readonly number[]): boolean =>
  !proximal || Number.isFinite(proximal.value(floatField, point as unknown as Scalar[]));
